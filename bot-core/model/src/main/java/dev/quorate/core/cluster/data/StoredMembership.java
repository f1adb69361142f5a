package dev.quorate.core.cluster.data;

import dev.quorate.core.cluster.data.StoredMembers.One;
import dev.quorate.core.cluster.members.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The member list with which etcd would start from one data directory.
///
/// From 3.6 on, etcd reads the list from its database. Up to 3.5 it reads the newest Raft snapshot and applies the
/// log, and the database's list is a copy that may be stale:
///
/// - 3.5.1 to 3.5.19 save neither a promotion nor a new peer URL there ([VersionEffect#PROMOTION_NOT_SAVED]).
/// - 3.5 may keep removed members ([VersionEffect#REMOVED_MEMBERS_RETURN]).
/// - The restore of 3.4 keeps all members of the old cluster.
///
/// A later patch release inherits those entries, so only the minor version counts.
///
/// - `snapshot`: the newest Raft snapshot; at index 0 if there is none
/// - `firstIndex`: of the first log entry that was read
/// - `changes`: those among the entries that were read, in their order
public record StoredMembership(DatabaseEnd database, RaftSnapshot snapshot, long firstIndex, List<ConfChange> changes) {

    /// The members as of one log index. They are empty if the file could not be read.
    public record RaftSnapshot(long index, List<One> members) {}

    /// Raft's own record of the roles. From 3.5 on, the database has it beside the member list.
    public record ConfState(Set<MemberId> voters, Set<MemberId> learners) {
        boolean has(MemberId id) {
            return voters.contains(id) || learners.contains(id);
        }
    }

    /// A proposed change of members. etcd validates it only when it applies it, so the log has refused ones too.
    public record ConfChange(long index, Kind kind, One member) {
        public enum Kind {
            ADD,
            PROMOTE,
            UPDATE,
            REMOVE
        }
    }

    /// Corrects the list of a database by its own `confState`. One that names strangers is from before a restore.
    public static DatabaseEnd correctRoles(ConfState roles, DatabaseEnd database) {
        var listed = database.members().stream().map(One::id).toList();
        if (roles.voters().isEmpty() || !listed.containsAll(roles.voters())) {
            return database;
        }
        return database.withMembersAndLearners(database.members().stream()
                .filter(one -> roles.has(one.id()) || startsFromDatabase(database))
                .map(one -> roles.voters().contains(one.id()) ? asVoter(one) : one)
                .toList());
    }

    /// Returns the members once the log is applied up to its commit index.
    public List<One> membersAtCommit(long commit) {
        var applied = Math.max(commit, database.index());
        var replayed = isReplayable(applied) && !hasGap() ? replayFromSnapshot(applied) : List.<One>of();
        if (!replayed.isEmpty() || database.members().isEmpty()) {
            return replayed;
        }
        return applyChanges(
                database.members(),
                change -> change.index() <= applied
                        && (change.index() > database.index()
                                || (change.kind() == ConfChange.Kind.UPDATE && !startsFromDatabase(database))));
    }

    /// Whether the snapshot and the database name different peer URLs, and the entries that decide it were not read.
    public boolean needsEarlierEntries(long commit) {
        var applied = Math.max(commit, database.index());
        return isReplayable(applied)
                && hasGap()
                && snapshot.index() > 0
                && !peerUrls(replayFromSnapshot(applied)).equals(peerUrls(membersAtCommit(commit)));
    }

    /// etcd ignores a snapshot whose index is not committed.
    private boolean isReplayable(long applied) {
        return !startsFromDatabase(database)
                && snapshot.index() <= applied
                && (snapshot.index() == 0 || !snapshot.members().isEmpty());
    }

    private boolean hasGap() {
        return firstIndex > snapshot.index() + 1;
    }

    private static boolean startsFromDatabase(DatabaseEnd database) {
        return database.clusterVersion()
                .filter(version -> version.isAtLeast(3, 6, 0))
                .isPresent();
    }

    private List<One> replayFromSnapshot(long applied) {
        return applyChanges(
                snapshot.members(), change -> change.index() > snapshot.index() && change.index() <= applied);
    }

    private List<One> applyChanges(List<One> base, Predicate<ConfChange> isDue) {
        var members = new TreeMap<MemberId, One>();
        base.forEach(one -> members.put(one.id(), one));
        changes.stream().filter(isDue).forEach(change -> applyChange(change, members));
        return List.copyOf(members.values());
    }

    private void applyChange(ConfChange change, Map<MemberId, One> members) {
        var one = change.member();
        var isUrlTaken =
                members.values().stream().anyMatch(other -> other.peerUrl().equals(one.peerUrl()));
        switch (change.kind()) {
            case ADD -> {
                if (!isUrlTaken && !isRefusedLearner(one, members)) {
                    members.putIfAbsent(one.id(), one);
                }
            }
            case PROMOTE -> members.computeIfPresent(one.id(), (_, old) -> asVoter(old));
            case UPDATE ->
                members.computeIfPresent(
                        one.id(), (id, old) -> isUrlTaken ? old : new One(id, old.learner(), one.peerUrl()));
            case REMOVE -> members.remove(one.id());
        }
    }

    /// By default etcd allows one learner. If it has accepted a second, the database has it.
    private boolean isRefusedLearner(One added, Map<MemberId, One> members) {
        return added.learner()
                && members.values().stream().anyMatch(One::learner)
                && database.members().stream().noneMatch(one -> one.id().equals(added.id()));
    }

    private static One asVoter(One learner) {
        return new One(learner.id(), false, learner.peerUrl());
    }

    private static Set<String> peerUrls(List<One> members) {
        return members.stream().map(One::peerUrl).collect(Collectors.toSet());
    }
}
