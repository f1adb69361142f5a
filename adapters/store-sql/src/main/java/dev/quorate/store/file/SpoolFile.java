package dev.quorate.store.file;

import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.Slice;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One file of the spool. Lines are only counted once the file is full or disk space is short, because the record on
/// the same disk has priority.
final class SpoolFile implements HostOutputSpool.OutputFile {
    private static final Logger LOG = LoggerFactory.getLogger(SpoolFile.class);
    private static final int BUFFER_BYTES = 256 * 1024;

    /// The number of bytes between two checks of free disk space.
    private static final long SPACE_CHECK_BYTES = 16L << 20;

    private final String name;
    private final FileChannel file;
    private final Disk disk;
    private final long maxBytes;
    private final MessageDigest digest = Sha256.newDigest();
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private Slice slice;
    private long nextSpaceCheck;
    private boolean isFull;
    private boolean isBroken;

    private SpoolFile(String name, FileChannel file, Disk disk, long maxBytes) {
        this.name = name;
        this.file = file;
        this.disk = disk;
        this.maxBytes = maxBytes;
        slice = new Slice(name, 0, 0, 0, 0, "");
    }

    /// Opens an empty spool file.
    static SpoolFile open(Path path, Disk disk, long maxBytes) throws IOException {
        var name = Optional.ofNullable(path.getFileName()).orElseThrow().toString();
        return new SpoolFile(name, FileChannel.open(path, StandardOpenOption.WRITE), disk, maxBytes);
    }

    /// After one line is dropped, all later ones are dropped too, so that the file has no invisible gap.
    @Override
    public synchronized void add(String line) {
        var bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        isFull |= slice.end() + bytes.length > maxBytes || isDiskSpaceLow();
        if (!isFull) {
            write(bytes);
            slice = new Slice(name, slice.begin(), slice.end() + bytes.length, slice.lines() + 1, slice.left(), "");
        } else {
            slice = new Slice(name, slice.begin(), slice.end(), slice.lines(), slice.left() + 1, "");
        }
    }

    @Override
    public synchronized Slice takeSlice() {
        flush();
        var kept = isBroken ? new Slice(name, slice.begin(), slice.begin(), 0, slice.receivedLines(), "") : slice;
        var cut = new Slice(name, kept.begin(), kept.end(), kept.lines(), kept.left(), Sha256.toHex(digest));
        slice = new Slice(name, cut.end(), cut.end(), 0, 0, "");
        return cut;
    }

    private boolean isDiskSpaceLow() {
        if (slice.end() < nextSpaceCheck) {
            return false;
        }
        nextSpaceCheck = slice.end() + SPACE_CHECK_BYTES;
        try {
            return disk.space().isLow();
        } catch (RuntimeException e) {
            LOG.error("the disk does not say how much is free: {} takes no more lines", name, e);
            return true;
        }
    }

    private void write(byte[] bytes) {
        digest.update(bytes);
        for (var at = 0; at < bytes.length; ) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            var piece = Math.min(bytes.length - at, buffer.remaining());
            buffer.put(bytes, at, piece);
            at += piece;
        }
    }

    /// After one failure the disk is not written again, and this whole slice counts as lost.
    private void flush() {
        try {
            buffer.flip();
            while (buffer.hasRemaining() && !isBroken) {
                var _ = file.write(buffer);
            }
        } catch (IOException e) {
            LOG.error("{} takes no more lines", name, e);
            isBroken = true;
            isFull = true;
        }
        buffer.clear();
    }

    @Override
    public synchronized void close() {
        try {
            flush();
            file.force(true);
            file.close();
        } catch (IOException e) {
            LOG.error("{} was not closed", name, e);
        }
    }
}
