package dev.quorate.core.database;

import com.google.protobuf.ByteString;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.keyvalue.ProtobufFields;
import dev.quorate.core.text.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Writes a new database from a snapshot and the changes after it, without any program of etcd.
///
/// A watch delivers exactly the records that etcd stores for each revision. So appending them gives the database that
/// the member had, without a request for each, and with the original versions and leases.
///
/// The records are read twice: once to find each key's last one, and once to write those that a compaction leaves. So
/// the history never takes room on the disk, and the result is as small as after a defragmentation.
public final class DatabaseEditor implements Closeable {
    private static final int REVISION_BYTES = 2 * Long.BYTES + 1;
    private static final int BUFFER_BYTES = 256 << 10;
    private static final List<String> COMPACTION_MARKS = List.of("finishedCompactRev", "scheduledCompactRev");

    private final BoltFile base;
    private final Path folder;
    private final RandomAccessFile file;
    private final BoltWriter writer;
    private long revision;
    private long subRevision;

    /// Whole revisions, from the one after the snapshot's. Each call visits the same changes.
    public interface Changes {
        void forEach(ChangeVisitor visitor) throws IOException;
    }

    public interface ChangeVisitor {
        void visit(long revision, boolean isDeletion, ByteBuffer stored) throws IOException;
    }

    /// Throws to break off a long piece of work.
    public interface Checkpoint {
        void pass() throws IOException;
    }

    /// Of each key's records up to `revision`, only the last one stays, unless it is a deletion.
    ///
    /// - `keepsLastDeletions`: those at `revision` itself stay too, for a watch that begins there. Old releases of
    ///   etcd drop them, and may hash them if they are there
    public record Compaction(long revision, boolean keepsLastDeletions) {}

    /// `number` counts the records from 1, and `id` is the key in the bucket.
    private interface RecordVisitor {
        void visit(long number, ByteBuffer id, ByteBuffer stored) throws IOException;
    }

    /// Where a database ends. `last` is the last record that a compaction has left, if there is one.
    public record Ending(long revision, long compactRevision, Optional<StoredRecord> last) {}

    public record StoredRecord(long revision, ByteBuffer stored) {}

    /// `target` is a new file. Its folder also takes an index of the keys meanwhile.
    public DatabaseEditor(ByteSource snapshot, Path target) throws IOException {
        base = BoltFile.open(snapshot);
        folder = target.resolveSibling("");
        file = new RandomAccessFile(target.toFile(), "rw");
        writer = new BoltWriter(file, base);
    }

    public static Ending readEnding(Path database) throws IOException {
        try (var bytes = new FileByteSource(database)) {
            return readEnding(BoltFile.open(bytes));
        }
    }

    private static Ending readEnding(BoltFile bolt) throws IOException {
        var compacted = EtcdDatabase.readCompactRevision(requireBucket(bolt, "meta"));
        var entry = requireBucket(bolt, "key").findLast();
        if (entry.isEmpty()) {
            return new Ending(Math.max(1, compacted), compacted, Optional.empty());
        }
        var last = new StoredRecord(
                EtcdDatabase.readLong(entry.get().key()), entry.get().readWholeValue());
        return new Ending(Math.max(last.revision(), compacted), compacted, Optional.of(last));
    }

    /// Returns the seconds that each of the snapshot's leases was granted for. The bucket holds `Lease{ID=1, TTL=2}`.
    public Map<Long, Long> readLeaseTtls() throws IOException {
        var ttls = new HashMap<Long, Long>();
        requireBucket(base, "lease").walkBackward(entry -> {
            var lease = ProtobufFields.of(entry.readWholeValue());
            ttls.put(lease.number(1), lease.number(2));
        });
        return ttls;
    }

    static BoltBucket requireBucket(BoltFile bolt, String name) throws IOException {
        return bolt.findBucket(name)
                .orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `" + name + "`"));
    }

    /// Returns the leases that the written records name. A later compaction of the snapshot's own still holds.
    public Set<Long> writeKeys(Changes changes, Compaction compaction) throws IOException {
        var upTo = Math.max(compaction.revision(), readEnding(base).compactRevision());
        var keys = writer.beginTree();
        var leases = new HashSet<Long>();
        try (var last = new LastChangeIndex(folder)) {
            visitRecords(changes, (number, id, stored) -> {
                if (id.getLong(0) <= upTo) {
                    last.put(KeyValueFields.of(stored).key(), number);
                }
            });
            visitRecords(changes, (number, id, stored) -> {
                var fields = KeyValueFields.of(stored);
                var mayStay =
                        id.remaining() == REVISION_BYTES || (id.getLong(0) == upTo && compaction.keepsLastDeletions());
                if (id.getLong(0) > upTo || (mayStay && last.get(fields.key()) == number)) {
                    keys.add(id, stored);
                    leases.add(fields.lease());
                }
            });
        }
        writer.replaceBucket("key", keys);
        if (upTo > 0) {
            markCompaction(upTo);
        }
        leases.remove(0L);
        return leases;
    }

