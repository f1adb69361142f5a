package dev.quorate.core.database;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A key of a bucket and the position of its value. The value may be long, so it is read on demand.
public final class BucketEntry {
    private final byte[] key;
    private final FileWindow window;
    private final long start;
    private final long length;

    BucketEntry(byte[] key, FileWindow window, long start, long length) {
        this.key = key;
        this.window = window;
        this.start = start;
        this.length = length;
    }

    public ByteBuffer key() {
        return ByteBuffer.wrap(key).asReadOnlyBuffer();
    }

    /// The value's beginning, or all of it.
    public ByteBuffer readValue(int atMost) throws IOException {
        return window.slice(start, (int) Math.min(atMost, length));
    }

    /// Up to `atMost` bytes of the value, from `offset` on.
    ByteBuffer readValue(long offset, int atMost) throws IOException {
        return window.slice(start + Math.min(offset, length), Math.clamp(length - offset, 0, atMost));
    }

    /// The bytes that it takes in its page.
    long storedBytes() {
        return BoltPage.ELEMENT + key.length + length;
    }

    /// Where the value begins in the file.
    long offset() {
        return start;
    }

    long endOffset() {
        return start + length;
    }

    /// Returns the page stored inline in a small bucket's value, after the bucket's header.
    BoltPage readInlinePage(int offset) throws IOException {
        return BoltPage.read(window, start + offset);
    }
}
