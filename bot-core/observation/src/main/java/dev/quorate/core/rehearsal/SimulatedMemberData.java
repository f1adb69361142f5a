package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.StoredMembership;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One `member` directory: whose it is, and all that this member knows of its cluster. Every entry of its log is
/// committed and applied. Its lists are immutable, so members can share them. Guarded by its cluster.
final class SimulatedMemberData {
    private static final int REVISIONS_ON_FIRST_PAGE = 8;

    final ClusterId cluster;
    final MemberId member;
    private final Instant createdAt;
    Instant writtenAt;

    /// The end of the log.
    long term = 1;

    long index;
    SimulatedRevision newestChange = SimulatedRevision.NONE;
    long revision = 1;
    long compactRevision;
    /// Sorted by id.
    List<Member> members = List.of();

    List<MemberId> removedIds = List.of();
    /// The members that joined as learners and were promoted.
    List<MemberId> promotedIds = List.of();

    List<Alarm> alarms = List.of();
    /// Its patch is 0. Empty until a leader has seen all members run.
    Optional<Version> clusterVersion = Optional.empty();

    SimulatedMemberData(ClusterId cluster, MemberId member, Instant createdAt) {
        this.cluster = cluster;
        this.member = member;
        this.createdAt = createdAt;
        writtenAt = createdAt;
    }

    /// Makes the data of one member of a new cluster, with the ids that etcd would compute. Empty if etcd would
    /// refuse.
    static Optional<SimulatedMemberData> bootstrap(String token, String initialCluster, String name, Instant now) {
        var founders = Genesis.parseFounders(initialCluster);
        return Genesis.of(token, founders)
                .filter(genesis -> genesis.memberIds().containsKey(name))
                .map(genesis -> {
                    var ids = genesis.memberIds();
                    var data =
                            new SimulatedMemberData(genesis.clusterId(), ids.getOrDefault(name, MemberId.NOBODY), now);
                    for (var founder : founders) {
                        var id = ids.getOrDefault(founder.name(), MemberId.NOBODY);
                        data.putMember(Member.of(id, "", founder.peerUrls(), List.of(), false));
                    }
                    data.index = founders.size();
                    return data;
                });
    }

    /// As `cp -a` does: the files keep their times, and the directory is new.
    SimulatedMemberData copy(Instant now) {
        var copy = new SimulatedMemberData(cluster, member, now);
        copy.copyFromLeader(this, now);
        copy.writtenAt = writtenAt;
        return copy;
    }

    /// Takes over all that the leader has, whatever was here.
    void copyFromLeader(SimulatedMemberData leader, Instant now) {
        if (index != leader.index || term != leader.term) {
            writtenAt = now;
        }
        term = leader.term;
        index = leader.index;
        newestChange = leader.newestChange;
        revision = leader.revision;
        compactRevision = leader.compactRevision;
        members = leader.members;
        removedIds = leader.removedIds;
        promotedIds = leader.promotedIds;
        alarms = leader.alarms;
        clusterVersion = leader.clusterVersion;
    }

    /// Takes the leader's entries. A member with another history keeps its own keys below them, if Raft sees no
    /// conflict between the two logs.
    void follow(SimulatedMemberData leader, Instant now) {
        var own = newestChange;
        copyFromLeader(leader, now);
        if (!leader.newestChange.includes(own) && leader.newestChange.seemsToInclude(own)) {
            newestChange = own.continuedWith(leader.newestChange);
            revision = newestChange.revision;
            compactRevision = Math.min(compactRevision, revision);
        }
    }

    void appendChange(int number, Instant now) {
        newestChange = newestChange.followedBy(++revision, new LogEntry(term, ++index, number));
        writtenAt = now;
    }

    /// Raft's rule for a vote.
    boolean isUpToDateFor(SimulatedMemberData voter) {
        return term != voter.term ? term > voter.term : index >= voter.index;
    }

    Optional<Member> findMember(MemberId id) {
        return members.stream().filter(one -> one.id().equals(id)).findFirst();
    }

    Optional<Member> findMember(Url peerUrl) {
        return members.stream().filter(one -> one.hasPeerUrl(peerUrl)).findFirst();
    }

    boolean isVoter(MemberId id) {
        return findMember(id).filter(Member::voter).isPresent();
    }