    /// Refuses a change that does not follow the last one.
    private void visitRecords(Changes changes, RecordVisitor visitor) throws IOException {
        var count = new AtomicLong();
        requireBucket(base, "key")
                .walkForward(entry -> visitor.visit(count.incrementAndGet(), entry.key(), entry.readWholeValue()));
        revision = readEnding(base).revision();
        subRevision = 0;
        changes.forEach((changed, isDeletion, stored) -> {
            if (changed == revision + 1) {
                revision = changed;
                subRevision = 0;
            } else if (changed != revision || subRevision == 0) {
                throw new IOException("revision " + changed + " does not follow revision " + revision);
            }
            visitor.visit(count.incrementAndGet(), toId(revision, subRevision++, isDeletion), stored);
        });
    }

    private static ByteBuffer toId(long main, long sub, boolean isDeletion) {
        var id = ByteBuffer.allocate(REVISION_BYTES + 1);
        id.putLong(main).put((byte) '_').putLong(sub);
        return (isDeletion ? id.put((byte) 't') : id).flip();
    }

    private void markCompaction(long upTo) throws IOException {
        putEntries("meta", COMPACTION_MARKS, toId(upTo, 0, false));
    }

    /// Gives these entries one value, and keeps the others as the snapshot has them.
    private void putEntries(String bucket, List<String> names, ByteBuffer value) throws IOException {
        var entries = new TreeMap<byte[], ByteBuffer>(Arrays::compareUnsigned);
        requireBucket(base, bucket)
                .walkForward(
                        entry -> entries.put(ByteString.copyFrom(entry.key()).toByteArray(), entry.readWholeValue()));
        names.forEach(name -> entries.put(name.getBytes(StandardCharsets.UTF_8), value));
        var tree = writer.beginTree();
        for (var entry : entries.entrySet()) {
            tree.add(ByteBuffer.wrap(entry.getKey()), entry.getValue());
        }
        writer.replaceBucket(bucket, tree);
    }

    /// Turns authentication on, and stores this user as `authpb.User{name=1, password=2, roles=3}` with the role root.
    /// Without a hash, a user of the snapshot keeps the password.
    public void requireLogin(String user, Optional<String> bcryptHash) throws IOException {
        var known = base.findEntry("authUsers", user);
        var kept = known.isPresent()
                ? ProtobufFields.of(known.get().readWholeValue()).bytes(2)
                : ByteBuffer.allocate(0);
        var stored = new ProtobufBuilder()
                .addBytes(1, user.getBytes(StandardCharsets.UTF_8))
                .addBytes(2, bcryptHash.map(StandardCharsets.UTF_8::encode).orElse(kept))
                .addBytes(3, "root".getBytes(StandardCharsets.UTF_8));
        putEntries("authUsers", List.of(user), stored.toByteBuffer());
        putEntries("auth", List.of("authEnabled"), ByteBuffer.wrap(new byte[] {1}));
    }

    /// Returns the values of those of these keys that exist.
    public static Map<String, String> readValues(ByteSource snapshot, Set<String> names) throws IOException {
        var values = new HashMap<String, String>();
        requireBucket(BoltFile.open(snapshot), "key").walkForward(entry -> {
            var fields = KeyValueFields.of(entry.readWholeValue());
            if (entry.key().remaining() > REVISION_BYTES) {
                values.remove(fields.name());
            } else if (names.contains(fields.name())) {
                values.put(
                        fields.name(),
                        StandardCharsets.UTF_8.decode(fields.value()).toString());
            }
        });
        return values;
    }

    /// Deletes these keys, which must exist, in one new revision.
    public void deleteKeys(List<String> names) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        var next = readEnding(base).revision() + 1;
        Changes deletions = visitor -> {
            for (var name : names) {
                var stored = new ProtobufBuilder().addBytes(1, name.getBytes(StandardCharsets.ISO_8859_1));
                visitor.visit(next, true, stored.toByteBuffer());
            }
        };
        var _ = writeKeys(deletions, new Compaction(0, true));
    }

    /// A snapshot is the database and its SHA-256. Returns that of both together.
    public static String appendChecksum(Path database, Checkpoint checkpoint) throws IOException {
        var inner = Sha256.newDigest();
        var outer = Sha256.newDigest();
        try (var in = Files.newInputStream(database)) {
            var buffer = new byte[BUFFER_BYTES];
            for (var count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                checkpoint.pass();
                inner.update(buffer, 0, count);
                outer.update(buffer, 0, count);
            }
        }
        var checksum = inner.digest();
        Files.write(database, checksum, StandardOpenOption.APPEND);
        outer.update(checksum);
        return Sha256.toHex(outer);
    }

    public void replaceLeases(Map<Long, Long> ttls) throws IOException {
        var leases = writer.beginTree();
        for (var id : ttls.keySet().stream().sorted(Long::compareUnsigned).toList()) {
            var lease = new ProtobufBuilder().addNumber(1, id).addNumber(2, Objects.requireNonNull(ttls.get(id)));
            leases.add(ByteBuffer.allocate(Long.BYTES).putLong(0, id), lease.toByteBuffer());
        }
        writer.replaceBucket("lease", leases);
    }

    /// Copies the snapshot's other buckets, which hold the users, the roles and the version of etcd.
    public void commit() throws IOException {
        writer.commit();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
