package dev.quorate.core.port;

import dev.quorate.core.cluster.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Where encrypted copies of one cluster's snapshots are kept. The message of an IOException is a clause for people.
public interface SecondPlace {

    /// As shown to people.
    String name();

    /// Returns false, and keeps nothing, if the file does not have the snapshot's checksum any more.
    boolean put(Snapshot snapshot, Brake brake) throws IOException;

    /// Returns what the place says of its complete copies, the newest first. Each path is a bare file name.
    /// A proof only tells the number of keys.
    List<Snapshot> list(Brake brake) throws IOException;

    /// Whether the bot has the key that decrypts.
    boolean canOpen();

    /// Returns the decrypted bytes.
    InputStream open(String fileName, Brake brake) throws IOException;

    void delete(String fileName, Brake brake) throws IOException;
}
