package dev.quorate.core.database;

import dev.quorate.core.text.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;

/// The number of each key's last change. It is a hash table in a mapped file, because the bot's heap cannot hold the
/// keys of a large cluster. A slot has 128 bits of the key's SHA-256, and then the number, which is 0 while it is free.
final class LastChangeIndex implements Closeable {
    private static final int SLOT_BYTES = 3 * Long.BYTES;
    private static final int NUMBER_OFFSET = 2 * Long.BYTES;
    private static final int FIRST_SLOTS = 1 << 12;

    private final Path folder;
    private final MessageDigest digest = Sha256.newDigest();
    private Table table;
    private long keys;

    private record Table(Arena arena, MemorySegment bytes, long slots) {
        long read(long offset) {
            return bytes.get(ValueLayout.JAVA_LONG, offset);
        }

        /// Returns the offset of this hash's slot, or of the free one where it belongs.
        long find(long high, long low) {
            for (var slot = low; ; slot++) {
                var at = (slot & (slots - 1)) * SLOT_BYTES;
                if (read(at + NUMBER_OFFSET) == 0 || (read(at) == high && read(at + Long.BYTES) == low)) {
                    return at;
                }
            }
        }

        /// Returns whether the hash is new.
        boolean put(long high, long low, long number) {
            var at = find(high, low);
            var isNew = read(at + NUMBER_OFFSET) == 0;
            bytes.set(ValueLayout.JAVA_LONG, at, high);
            bytes.set(ValueLayout.JAVA_LONG, at + Long.BYTES, low);
            bytes.set(ValueLayout.JAVA_LONG, at + NUMBER_OFFSET, number);
            return isNew;
        }
    }

    LastChangeIndex(Path folder) throws IOException {
        this.folder = folder;
        table = createTable(FIRST_SLOTS);
    }

    /// The file is written before it is mapped, so that a full disk is an IOException and no fault of the memory.
    @SuppressWarnings("MustBeClosedChecker") // `close` closes the arena.
    private Table createTable(long slots) throws IOException {
        var path = Files.createTempFile(folder, "index-", "");
        try (var file = FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            var zeros = ByteBuffer.allocate(FIRST_SLOTS * SLOT_BYTES);
            while (file.position() < slots * SLOT_BYTES) {
                file.write(zeros.clear());
            }
            var arena = Arena.ofConfined();
            return new Table(arena, file.map(FileChannel.MapMode.READ_WRITE, 0, slots * SLOT_BYTES, arena), slots);
        }
    }

    /// `number` is positive.
    void put(ByteBuffer key, long number) throws IOException {
        var hash = hash(key);
        if (table.put(hash.getLong(), hash.getLong(), number) && ++keys > table.slots() / 4 * 3) {
            var larger = createTable(2 * table.slots());
            for (var at = 0L; at < table.bytes().byteSize(); at += SLOT_BYTES) {
                if (table.read(at + NUMBER_OFFSET) != 0) {
                    var _ = larger.put(table.read(at), table.read(at + Long.BYTES), table.read(at + NUMBER_OFFSET));
                }
            }
            close();
            table = larger;
        }
    }

    long get(ByteBuffer key) {
        var hash = hash(key);
        return table.read(table.find(hash.getLong(), hash.getLong()) + NUMBER_OFFSET);
    }

    private ByteBuffer hash(ByteBuffer key) {
        digest.update(key.duplicate());
        return ByteBuffer.wrap(digest.digest());
    }

    @Override
    public void close() {
        table.arena().close();
    }
}
