package dev.quorate.core.database;

import com.carrotsearch.hppc.LongHashSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/// The keys that have had a lease, in a database and in the changes after it. Beyond a million and a half, further
/// ones count as keys without a lease.
public final class LeasedKeys {

    /// The most that a set of 16 MiB holds.
    private static final int MAX_KEYS = 3 << 19;

    private final LongHashSet hashes = new LongHashSet();

    public static LeasedKeys in(Path database) throws IOException {
        var leased = new LeasedKeys();
        try (var bytes = new FileByteSource(database)) {
            var keys = BoltFile.open(bytes).findBucket("key");
            if (keys.isPresent()) {
                keys.get().walkBackward(entry -> leased.note(KeyValueFields.of(entry.readWholeValue())));
            }
        }
        return leased;
    }

    /// Takes in a write or a deletion, and returns whether its key has had a lease.
    public boolean note(KeyValueFields change) {
        var hash = hash(change.key());
        return (change.lease() != 0 && hashes.size() < MAX_KEYS && hashes.add(hash)) || hashes.contains(hash);
    }

    /// Stands for a key where its name would take too much memory.
    public static long hash(ByteBuffer key) {
        return (sum(new CRC32(), key) << Integer.SIZE) | sum(new CRC32C(), key);
    }

    private static long sum(Checksum checksum, ByteBuffer key) {
        checksum.update(key.duplicate());
        return checksum.getValue();
    }
}
