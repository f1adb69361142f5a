package dev.quorate.snapshot;

import dev.quorate.core.port.Cancellation;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Files of one cluster, in a folder or a bucket. The message of an IOException is a clause for people.
public interface FileStorage {

    /// Returns the name that people see.
    String name();

    /// Opens a session for one piece of work. Secrets are read again each time.
    Session openSession(Cancellation cancellation) throws IOException;

    /// Where `quorate check` may write without leaving anything behind.
    default FileStorage forAccessTest() {
        return this;
    }

    /// `version` changes when the file does.
    record Entry(String name, long bytes, String version) {}

    interface Session extends Closeable {
        List<Entry> listEntries() throws IOException;

        default List<String> listNames() throws IOException {
            return listEntries().stream().map(Entry::name).toList();
        }

        /// Throws NoSuchFileException if the file is not there.
        InputStream read(String name) throws IOException;

        Upload write(String name) throws IOException;

        /// A file that is not there is no failure.
        void delete(String name) throws IOException;

        @Override
        default void close() {}
    }

    /// A file appears only with `commit`, and whole. Closing without it leaves nothing.
    interface Upload extends Closeable {
        void add(byte[] bytes, int offset, int length) throws IOException;

        void commit() throws IOException;
    }
}
