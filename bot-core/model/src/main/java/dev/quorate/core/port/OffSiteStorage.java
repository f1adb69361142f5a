package dev.quorate.core.port;

import dev.quorate.core.cluster.snapshots.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;

/// Where encrypted copies of one cluster's snapshots are kept. The message of an IOException is a clause for people.
public interface OffSiteStorage {

    /// As shown to people.
    String name();

    /// Returns false, and keeps nothing, if the file does not have the snapshot's checksum any more.
    boolean put(Snapshot snapshot, Cancellation cancel) throws IOException;

    /// Replaces the metadata of a copy.
    void writeMetadata(Snapshot snapshot, Cancellation cancel) throws IOException;

    /// Returns the metadata of the copies. Of very many it returns the newest, and those named in `wanted`.
    List<ListedCopy> list(Set<String> wanted, Cancellation cancel) throws IOException;

    default List<Snapshot> list(Cancellation cancel) throws IOException {
        return list(Set.of(), cancel).stream().map(ListedCopy::snapshot).toList();
    }

    /// - `snapshot`: its path is a bare file name
    /// - `storedBytes`: the real size of the copy, which encryption makes a little larger than the snapshot
    /// - `version`: changes when the copy does
    record ListedCopy(Snapshot snapshot, long storedBytes, String version) {}

    /// The storage works, but the copy in it is unusable.
    final class DamagedCopy extends IOException {
        private static final long serialVersionUID = 1;

        private final boolean mayOnlyLackItsKey;

        public DamagedCopy(String why) {
            this(why, false);
        }

        public DamagedCopy(String why, boolean mayOnlyLackItsKey) {
            super(why);
            this.mayOnlyLackItsKey = mayOnlyLackItsKey;
        }

        public boolean mayOnlyLackItsKey() {
            return mayOnlyLackItsKey;
        }
    }

    /// Whether the bot has the key that decrypts.
    boolean canDecrypt();

    /// Returns the decrypted bytes.
    InputStream open(String fileName, Cancellation cancel) throws IOException;

    void delete(String fileName, Cancellation cancel) throws IOException;
}
