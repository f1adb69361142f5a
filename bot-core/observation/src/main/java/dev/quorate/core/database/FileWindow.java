package dev.quorate.core.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// A part of the file that was fetched in one read. Bytes outside it are read on demand. bolt writes its
/// numbers in the `order` of the machine.
record FileWindow(ByteSource file, long start, ByteBuffer bytes, ByteOrder order) {
    /// More than a page and less than a value can have: a damaged length must not fill our memory.
    private static final int MAX_READ_BYTES = 64 * 1024;

    static FileWindow of(ByteSource file, long start, int length, ByteOrder order) throws IOException {
        return new FileWindow(file, start, read(file, start, length), order);
    }

    ByteBuffer slice(long offset, int length) throws IOException {
        var into = offset - start;
        return into >= 0 && length >= 0 && into + length <= bytes.limit()
                ? bytes.slice((int) into, length).order(order)
                : read(file, offset, length).order(order);
    }

    private static ByteBuffer read(ByteSource file, long offset, int length) throws IOException {
        if (offset < 0 || length < 0 || length > MAX_READ_BYTES || offset > file.size() - length) {
            throw new CorruptFileException(
                    "it points to " + length + " bytes at byte " + offset + " of " + file.size());
        }
        return file.read(offset, length);
    }
}
