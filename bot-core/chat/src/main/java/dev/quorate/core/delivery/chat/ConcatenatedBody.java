package dev.quorate.core.delivery.chat;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;

/// Several bodies, one after the other; each is opened when the one before it is over.
public record ConcatenatedBody(List<FileBody> parts) implements FileBody {
    public ConcatenatedBody {
        parts = List.copyOf(parts);
    }

    public static ConcatenatedBody of(FileBody... parts) {
        return new ConcatenatedBody(List.of(parts));
    }

    @Override
    public long length() {
        return parts.stream().mapToLong(FileBody::length).sum();
    }

    @Override
    public InputStream open() {
        return new ConcatenatedStream(parts.iterator());
    }

    /// The bytes of a body from `begin` to before `end`.
    public record ByteRange(FileBody whole, long begin, long end) implements FileBody {
        @Override
        public long length() {
            return end - begin;
        }

        @Override
        public InputStream open() throws IOException {
            var stream = whole.open();
            stream.skipNBytes(begin);
            return new LimitedStream(stream, length());
        }
    }

    private static final class ConcatenatedStream extends InputStream {
        private final Iterator<FileBody> remainingParts;
        private InputStream currentStream = InputStream.nullInputStream();

        ConcatenatedStream(Iterator<FileBody> parts) {
            remainingParts = parts;
        }

        @Override
        public int read() throws IOException {
            var b = currentStream.read();
            while (b < 0 && openNext()) {
                b = currentStream.read();
            }
            return b;
        }

        @Override
        public int read(byte[] into, int from, int most) throws IOException {
            var count = currentStream.read(into, from, most);
            while (count < 0 && openNext()) {
                count = currentStream.read(into, from, most);
            }
            return count;
        }

        private boolean openNext() throws IOException {
            if (!remainingParts.hasNext()) {
                return false;
            }
            currentStream.close();
            currentStream = remainingParts.next().open();
            return true;
        }

        @Override
        public void close() throws IOException {
            currentStream.close();
        }
    }

    private static final class LimitedStream extends FilterInputStream {
        private long remainingBytes;

        LimitedStream(InputStream stream, long length) {
            super(stream);
            remainingBytes = length;
        }

        @Override
        public int read() throws IOException {
            if (remainingBytes == 0) {
                return -1;
            }
            remainingBytes--;
            return super.read();
        }

        @Override
        public int read(byte[] into, int from, int most) throws IOException {
            if (remainingBytes == 0) {
                return -1;
            }
            var count = super.read(into, from, (int) Math.min(most, remainingBytes));
            remainingBytes -= Math.max(count, 0);
            return count;
        }
    }
}
