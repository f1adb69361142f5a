package dev.quorate.store.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// Reads a range of bytes from a file.
final class FileRangeStream extends InputStream {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final FileChannel file;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private long position;
    private final long end;

    FileRangeStream(Path path, long begin, long length) throws IOException {
        file = FileChannel.open(path);
        position = begin;
        end = begin + length;
    }

    @Override
    public int read() throws IOException {
        return fillBuffer() ? buffer.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        if (!fillBuffer()) {
            return -1;
        }
        var count = Math.min(most, buffer.remaining());
        buffer.get(into, from, count);
        return count;
    }

    @Override
    public long skip(long count) {
        var ahead = Math.clamp(count, 0, buffer.remaining() + end - position);
        var inBuffer = (int) Math.min(ahead, buffer.remaining());
        buffer.position(buffer.position() + inBuffer);
        position += ahead - inBuffer;
        return ahead;
    }

    private boolean fillBuffer() throws IOException {
        if (buffer.hasRemaining()) {
            return true;
        }
        if (position >= end) {
            return false;
        }
        buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - position));
        var count = file.read(buffer, position);
        buffer.flip();
        if (count < 0) {
            throw new IOException("the file is shorter than it was");
        }
        position += count;
        return count > 0 || fillBuffer();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
