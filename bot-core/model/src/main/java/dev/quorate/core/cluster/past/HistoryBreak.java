package dev.quorate.core.cluster.past;

import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The cluster has left the history that it had, and nobody has repaired or accepted that yet. The same revision
/// names other data on the two sides of a break, so this also tells on which side a copy is.
///
/// - `lost`: the last sighting of the history that it had
/// - `found`: the sighting at which the bot noticed the break
/// - `latest`: when it noticed the last break, since a cluster can lose data again
/// - `holders`: the members that serve beside the others and have the lost writes
/// - `servedBy`: the members that were seen to serve since the break
/// - `lostWrites`, `currentWrites`: the keys, in hex, of the last revisions that were seen on each side
/// - `lostCreations`: the oldest keys of the lost history, in hex, each with the revision that created it
public record HistoryBreak(
        Sighting lost,
        Sighting found,
        Instant latest,
        Sign sign,
        Fork fork,
        Set<MemberId> holders,
        Set<MemberId> servedBy,
        Map<Long, Set<String>> lostWrites,
        Map<Long, Set<String>> currentWrites,
        Map<String, Long> lostCreations) {

    /// What showed the break.
    public enum Sign {
        OTHER_CLUSTER_ID,
        LOWER_REVISION,
        /// The keys are not as they were at the revision that the bot had seen.
        OTHER_KEYS,
        LOWER_TERM,
        /// A member that had served is listed as never started.
        UNSTARTED_MEMBER,
        /// The Raft log has grown less than the revision.
        SHORTER_LOG
    }

    /// What is known of where the two histories part.
    ///
    /// - `lastShared`: the cluster certainly has the lost history up to this revision; 0 if none is known
    /// - `firstLost`: the lost history certainly has writes up to this revision that the cluster lacks
    /// - `notBefore`: until this time the cluster still served the lost history
    public record Fork(long lastShared, long firstLost, Instant notBefore) {}

    public HistoryBreak {
        holders = Set.copyOf(holders);
        servedBy = Set.copyOf(servedBy);
        lostWrites = Map.copyOf(lostWrites);
        currentWrites = Map.copyOf(currentWrites);
        lostCreations = Map.copyOf(lostCreations);
    }

    /// Whether a key with these revisions comes from the lost history, after the point where the histories part.
    public boolean isLostWrite(String key, long created, long modified) {
        return (created >= fork.firstLost() && lostCreations.getOrDefault(key, 0L) == created)
                || (modified >= fork.firstLost()
                        && lostWrites.getOrDefault(modified, Set.of()).contains(key));
    }

    /// Whether the cluster has lost data again since the break was first noticed.
    public boolean isRepeated() {
        return !latest.equals(found.at());
    }

    public Timeline locate(Snapshot snapshot, Lineage lineage) {
        if (snapshot.isOfAnotherTool()) {
            return Timeline.UNKNOWN;
        }
        if (snapshot.at().isAfter(fork.notBefore())) {
            return snapshot.at().isBefore(found.at()) ? Timeline.UNKNOWN : Timeline.CURRENT;
        }
        var isOfLostCluster =
                snapshot.provenance().cluster().map(lost.cluster()::equals).orElse(true)
                        || lineage.snapshots().restored().equals(Optional.of(snapshot.fileName()));
        return isOfLostCluster ? locateEarlier(snapshot.revision()) : Timeline.UNKNOWN;
    }

    public Timeline locate(EndpointView.Status status) {
        if (holders.contains(status.memberId())) {
            return Timeline.LOST;
        }
        if (servedBy.contains(status.memberId()) && status.clusterId().equals(found.cluster())) {
            return Timeline.CURRENT;
        }
        return status.clusterId().equals(lost.cluster()) && !status.learner()
                ? locateEarlier(status.revision())
                : Timeline.UNKNOWN;
    }

    /// A member's id does not settle it, because a disk that was only unmounted brings the old data back under an id
    /// that has served since.
    public Timeline locate(HostView.DataDirectory data) {
        var wal = data.wal().orElse(null);
        var stored = data.database();
        if (wal == null || (stored.isEmpty() && data.presence() == DataPresence.UNKNOWN)) {
            return Timeline.UNKNOWN;
        }
        if (!lost.cluster().equals(found.cluster()) && wal.cluster().equals(found.cluster())) {
            return Timeline.CURRENT;
        }
        if (!wal.cluster().equals(lost.cluster())) {
            return Timeline.UNKNOWN;
        }
        if (isBornSince(data)) {
            return Timeline.CURRENT;
        }
        // A member can take the cluster's entries on top of the lost writes without being seen to serve.
        if (holders.contains(wal.member())
                || (!servedBy.contains(wal.member())
                        && stored.filter(this::beginsWithLostWrite).isPresent())) {
            return Timeline.LOST;
        }
        if (data.shared() == Shared.YES
                || stored.filter(end -> endsWithOneOf(currentWrites, end)).isPresent()) {
            return Timeline.CURRENT;
        }
        if (data.shared() == Shared.NO
                || stored.filter(end -> endsWithOneOf(lostWrites, end)).isPresent()) {
            return Timeline.LOST;
        }
        if (servedBy.contains(wal.member())) {
            var isWrittenSince = data.times().filter(times -> times.written().isAfter(found.at()));
            return isWrittenSince.isPresent() ? Timeline.CURRENT : Timeline.UNKNOWN;
        }
        return hasLostV2Writes(data)
                ? Timeline.LOST
                : locateEarlier(stored.map(DatabaseEnd::revision).orElse(0L));
    }

    /// Only the log counts v2 writes. This one goes as far as the lost history did, or further than the cluster after
    /// the loss.
    private boolean hasLostV2Writes(HostView.DataDirectory data) {
        var firstLost = found.index() == 0 ? lost.index() : Math.min(lost.index(), found.index() + 1);
        return data.presence() == DataPresence.V2_KEYS
                && firstLost > 0
                && data.end().filter(end -> end.index() >= firstLost).isPresent();
    }

    /// Places a database by its keys alone. One with writes of both sides is placed only if the cluster differs.
    public Timeline locate(DatabaseEnd stored) {
        if (stored.contradicts(lostCreations, List.of())) {
            return Timeline.CURRENT;
        }
        if (stored.shared() == Shared.NO && beginsWithLostWrite(stored)) {
            return Timeline.LOST;
        }
        if (stored.shared() == Shared.YES || endsWithOneOf(currentWrites, stored)) {
            return beginsWithLostWrite(stored) ? Timeline.UNKNOWN : Timeline.CURRENT;
        }
        if (beginsWithLostWrite(stored) || endsWithOneOf(lostWrites, stored)) {
            return Timeline.LOST;
        }
        return stored.shared() == Shared.NO ? locateEarlier(stored.revision()) : Timeline.UNKNOWN;
    }

    /// Whether etcd has made this data anew since the lost history was last seen. Its first changes show that without a
    /// birth time, and also where a leader has overwritten older files.
    public boolean isBornSince(HostView.DataDirectory data) {
        var born = data.times().filter(times -> !times.isOfACopy()).flatMap(DataTimes::born);
        return born.filter(lost.at()::isBefore).isPresent()
                || data.database()
                        .filter(stored -> stored.contradicts(lostCreations, List.of()))
                        .isPresent();
    }

    private boolean beginsWithLostWrite(DatabaseEnd stored) {
        return stored.oldest().stream().anyMatch(first -> isLostWrite(first.key(), first.created(), first.revision()));
    }

    private static boolean endsWithOneOf(Map<Long, Set<String>> writes, DatabaseEnd stored) {
        return stored.newest()
                .filter(last -> writes.getOrDefault(last.revision(), Set.of()).contains(last.key()))
                .isPresent();
    }

    /// A copy from before the break may end before the histories part. The cluster then has all of it.
    private Timeline locateEarlier(long revision) {
        return revision >= fork.firstLost() ? Timeline.LOST : Timeline.UNKNOWN;
    }

    /// On which side of an open [HistoryBreak] a copy is.
    public enum Timeline {
        /// It has writes that the cluster has lost.
        LOST,
        /// It is of the history that the cluster has served since.
        CURRENT,
        /// No break is open, or the copy cannot be placed.
        UNKNOWN
    }
}
