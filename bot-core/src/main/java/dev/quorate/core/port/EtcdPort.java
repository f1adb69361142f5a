package dev.quorate.core.port;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import java.time.Duration;
import java.util.List;

/// One cluster's etcd API. Every call goes to exactly one endpoint, on a client of its own, with a deadline;
/// nothing is retried underneath.
public interface EtcdPort {
    /// A larger database is brought into memory before it is hashed, so that writes do not wait for the disk.
    long LARGE_BYTES = 256L << 20;

    /// Status, a linearizable read, and after it on the same endpoint the member list and the alarms. Never
    /// throws for what the endpoint does or fails to do; answers within the deadline.
    EndpointView look(Url endpoint, Duration deadline);

    /// The hash of what the member at this endpoint holds up to a revision. It changes nothing, but what the member
    /// applies waits meanwhile: a fifth of a second for each gigabyte in memory, longer from a slow disk. A member
    /// of etcd 2 hashes what it has now.
    DataHash hash(Url endpoint, long revision, Duration deadline);

    /// Whether the member behind this endpoint has this very change in its history. Changes nothing, never throws for
    /// what the endpoint does, answers within the deadline.
    Shared has(StoredChange change, Url endpoint, Duration deadline);

    /// The members as the database of the member at this endpoint has them, read from a fresh snapshot that is
    /// kept nowhere. It changes nothing, but the member reads its whole database for it. Never throws for what
    /// the endpoint does, answers within the deadline.
    default StoredMembers members(Url endpoint, Duration deadline) {
        return new StoredMembers.Unread("nobody can read its database from here");
    }

    /// Makes the call once. An error that does not prove that nothing happened is Unknown.
    Outcome call(EtcdCall call, Url via, Duration deadline);

    /// As `call`, of a snapshot that may take hours: it ends without one when nothing has arrived for so long, or as
    /// soon as `transfer` says so.
    default Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer) {
        return call(call, via, still);
    }

    /// Is told several times a second how much has arrived.
    interface Transfer {
        Transfer TO_THE_END = _ -> true;

        /// Whether it is to go on.
        boolean goesOn(long bytes);
    }

    /// The snapshots of this cluster in the state directory that were complete and verified, the newest first.
    List<Snapshot> snapshots();
}
