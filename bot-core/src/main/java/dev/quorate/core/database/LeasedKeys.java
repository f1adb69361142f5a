package dev.quorate.core.database;

import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/// The keys that have had a lease, in a database and in the changes after it. Beyond a million and a half, further
/// ones count as keys without a lease.
public final class LeasedKeys {

    private static final int MAX_SLOTS = 1 << 21;

    private final LongHashSet hashes = new LongHashSet(MAX_SLOTS);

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
        var hash = (sum(new CRC32(), change) << Integer.SIZE) | sum(new CRC32C(), change);
        try {
            return (change.lease() != 0 && hashes.add(hash)) || hashes.contains(hash);
        } catch (LongHashSet.FullException _) {
            return false;
        }
    }

    private static long sum(Checksum checksum, KeyValueFields change) {
        checksum.update(change.key().duplicate());
        return checksum.getValue();
    }
}
