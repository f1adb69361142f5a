package dev.quorate.core.database;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Edits a scratch copy of etcd's database while no etcd has it open. Nothing takes effect before `commit`.
///
/// A watch delivers exactly the records that etcd stores for each revision. So appending them gives the database that
/// the member had, without a request for each, and with the original versions and leases.
public final class DatabaseEditor implements Closeable {
    private static final int REVISION_BYTES = 2 * Long.BYTES + 1;
    private static final String STORAGE_VERSION = "storageVersion";

    private final FileByteSource bytes;
    private final RandomAccessFile file;
    private final BoltFile bolt;
    private final BoltWriter writer;
    private final BoltWriter.TreeWriter changes;
    private long revision;
    private long subRevision;

    /// Where a database ends. `last` is the last record that a compaction has left, if there is one.
    public record Ending(long revision, long compactRevision, Optional<StoredRecord> last) {}

    public record StoredRecord(long revision, ByteBuffer stored) {}

    public DatabaseEditor(Path database) throws IOException {
        revision = readEnding(database).revision();
        bytes = new FileByteSource(database);
        file = new RandomAccessFile(database.toFile(), "rw");
        try {
            bolt = BoltFile.open(bytes);
            writer = new BoltWriter(file, bolt);
            changes = writer.extendTree(requireBucket(bolt, "key"));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    public static Ending readEnding(Path database) throws IOException {
        try (var bytes = new FileByteSource(database)) {
            var bolt = BoltFile.open(bytes);
            var compacted = EtcdDatabase.readCompactRevision(requireBucket(bolt, "meta"));
            var entry = requireBucket(bolt, "key").findLast();
            if (entry.isEmpty()) {
                return new Ending(Math.max(1, compacted), compacted, Optional.empty());
            }
            var last = new StoredRecord(
                    EtcdDatabase.readLong(entry.get().key()), entry.get().readWholeValue());
            return new Ending(Math.max(last.revision(), compacted), compacted, Optional.of(last));
        }
    }

    /// Returns the leases that the stored records name.
    public static Set<Long> findUsedLeases(Path database) throws IOException {
        try (var bytes = new FileByteSource(database)) {
            var leases = new HashSet<Long>();
            requireBucket(BoltFile.open(bytes), "key")
                    .walkBackward(entry ->
                            leases.add(KeyValueFields.of(entry.readWholeValue()).lease()));
            leases.remove(0L);
            return leases;
        }
    }

    /// Returns the seconds that each lease was granted for. The bucket holds `Lease{ID=1, TTL=2}`.
    public static Map<Long, Long> readLeaseTtls(Path database) throws IOException {
        try (var bytes = new FileByteSource(database)) {
            var ttls = new HashMap<Long, Long>();
            requireBucket(BoltFile.open(bytes), "lease").walkBackward(entry -> {
                var lease = ProtobufFields.of(entry.readWholeValue());
                ttls.put(lease.number(1), lease.number(2));
            });
            return ttls;
        }
    }

    static BoltBucket requireBucket(BoltFile bolt, String name) throws IOException {
        return bolt.findBucket(name)
                .orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `" + name + "`"));
    }

    /// Refuses a change that does not follow the last one.
    public void append(long changed, boolean isDeletion, ByteBuffer stored) throws IOException {
        if (changed == revision + 1) {
            revision = changed;
            subRevision = 0;
        } else if (changed != revision || subRevision == 0) {
            throw new IOException("revision " + changed + " does not follow revision " + revision);
        }
        var key = ByteBuffer.allocate(REVISION_BYTES + (isDeletion ? 1 : 0));
        key.putLong(revision).put((byte) '_').putLong(subRevision++);
        if (isDeletion) {
            key.put((byte) 't');
        }
        changes.add(key.flip(), stored);
    }

    public void replaceLeases(Map<Long, Long> ttls) throws IOException {
        var leases = writer.beginTree();
        for (var id : ttls.keySet().stream().sorted(Long::compareUnsigned).toList()) {
            var lease = new ByteArrayOutputStream();
            ProtobufFields.writeNumber(lease, 1, id);
            ProtobufFields.writeNumber(lease, 2, Objects.requireNonNull(ttls.get(id)));
            leases.add(ByteBuffer.allocate(Long.BYTES).putLong(0, id), ByteBuffer.wrap(lease.toByteArray()));
        }
        writer.replaceBucket("lease", leases);
    }

    /// etcd refuses a database that names a later version than its own.
    public void removeVersions() throws IOException {
        writeBucket("cluster", List.of());
        replaceStorageVersion(Optional.empty());
    }

    /// Takes over from another database whether etcd demands a login, and which version of etcd it is for.
    public void copyAuthSwitchAndVersions(Path other) throws IOException {
        try (var otherBytes = new FileByteSource(other)) {
            var theirs = BoltFile.open(otherBytes);
            writeBucket("auth", requireBucket(theirs, "auth").readEntries());
            writeBucket("cluster", requireBucket(theirs, "cluster").readEntries());
            replaceStorageVersion(theirs.findEntry("meta", STORAGE_VERSION));
        }
    }

    private void replaceStorageVersion(Optional<BucketEntry> version) throws IOException {
        var entries = new ArrayList<>(requireBucket(bolt, "meta").readEntries());
        entries.removeIf(entry -> entry.key().equals(StandardCharsets.US_ASCII.encode(STORAGE_VERSION)));
        version.ifPresent(entries::add);
        entries.sort(Comparator.comparing(BucketEntry::key));
        writeBucket("meta", entries);
    }

    private void writeBucket(String name, List<BucketEntry> entries) throws IOException {
        var tree = writer.beginTree();
        for (var entry : entries) {
            tree.add(entry.key(), entry.readWholeValue());
        }
        writer.replaceBucket(name, tree);
    }

    /// Also cuts off the part of the file that bolt has not used yet.
    public void commit() throws IOException {
        writer.replaceBucket("key", changes);
        writer.commit();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            bytes.close();
        }
    }
}
