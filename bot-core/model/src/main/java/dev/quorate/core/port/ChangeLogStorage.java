package dev.quorate.core.port;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;

/// Where encrypted copies of the files of one cluster's change log are kept. A file appears whole or not at all.
public interface ChangeLogStorage {

    /// Returns the size of each copy, by the name of its file.
    Map<String, Long> list(Cancellation cancel) throws IOException;

    void put(Path file, Cancellation cancel) throws IOException;

    /// Returns the decrypted bytes. Reading them may throw [OffSiteStorage.DamagedCopy].
    InputStream open(String fileName, Cancellation cancel) throws IOException;

    void delete(String fileName, Cancellation cancel) throws IOException;
}
