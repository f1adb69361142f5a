package dev.quorate.core.database;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A key of a bucket and the position of its value. The value may be long, so it is read on demand.
public final class BucketEntry {
    private static final int CHUNK_BYTES = 32 << 10;

    /// Far more than etcd takes in one request. A damaged length must not fill the memory.
    private static final int MAX_VALUE_BYTES = 64 << 20;

    private final byte[] key;
    private final FileWindow window;
    private final long valueOffset;
    private final long valueLength;

    BucketEntry(byte[] key, FileWindow window, long valueOffset, long valueLength) {
        this.key = key;
        this.window = window;
        this.valueOffset = valueOffset;
        this.valueLength = valueLength;
    }

    public ByteBuffer key() {
        return ByteBuffer.wrap(key).asReadOnlyBuffer();
    }

    /// The value's beginning, or all of it.
    public ByteBuffer readValue(int atMost) throws IOException {
        return window.slice(valueOffset, (int) Math.min(atMost, valueLength));
    }

    /// Up to `atMost` bytes of the value, from `offset` on.
    ByteBuffer readValue(long offset, int atMost) throws IOException {
        return window.slice(valueOffset + Math.min(offset, valueLength), Math.clamp(valueLength - offset, 0, atMost));
    }

    ByteBuffer readWholeValue() throws IOException {
        if (valueLength > MAX_VALUE_BYTES) {
            throw new CorruptFileException("the value at byte " + valueOffset + " is too long");
        }
        if (valueLength <= CHUNK_BYTES) {
            return readValue(CHUNK_BYTES);
        }
        var value = ByteBuffer.allocate(Math.toIntExact(valueLength));
        while (value.hasRemaining()) {
            value.put(readValue(value.position(), CHUNK_BYTES));
        }
        return value.flip();
    }

    /// The bytes that it takes in its page.
    long storedBytes() {
        return BoltPage.ELEMENT_BYTES + key.length + valueLength;
    }

    /// Where the value begins in the file.
    long valueOffset() {
        return valueOffset;
    }

    long endOffset() {
        return valueOffset + valueLength;
    }

    /// Returns the page stored inline in a small bucket's value, after the bucket's header.
    BoltPage readInlinePage(int offset) throws IOException {
        return BoltPage.read(window, valueOffset + offset);
    }
}
