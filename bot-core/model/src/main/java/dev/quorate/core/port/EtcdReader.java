package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeyEvidence;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Probe;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The part of one cluster's etcd API that changes nothing. Every call goes to exactly one endpoint, on a client of
/// its own, with a deadline; nothing is retried underneath.
public interface EtcdReader {
    /// A larger database is brought into memory before it is hashed, so that writes do not wait for the disk.
    long PREFETCH_ABOVE_BYTES = 256L << 20;

    /// Reads the status, does a linearizable read, then reads the member list and the alarms from the same endpoint.
    /// Never throws because of the endpoint; returns within the deadline.
    EndpointView observe(Url endpoint, Duration deadline);

    /// Like `observe`, for callers that poll every few seconds. It may keep its connection, and puts nothing into
    /// etcd's log while no alarm is raised.
    EndpointView poll(Url endpoint, Duration deadline);

    /// Runs the listener whenever the other side breaks or closes a connection that `poll` keeps. It must not
    /// block, and replaces the one before. A reader that keeps no connections never runs it.
    default void onDisconnect(Runnable listener) {}

    /// Returns the hash of this member's data up to a revision. It changes nothing, but the member applies no entries
    /// meanwhile: a fifth of a second per gigabyte in memory, longer from a slow disk.
    DataHash readHash(Url endpoint, long revision, Duration deadline);

    /// Returns the hash of this member's visible v2 keys that were last written up to an index, and as its revision
    /// the index that the store has reached. It changes nothing.
    DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline);

    /// Runs a reading of this member's keys over one connection. Changes nothing, never throws because of the
    /// endpoint, and returns within the deadline. Empty if the member has not answered all of it.
    <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading);

    /// Checks whether the member at this endpoint has exactly this change in its history.
    default Shared hasChange(StoredChange change, Url endpoint, Duration deadline) {
        return readKeys(endpoint, deadline, KeyEvidence.of(change)::compareWith).orElse(Shared.UNKNOWN);
    }

    /// Returns the members stored in this member's database, read from a fresh snapshot that is not kept. It changes
    /// nothing, but the member reads its whole database. Never throws because of the endpoint; returns within the
    /// deadline.
    StoredMembers readStoredMembers(Url endpoint, Duration deadline);

    /// Tries whether etcd lets the bot change its members. Changes nothing, and returns within the deadline.
    Probe.Result probeAdminRights(Url endpoint, Duration deadline);

    /// Reads these parts of what only a diagnosis needs. Changes nothing, never throws because of the endpoint, and
    /// returns within the deadline, without the parts that took longer.
    Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline);

    /// The snapshots of this cluster in the state directory that were complete and verified, the newest first.
    List<Snapshot> listSnapshots();

    /// Reads one of those files through, and returns whether it still has the checksum that it was saved with.
    boolean isIntact(Snapshot snapshot);

    /// Returns that snapshot, or a copy that is changed to protect these clients: it demands a login if they must log
    /// in, and has no other Patroni leader than theirs. The message of an IOException is a clause for people.
    default Snapshot prepareRestore(Snapshot snapshot, Clients clients) throws IOException {
        throw new IOException("I cannot change the snapshots of this cluster");
    }

    /// Whether etcd's authentication is on. Returns within the deadline. Empty if the member does not tell.
    default Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return Optional.empty();
    }

    /// Reads the last change in one of those files.
    Optional<StoredChange> readLastChange(Snapshot snapshot);

    /// Connects for reads of keys and values, each with this deadline.
    KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException;
}
