package dev.quorate.core.cluster.data;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// How far the database of a stopped member goes, read from its file. etcd flushes its database about ten times a
/// second, so the log may be ahead of it, never behind.
///
/// - `revision`: of its newest change; 1 if nothing was ever written
/// - `index`: of the last raft entry applied to it
/// - `newest`: the newest change that it still has; a different history has a different change at that revision
/// - `shared`: whether the cluster has that change, too
/// - `learners`: those of `members` that have no vote
/// - `alarms`: those stored in it. They apply again at every start, also in a new cluster
/// - `growing`: its member runs, and committed more between two readings
/// - `lastWrite`: the last entry of its member's log that writes keys and is known to be committed
/// - `bytes`: the size that counts against the quota; 0 if unknown
/// - `clusterVersion`: the version that the members had agreed on when it was written
/// - `reproducible`: a new member would get exactly this data. Either the log begins at a snapshot, so that etcd sends
///   the database, or the log still has every entry that was applied. False if that is not known
/// - `members`: the list that etcd would start with, as [StoredMembership] reads it; empty if that is damaged
/// - `oldest`: the first changes that it still has, in their order
/// - `compacted`: whether a compaction may have taken earlier ones
/// - `owner`: the ids in its member's log; empty unless that was read to its end
/// - `lacksLogin`: whether it is known to have authentication off
@Copyable
public record DatabaseEnd(
        long revision,
        long index,
        Optional<StoredChange> newest,
        Shared shared,
        Set<MemberId> learners,
        List<Alarm> alarms,
        boolean growing,
        Optional<LogEntry> lastWrite,
        long bytes,
        Optional<Version> clusterVersion,
        boolean reproducible,
        List<StoredMembers.One> members,
        List<StoredChange> oldest,
        boolean compacted,
        Optional<WalIdentity> owner,
        boolean lacksLogin)
        implements DatabaseEndBuilder.With {

    public DatabaseEnd {
        learners = Set.copyOf(learners);
        alarms = alarms.stream().sorted().toList();
        members = List.copyOf(members);
        oldest = List.copyOf(oldest);
    }

    public static DatabaseEnd of(long revision, long index) {
        return new DatabaseEnd(
                revision,
                index,
                Optional.empty(),
                Shared.UNKNOWN,
                Set.of(),
                List.of(),
                false,
                Optional.empty(),
                0,
                Optional.empty(),
                false,
                List.of(),
                List.of(),
                false,
                Optional.empty(),
                false);
    }

    /// Sets the member list, and the learners in it.
    public DatabaseEnd withMembersAndLearners(List<StoredMembers.One> found) {
        return withMembers(found)
                .withLearners(found.stream()
                        .filter(StoredMembers.One::learner)
                        .map(StoredMembers.One::id)
                        .collect(Collectors.toSet()));
    }

    public DatabaseEnd ownedBy(WalIdentity found) {
        return withOwner(Optional.of(found));
    }

    /// Whether it is certainly not of a history in which these keys were created at these revisions. After a
    /// compaction, only one of the `others` can show that.
    public boolean contradicts(Map<String, Long> creations, List<DatabaseEnd> others) {
        var own = new OldestChanges(oldest, compacted);
        return own.contradicts(creations)
                || others.stream()
                        .anyMatch(
                                other -> own.contradicts(creations, new OldestChanges(other.oldest, other.compacted)));
    }
}
