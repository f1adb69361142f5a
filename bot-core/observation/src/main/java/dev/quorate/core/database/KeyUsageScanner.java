package dev.quorate.core.database;

import com.carrotsearch.hppc.LongHashSet;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Adds up what fills a database, in memory that does not grow with it.
///
/// The changes are read from the newest to the oldest, so the first one of a key is its live value, and all others are
/// history. Only keys that may have an older change are remembered, by a hash. If even these are too many, the keys
/// are split by their hash, and the file is read once for each share.
public final class KeyUsageScanner {
    /// 8 MiB, for 786,000 keys.
    private static final int MAX_SLOTS = 1 << 20;

    /// The slots are spread over small sets, because Java grows its heap for large arrays before it collects them.
    private static final int SLOTS_PER_SET = 1 << 14;

    private static final int MAX_PARTITIONS = 256;

    /// The key of a deletion has a `t` after its revision.
    private static final int REVISION_BYTES = 17;

    /// Enough for a usual key and the numbers that follow it.
    private static final int VALUE_HEAD_BYTES = 320;

    private static final int KEY_TAG = 1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int CHUNK_BYTES = 32 * 1024;

    private final long compactRevision;
    private final int partitions;
    private final int partition;
    private final Sums sums;
    private final List<LongHashSet> keyHashSets;
    private final int maxKeysPerSet;

    private static final class SetFullException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private record Sums(PrefixTotals prefixes, PermanentKeyCounter permanent) {}

    private record Result(Usage usage, PermanentKeyCounter permanent) {}

    private KeyUsageScanner(long compactRevision, int partitions, int partition, Sums sums, int maxSlots) {
        this.compactRevision = compactRevision;
        this.partitions = partitions;
        this.partition = partition;
        this.sums = sums;
        // A set doubles its slots once more than three quarters are used.
        maxKeysPerSet = Math.min(maxSlots, SLOTS_PER_SET) / 4 * 3;
        keyHashSets = Stream.generate(LongHashSet::new)
                .limit(Math.ceilDiv(maxSlots, SLOTS_PER_SET))
                .toList();
    }

    /// Throws if the bytes cannot be read.
    public static Usage measure(ByteSource file) throws IOException {
        return measure(file, MAX_SLOTS);
    }

    static Usage measure(ByteSource file, int maxSlots) throws IOException {
        return scan(file, maxSlots).usage();
    }

    /// Counts the keys of a snapshot of this revision. Empty if its database is damaged or has too many.
    public static Optional<KeyCount> countKeys(ByteSource file, long revision) throws IOException {
        var result = scan(file, MAX_SLOTS);
        if (!(result.usage() instanceof Usage.Read read)) {
            return Optional.empty();
        }
        var keys = read.prefixes().stream().mapToLong(Usage.Prefix::keys).sum();
        var unleased = OptionalLong.of(result.permanent().unleasedCount());
        var permanent = OptionalLong.of(result.permanent().count());
        return Optional.of(new KeyCount(revision, keys, unleased, permanent));
    }

    private static Result scan(ByteSource file, int maxSlots) throws IOException {
        try {
            var bolt = BoltFile.open(file);
            var keys =
                    bolt.findBucket("key").orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `key`"));
            var meta = bolt.findBucket("meta")
                    .orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `meta`"));
            // The two meta pages and the list of buckets.
            var used = 3L;
            for (var bucket : bolt.listBuckets()) {
                used += bucket.countPages();
            }
            var free = Math.max(0, bolt.pageCount() - used) * bolt.pageSize();
            for (var partitions = 1; partitions <= MAX_PARTITIONS; partitions *= 4) {
                var sums = scanInPartitions(
                        keys, EtcdDatabase.readNumber(meta, "finishedCompactRev"), partitions, maxSlots);
                if (sums.isPresent()) {
                    var prefixes = sums.get().prefixes().toList();
                    var usage = new Usage.Read(bolt.pageCount() * bolt.pageSize(), free, prefixes);
                    return new Result(usage, sums.get().permanent());
                }
            }
            return new Result(new Usage.Unread("it has too many keys"), new PermanentKeyCounter());
        } catch (CorruptFileException e) {
            return new Result(
                    new Usage.Unread("its database is damaged: " + e.getMessage()), new PermanentKeyCounter());
        }
    }

    /// Empty if a share has too many keys.
    private static Optional<Sums> scanInPartitions(BoltBucket keys, long compactRevision, int partitions, int maxSlots)
            throws IOException {
        var sums = new Sums(new PrefixTotals(), new PermanentKeyCounter());
        try {
            for (var partition = 0; partition < partitions; partition++) {
                keys.walkBackward(
                        new KeyUsageScanner(compactRevision, partitions, partition, sums, maxSlots)::addChange);
            }
            return Optional.of(sums);
        } catch (SetFullException _) {
            return Optional.empty();
        }
    }

    /// The value is `KeyValue{key=1, create_revision=2, ...}`, and Go writes the fields in that order.
    private void addChange(BucketEntry entry) throws IOException {
        var start = entry.readValue(0, VALUE_HEAD_BYTES);
        var length = readKeyLength(start);
        var hash = hashKey(entry, start, length);
        if (Long.remainderUnsigned(hash >>> 32, partitions) != partition) {
            return;
        }
        var revision = EtcdDatabase.readLong(entry.key());
        var after = start.position() + length;
        var created =
                ProtobufFields.of(entry.readValue(after, 1 + Long.BYTES + 2)).number(2);
        // Before a key's creation comes at most its deletion, which is never live and is remembered itself.
        var isOldest = created == revision || revision <= compactRevision;
        var seen = keyHashSets.get(((int) hash >>> 16) % keyHashSets.size());
        var isNewest = !seen.contains(hash);
        if (isNewest && !isOldest) {
            if (seen.size() == maxKeysPerSet) {
                throw new SetFullException();
            }
            seen.add(hash);
        }
        var isLive = isNewest && entry.key().remaining() == REVISION_BYTES;
        var key = start.slice(start.position(), (int) Math.min(length, start.remaining()));
        sums.prefixes().add(key.duplicate(), entry.storedBytes(), isLive);
        if (isLive) {
            sums.permanent().add(key, entry, after);
        }
    }

    /// Leaves the position at the key's first byte.
    private static long readKeyLength(ByteBuffer start) throws IOException {
        try {
            var in = CodedInputStream.newInstance(start);
            var length = in.readTag() == KEY_TAG ? in.readInt64() : -1;
            if (length >= 0 && length <= Integer.MAX_VALUE) {
                start.position(start.position() + in.getTotalBytesRead());
                return length;
            }
        } catch (InvalidProtocolBufferException _) {
            // The value ends before its key begins.
        }
        throw new CorruptFileException("a revision in it has no key");
    }

    /// FNV-1a over the whole key, however long, and a last round that spreads its bits.
    private static long hashKey(BucketEntry entry, ByteBuffer start, long length) throws IOException {
        var hash = 0xcbf29ce484222325L;
        for (var done = 0L; done < length; ) {
            var piece = entry.readValue(start.position() + done, (int) Math.min(CHUNK_BYTES, length - done));
            if (!piece.hasRemaining()) {
                throw new CorruptFileException("a key in it is longer than its record");
            }
            done += piece.remaining();
            while (piece.hasRemaining()) {
                hash = (hash ^ Byte.toUnsignedLong(piece.get())) * 0x100000001b3L;
            }
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 33);
    }
}
