package dev.quorate.host.wal;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/// A stream followed by zeros: a log, and the unused end of its last file that log-end.sh leaves out. If less arrives
/// than the script has announced, the log is too short even with them.
final class ZeroPaddedStream extends InputStream {
    private final InputStream source;
    private boolean isSourceEnded;
    private long zerosLeft;

    ZeroPaddedStream(InputStream source, long zerosLeft) {
        this.source = source;
        this.zerosLeft = zerosLeft;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        var count = isSourceEnded ? -1 : source.read(into, from, length);
        isSourceEnded = count < 0;
        if (isSourceEnded && zerosLeft > 0) {
            count = (int) skip(length);
            Arrays.fill(into, from, from + count, (byte) 0);
        }
        return count;
    }

    @Override
    public long skip(long count) throws IOException {
        if (!isSourceEnded) {
            return source.skip(count);
        }
        var skipped = Math.clamp(count, 0, zerosLeft);
        zerosLeft -= skipped;
        return skipped;
    }
}
