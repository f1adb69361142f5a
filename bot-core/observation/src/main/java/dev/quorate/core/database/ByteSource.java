package dev.quorate.core.database;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Access to a database file, wherever it is stored. It may be gigabytes long, so only requested parts are read.
public interface ByteSource {
    long size();

    /// Reads `length` bytes at `offset`; the range is within the file. Throws if they cannot be read, which says
    /// nothing about the state of the database.
    ByteBuffer read(long offset, int length) throws IOException;
}
