package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Sha256;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Elections and replication among the running members. Each member goes by its own data alone, so one that has lost
/// data votes for a leader that lacks it, and two clusters can run side by side. Guarded by its cluster.
final class SimulatedRaft {
    private static final Comparator<SimulatedMember> BY_ID = Comparator.comparing(one -> one.data.member);

    /// Whether etcd is at its worst: of all members that can win an election, the one with the least data does, and a
    /// leader overwrites a member that has other data (etcd-io/etcd#12227). Otherwise that member exits.
    boolean isAtWorst;

    private final List<SimulatedHost> hosts;
    private final Clock clock;
    private int membersAdded;
    private int changeCount;

    SimulatedRaft(List<SimulatedHost> hosts, Clock clock) {
        this.hosts = hosts;
        this.clock = clock;
    }

    /// The processes that run, are not frozen, and have a network.
    private List<SimulatedMember> connectedMembers() {
        return hosts.stream()
                .filter(SimulatedHost::isAnswering)
                .flatMap(host -> host.process.stream())
                .toList();
    }

    /// The processes of this member's list that it can reach, itself included.
    List<SimulatedMember> peersOf(SimulatedMemberData data) {
        return connectedMembers().stream()
                .filter(peer -> peer.data.cluster.equals(data.cluster)
                        && data.findMember(peer.data.member)
                                .filter(listed -> canDial(data, listed, peer.host))
                                .isPresent())
                .toList();
    }

    private static boolean canDial(SimulatedMemberData caller, Member listed, SimulatedHost host) {
        return listed.id().equals(caller.member) || listed.peerUrls().stream().anyMatch(host::speaksSchemeOf);
    }

    Quorum quorum(SimulatedMemberData data) {
        return quorum(data, peersOf(data));
    }

    private static Quorum quorum(SimulatedMemberData data, List<SimulatedMember> present) {
        var voters = data.members.stream().filter(Member::voter).toList();
        return new Quorum(voters.size(), (int) voters.stream()
                .filter(voter -> present.stream().anyMatch(peer -> peer.data.member.equals(voter.id())))
                .count());
    }

    List<SimulatedMember> leaders() {
        return connectedMembers().stream().filter(SimulatedMember::isLeader).toList();
    }

    /// Elects a leader wherever there is a majority without one, and lets each leader replicate. A change that was
    /// proposed without a leader is applied once there is one, as etcd does when a frozen follower wakes up.
    void electAndReplicate() {
        var running = connectedMembers();
        running.stream()
                .filter(one -> running.stream().anyMatch(other -> other.knowsAsRemoved(one)))
                .toList()
                .forEach(one -> one.host.exitWithError(
                        "server error: the member has been permanently removed from the cluster"));
        var former = leaders().stream().filter(this::keepsLead).toList();
        hosts.forEach(host -> host.process.ifPresent(process -> process.leader = Optional.empty()));
        former.forEach(leader -> replicateAsLeader(leader, leader.data.term));
        connectedMembers().stream()
                .filter(one -> one.leader.isEmpty())
                .sorted(isAtWorst ? Comparator.comparingLong(one -> one.data.revision) : BY_ID)
                .forEach(this::campaign);
        for (var process : connectedMembers()) {
            if (process.leader.isPresent() && !process.pendingChanges.isEmpty()) {
                var change = process.pendingChanges.removeFirst();
                commit(process.leader.get(), data -> apply(change, data));
                return;
            }
        }
    }

    /// A leader steps down when it hears of a later term.
    private boolean keepsLead(SimulatedMember leader) {
        return leader.data.isVoter(leader.data.member)
                && peersOf(leader.data).stream().allMatch(peer -> peer.data.term <= leader.data.term);
    }

    private void campaign(SimulatedMember candidate) {
        var free = leaderlessPeers(candidate);
        var votes = free.stream()
                .filter(voter -> candidate.data.isUpToDateFor(voter.data))
                .toList();
        if (free.contains(candidate)
                && candidate.data.isVoter(candidate.data.member)
                && quorum(candidate.data, votes).holds()) {
            becomeLeader(candidate);
        }
    }

    private List<SimulatedMember> leaderlessPeers(SimulatedMember process) {
        return peersOf(process.data).stream()
                .filter(peer -> peer.leader.isEmpty())
                .toList();
    }

