package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;

/// Adds logged changes to a copy of a snapshot, on the bot's own machine. It is given no way to the cluster, and
/// leaves no process and no copy behind. The message of an IOException is a clause for people.
public interface ChangeReplayer {

    /// Makes a snapshot of the last change's revision, without the history before it. Returns the number of leases
    /// whose time to live was not known. It needs no program of etcd.
    int replay(Snapshot base, ChangeSupply changes, SnapshotReceiver receiver, Cancellation cancel) throws IOException;

    /// Returns the hash at the last change's revision, after a compaction at `compactRevision`. It needs etcd's
    /// programs, as the restore test does.
    DataHash.Hashed hash(Snapshot base, ChangeSupply changes, long compactRevision, Cancellation cancel)
            throws IOException;

    /// A lease that the log does not know gets this many seconds, in which its owner can renew it.
    long DEFAULT_LEASE_SECONDS = 60;

    /// Whole revisions, from the one after the snapshot's.
    interface ChangeSupply {

        /// About how many bytes they take.
        long bytes();

        /// The revision of the last change, or the snapshot's if there is none.
        long last();

        /// Each call reads them from the first.
        void forEach(ChangeVisitor visitor) throws IOException;

        /// Returns the seconds that these leases were granted for, as far as the log has them.
        Map<Long, Long> readLeaseTtls(Set<Long> leases) throws IOException;
    }

    interface ChangeVisitor {
        void visit(KeyChange change) throws IOException;
    }

    interface SnapshotReceiver {
        void receive(long bytes, String sha256, InputStream content) throws IOException;
    }
}
