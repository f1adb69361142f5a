package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.LogEnd;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.Url;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// What the members agree on: the list, the leader, the revision. Applies a change when a majority is there
/// and keeps it pending when it is not, as etcd does with a request that a frozen follower has not
/// acknowledged. Guarded by its cluster.
final class SimulatedRaft {
    ClusterId id = new ClusterId(0x181c969f82c4656L);
    final TreeMap<MemberId, Member> members = new TreeMap<>();
    final Set<MemberId> removed = new TreeSet<>();
    /// The members that joined as learners and were promoted.
    final Set<MemberId> promoted = new TreeSet<>();
    final List<Alarm> alarms = new ArrayList<>();
    /// How far the log's index is ahead of the revision.
    private static final long AHEAD = 10;

    private final List<Change> pending = new ArrayList<>();
    private final Map<MemberId, SimulatedCopy> copies = new TreeMap<>();
    private final SimulatedHistories histories = new SimulatedHistories();

    /// The member lists of the cluster ids that are not in use, the first id first.
    private final LinkedHashMap<ClusterId, List<Member>> formers = new LinkedHashMap<>();

    MemberId leader = MemberId.NOBODY;
    long term = 2;
    long revision = 41;
    int added;

    /// The fewest healthy voters beyond a majority that there ever were; negative when quorum was lost.
    private int leastTolerance = Integer.MAX_VALUE;

    Quorum quorum(Predicate<Member> answers) {
        var voters = members.values().stream().filter(Member::voter).toList();
        return new Quorum(voters.size(), (int) voters.stream().filter(answers).count());
    }

    /// Elects a leader if there is a majority and no leader, and applies pending changes.
    void settle(Predicate<Member> answers) {
        var quorum = quorum(answers);
        leastTolerance = Math.min(leastTolerance, quorum.failureTolerance());
        if (!quorum.holds()) {
            leader = MemberId.NOBODY;
            return;
        }
        var leads =
                Optional.ofNullable(members.get(leader)).filter(Member::voter).filter(answers);
        if (leads.isEmpty()) {
            leader = members.values().stream()
                    .filter(Member::voter)
                    .filter(answers)
                    .findFirst()
                    .orElseThrow()
                    .id();
            term++;
        }
        var due = List.copyOf(pending);
        pending.clear();
        due.forEach(this::apply);
        members.values().stream().filter(answers).forEach(this::replicate);
    }

    /// Returns the member's own data: what was agreed on while it answered.
    SimulatedCopy copy(MemberId member) {
        return copies.getOrDefault(member, SimulatedCopy.NOTHING);
    }

    boolean has(int history, long at) {
        return histories.has(history, at, revision);
    }

    /// Whether a member with this data can follow the others: they have all that it has.
    boolean canFollow(MemberId member) {
        var copy = copy(member);
        return copy.equals(SimulatedCopy.NOTHING) || has(copy.history(), copy.revision());
    }

    /// Resets these members to an earlier revision, with no leader.
    void goBack(List<MemberId> those, long to) {
        histories.fork(histories.current(), to);
        revision = to;
        leader = MemberId.NOBODY;
        pending.clear();
        those.forEach(this::replicate);
    }

    long index() {
        return revision + AHEAD;
    }

    private void replicate(Member member) {
        replicate(member.id());
    }

    private void replicate(MemberId member) {
        copies.put(
                member,
                new SimulatedCopy(histories.current(), revision, new LogEnd(term, index(), index(), term, false)));
    }

    void propose(Change change, Predicate<Member> answers) {
        pending.add(change);
        settle(answers);
    }

    boolean isPending() {
        return !pending.isEmpty();
    }

    private void apply(Change change) {
        switch (change) {
            case Change.RemoveMember(var member) -> {
                members.remove(member);
                removed.add(member);
            }
            case Change.AddLearner(var url) -> add(url, true);
            case Change.AddVoter(var url) -> add(url, false);
            case Change.Promote(var url) ->
                withPeerUrl(url).ifPresent(member -> {
                    promoted.add(member.id());
                    members.put(
                            member.id(),
                            new Member(member.id(), member.name(), member.peerUrls(), member.clientUrls(), false));
                });
            case Change.MoveLeader(_, var to) -> {
                leader = to;
                term++;
            }
            case Change.None _, Change.Stop _, Change.Start _, Change.StandAlone _ -> {}
        }
        revision++;
    }

    void add(Url peerUrl, boolean learner) {
        var id = MemberId.parse(Fingerprint.sha256(peerUrl + " " + added++).substring(0, 16))
                .orElseThrow();
        members.put(id, new Member(id, "", List.of(peerUrl), List.of(), learner));
    }

    void rename(MemberId member, Url peerUrl) {
        members.computeIfPresent(
                member, (id, was) -> new Member(id, was.name(), List.of(peerUrl), was.clientUrls(), was.learner()));
    }

    /// The member drops all others from its list. Changes that it never received are lost.
    void standAlone(MemberId member) {
        members.keySet().removeIf(id -> !id.equals(member));
        pending.clear();
        revision = copy(member).revision();
        histories.fork(copy(member).history(), revision);
        leader = MemberId.NOBODY;
    }

    /// Creates a new cluster of these founders, none of which has started yet.
    void refound(ClusterId cluster, List<Member> founders, long at, List<Alarm> stored) {
        become(cluster, founders);
        alarms.clear();
        alarms.addAll(stored);
        histories.fork(histories.current(), Math.min(at, revision));
        revision = at;
    }

    /// Returns to the id and the members that it had before the first restore.
    void returnToFirstId() {
        Optional.ofNullable(formers.firstEntry()).ifPresent(first -> returnTo(first.getKey()));
    }

    void returnTo(ClusterId former) {
        if (!former.equals(id)) {
            become(former, formers.getOrDefault(former, List.of()));
        }
    }

    private void become(ClusterId cluster, List<Member> list) {
        formers.put(id, List.copyOf(members.values()));
        id = cluster;
        members.clear();
        list.forEach(member -> members.put(member.id(), member));
        pending.clear();
        leader = MemberId.NOBODY;
    }

    /// The cluster that this member's log belongs to.
    ClusterId clusterOf(MemberId member) {
        return formers.entrySet().stream()
                .filter(former ->
                        former.getValue().stream().anyMatch(one -> one.id().equals(member)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(id);
    }

    /// The member has come up and published itself.
    void publish(Member member, String name, Url clientUrl) {
        members.put(
                member.id(), new Member(member.id(), name, member.peerUrls(), List.of(clientUrl), member.learner()));
    }

    Optional<Member> withPeerUrl(Url url) {
        return members.values().stream()
                .filter(member -> member.hasPeerUrl(url))
                .findFirst();
    }

    int leastTolerance() {
        return leastTolerance;
    }
}