    /// A new leader knows nothing of what the others once had.
    private void becomeLeader(SimulatedMember winner) {
        winner.matchIndexes.clear();
        var term = peersOf(winner.data).stream()
                .mapToLong(peer -> peer.data.term)
                .max()
                .orElseThrow();
        replicateAsLeader(winner, term + 1);
    }

    private void replicateAsLeader(SimulatedMember leader, long term) {
        leaderlessPeers(leader)
                .forEach(peer -> explainCannotFollow(peer, leader).ifPresent(peer.host::exitWithError));
        var followers = leaderlessPeers(leader);
        if (!followers.contains(leader) || !quorum(leader.data, followers).holds()) {
            return;
        }
        if (leader.data.term != term) {
            leader.data.term = term;
            leader.data.writtenAt = clock.now();
        }
        followers.forEach(follower -> follower.publishAttributes(leader.data));
        raiseClusterVersion(leader.data, followers);
        for (var follower : followers) {
            follower.data.follow(leader.data, clock.now());
            follower.leader = Optional.of(leader);
            follower.isReady = true;
            leader.matchIndexes.put(follower.data.member, leader.data.index);
        }
    }

    /// Returns the fatal log line of a member that cannot follow this leader.
    private Optional<String> explainCannotFollow(SimulatedMember peer, SimulatedMember leader) {
        var matched = leader.matchIndexes.getOrDefault(peer.data.member, 0L);
        if (matched > peer.data.index) {
            return Optional.of("panic: tocommit(" + matched + ") is out of range [lastIndex(" + peer.data.index
                    + ")]. Was the raft log corrupted, truncated, or lost?");
        }
        if (!isAtWorst
                && !leader.data.newestChange.includes(peer.data.newestChange)
                && !leader.data.newestChange.seemsToInclude(peer.data.newestChange)) {
            return Optional.of("panic: entry " + peer.data.index + " conflict with committed entry");
        }
        return peer.host.downgradeError(leader.data);
    }

    /// etcd waits until it knows the version of every member, and never lowers the cluster's by itself.
    private static void raiseClusterVersion(SimulatedMemberData data, List<SimulatedMember> followers) {
        if (followers.size() >= data.members.size()) {
            data.clusterVersion = followers.stream()
                    .map(follower -> follower.host.runningVersion)
                    .min(Comparator.naturalOrder())
                    .map(oldest -> new Version(oldest.major(), oldest.minor(), 0));
        }
    }

    /// Changes the leader's data, and with it that of its followers.
    void commit(SimulatedMember leader, Consumer<SimulatedMemberData> change) {
        change.accept(leader.data);
        connectedMembers().stream()
                .filter(follower -> follower.leader.equals(Optional.of(leader)))
                .forEach(follower -> follower.data.follow(leader.data, clock.now()));
        electAndReplicate();
    }

    /// Returns whether the change was committed. If not, it stays pending for as long as this process lives.
    boolean propose(Change change, SimulatedMember via) {
        via.pendingChanges.add(change);
        electAndReplicate();
        return via.pendingChanges.isEmpty();
    }

    private void apply(Change change, SimulatedMemberData data) {
        switch (change) {
            case Change.RemoveMember(var member) -> data.removeMember(member);
            case Change.AddLearner(var url) -> data.putMember(newMember(url, true));
            case Change.AddVoter(var url) -> data.putMember(newMember(url, false));
            case Change.Promote(var url) ->
                data.findMember(url).ifPresent(member -> {
                    data.promotedIds = SimulatedMemberData.appendDistinct(data.promotedIds, member.id());
                    data.putMember(member.withLearner(false));
                });
            case Change.None _, Change.MoveLeader _, Change.Stop _, Change.Start _, Change.StandAlone _ -> {}
        }
        data.appendChange(nextChangeNumber(), clock.now());
    }

    void moveLeader(SimulatedMember from, SimulatedMember to) {
        peersOf(from.data).forEach(peer -> peer.leader = Optional.empty());
        becomeLeader(to);
    }

    int nextChangeNumber() {
        return ++changeCount;
    }

    Member newMember(Url peerUrl, boolean learner) {
        var id = MemberId.parse(Sha256.of(peerUrl + " " + membersAdded++).substring(0, 16))
                .orElseThrow();
        return Member.of(id, "", List.of(peerUrl), List.of(), learner);
    }
}
