package dev.quorate.core.database;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/// A database in a file on this machine.
public final class FileByteSource implements ByteSource, Closeable {
    /// Unlike a channel it is not closed by an interrupt, which would pass for a file that cannot be read.
    private final RandomAccessFile file;

    private final long size;

    public FileByteSource(Path path) throws IOException {
        size = Files.size(path);
        file = new RandomAccessFile(path.toFile(), "r");
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public ByteBuffer read(long offset, int length) throws IOException {
        var bytes = new byte[length];
        file.seek(offset);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
