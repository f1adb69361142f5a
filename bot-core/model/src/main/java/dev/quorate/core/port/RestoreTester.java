package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/// Tests snapshots on the bot's own machine. It is given no way to the cluster, and no credentials.
public interface RestoreTester {

    /// Reads the file through. Returns what is wrong with it, as a clause.
    Optional<String> findDamage(Snapshot snapshot, Cancellation cancel) throws IOException;

    /// Counts the keys of an undamaged snapshot, and needs no etcd for it. Empty if they cannot be counted.
    Optional<KeyCount> countKeys(Snapshot snapshot, Cancellation cancel) throws IOException;

    /// Restores an undamaged snapshot, starts it and asks it. Leaves no process and no copy behind.
    /// `hashAt` is the revision at which the restored data is hashed; 0 for no hash.
    Result restore(Snapshot snapshot, long hashAt, Cancellation cancel) throws IOException;

    /// The test needs more memory than the bot may use. That says nothing about the snapshot.
    final class OutOfMemory extends IOException {
        private static final long serialVersionUID = 1;

        /// `why` is a clause.
        public OutOfMemory(String why) {
            super(why);
        }
    }

    sealed interface Result {}

    /// `keys` is empty under a CORRUPT alarm, because etcd serves none then.
    record Restored(Version version, long revision, OptionalLong keys, Optional<DataHash.Hashed> hash)
            implements Result {}

    /// etcd runs here, but not from this snapshot. `why` is a clause.
    record Rejected(String why) implements Result {}

    /// This machine has no etcd that fits the snapshot. `why` is a clause.
    record NoEtcdBinary(String why) implements Result {}
}