    /// Adds the member, or replaces the one with its id.
    void putMember(Member changed) {
        members = Stream.concat(members.stream().filter(one -> !one.id().equals(changed.id())), Stream.of(changed))
                .sorted()
                .toList();
    }

    /// Committing the log for a lone start also gives a learner its vote.
    void commitForLoneStart() {
        findMember(member).filter(Member::learner).ifPresent(own -> {
            putMember(own.withId(member).withLearner(false));
            index++;
        });
    }

    void removeMember(MemberId id) {
        members = members.stream().filter(one -> !one.id().equals(id)).toList();
        removedIds = appendDistinct(removedIds, id);
    }

    static <T> List<T> appendDistinct(List<T> list, T element) {
        return Stream.concat(list.stream(), Stream.of(element)).distinct().toList();
    }

    Shared hasWalEntry(LogEntry entry) {
        return newestChange
                .history()
                .takeWhile(change -> change.entry.index() >= entry.index())
                .filter(change -> change.entry.index() == entry.index())
                .findFirst()
                .map(change -> change.entry.equals(entry) ? Shared.YES : Shared.NO)
                .orElse(Shared.UNKNOWN);
    }

    LogEnd logEnd() {
        return new LogEnd(term, index, index, term, false);
    }

    DataTimes times() {
        return new DataTimes(writtenAt, Optional.of(createdAt));
    }

    /// Returns what reading the database file would show. The log of restored data does not have the last write.
    DatabaseEnd readDatabase() {
        // The data may have been written by any patch release of its minor version.
        var losesPromotions = clusterVersion
                .filter(line -> line.sameMinor(new Version(3, 5, 0)))
                .isPresent();
        var last = Optional.of(newestChange).filter(change -> change.revision > 1);
        var file = DatabaseEnd.of(revision, index)
                .withNewest(last.map(SimulatedRevision::toStoredChange))
                .withMembersAndLearners(members.stream()
                        .map(one -> new StoredMembers.One(
                                one.id(),
                                one.learner() || (losesPromotions && promotedIds.contains(one.id())),
                                one.peerUrls().getFirst().toString()))
                        .toList())
                .withOldest(readOldestChanges())
                .withCompacted(compactRevision > 0)
                .withAlarms(alarms)
                .withClusterVersion(clusterVersion)
                .withLastWrite(last.map(change -> change.entry).filter(entry -> entry.index() > 0));
        return StoredMembership.correctRoles(
                new StoredMembership.ConfState(memberIds(Member::voter), memberIds(Member::learner)), file);
    }

    /// Shows the changes as v2 writes, of which the first ones have created the directories at the top level.
    V2Store readV2Store(boolean isOnlyStore) {
        var topLevel = newestChange
                .atRevision(REVISIONS_ON_FIRST_PAGE)
                .history()
                .filter(change -> change.revision > 1)
                .collect(Collectors.toMap(change -> change.revision, change -> (long) change.changeNumber()));
        return new V2Store(
                topLevel.isEmpty() ? DataPresence.NONE : DataPresence.V2_KEYS,
                revision,
                Optional.of(topLevel),
                isOnlyStore);
    }

    V2Writes readV2Writes() {
        var entries = Stream.of(newestChange.atRevision(2), newestChange)
                .filter(change -> change.revision > 1)
                .map(change -> change.entry)
                .toList();
        return new V2Writes(entries.isEmpty() ? DataPresence.NONE : DataPresence.V2_KEYS, entries, Shared.UNKNOWN);
    }

    /// Returns what the database holds if all changes are v2 writes.
    SimulatedMemberData withoutKeys() {
        var copy = copy(createdAt);
        copy.newestChange = SimulatedRevision.NONE;
        copy.revision = 1;
        return copy;
    }

    private List<StoredChange> readOldestChanges() {
        var last = newestChange.atRevision(REVISIONS_ON_FIRST_PAGE);
        var changes = last.history().filter(change -> change.revision > 1).map(SimulatedRevision::toStoredChange);
        return changes.toList().reversed();
    }

    private Set<MemberId> memberIds(Predicate<Member> role) {
        return members.stream().filter(role).map(Member::id).collect(Collectors.toSet());
    }
}
