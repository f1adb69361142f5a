package dev.quorate.core.assessment.health;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The overall result of an observation. Nothing is planned or run unless it is Clear.
public sealed interface ClusterHealth {
    /// A linearizable read shows one cluster id, one member list and one leader. `agreeing` holds the voters proven to
    /// have the same data, if they are a majority of all voters. It is empty if hashes were not compared.
    @Copyable
    record Clear(
            ClusterId id,
            List<Member> members,
            MemberId leader,
            long term,
            long revision,
            List<Alarm> alarms,
            SortedMap<MemberId, Health> health,
            Set<MemberId> agreeing)
            implements ClusterHealth, ClusterHealthClearBuilder.With {

        public Clear {
            agreeing = Set.copyOf(agreeing);
            members = List.copyOf(members);
            alarms = List.copyOf(alarms);
            health = new TreeMap<>(health);
        }

        public Optional<Member> member(MemberId memberId) {
            return members.stream()
                    .filter(member -> member.id().equals(memberId))
                    .findFirst();
        }

        public Optional<Member> withPeerUrl(Url peerUrl) {
            return members.stream().filter(member -> member.hasPeerUrl(peerUrl)).findFirst();
        }

        /// Whether a member with this status knows the cluster's leader and term.
        public boolean isFollowedBy(EndpointView.Status status) {
            return status.leader().equals(leader) && status.term() == term;
        }

        /// Returns the first healthy voter other than this one.
        public Optional<Member> nextLeader(MemberId after) {
            return healthyVoters().stream()
                    .filter(other -> !other.id().equals(after))
                    .findFirst();
        }

        /// Returns a copy without this member.
        public Clear without(MemberId gone) {
            var rest = new TreeMap<>(health);
            rest.remove(gone);
            var others =
                    members.stream().filter(member -> !member.id().equals(gone)).toList();
            return withMembers(others).withHealth(rest);
        }

        /// Returns a copy without CORRUPT alarms.
        public Clear disarmed() {
            return disarmed(Alarm.Kind.CORRUPT);
        }

        /// Returns a copy without the alarms of this kind.
        public Clear disarmed(Alarm.Kind kind) {
            var others = alarms.stream().filter(alarm -> alarm.kind() != kind).toList();
            return withAlarms(others);
        }

        /// Whether the alarm NOSPACE is raised.
        public boolean isFull() {
            return alarms.stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE);
        }

        public boolean isCorrupt() {
            return alarms.stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT);
        }

        /// Checks whether a majority holds the same data and this member is not part of it.
        public boolean isOutsideMajority(MemberId member) {
            return !agreeing.isEmpty() && !agreeing.contains(member);
        }

        public List<Member> voters() {
            return members.stream().filter(Member::voter).toList();
        }

        public List<Member> learners() {
            return members.stream().filter(Member::learner).toList();
        }

        public boolean healthy(Member member) {
            return health.get(member.id()) instanceof Healthy;
        }

        public List<Member> healthyVoters() {
            return voters().stream().filter(this::healthy).toList();
        }

        public List<Member> downVoters() {
            return voters().stream().filter(voter -> !healthy(voter)).toList();
        }

        /// Whether no healthy voter may be restarted until one that is down is back or removed. A cluster of one or two
        /// can never spare a member, so there the card of a restart announces the outage.
        public boolean blocksRestarts() {
            return quorum().failureTolerance() < 1
                    && voters().size() > 2
                    && !downVoters().isEmpty();
        }

        /// Returns the etcd version of each healthy member.
        public List<Version> versions() {
            return health.values().stream()
                    .filter(Healthy.class::isInstance)
                    .map(one -> ((Healthy) one).version())
                    .toList();
        }

        /// Checks whether all healthy members are of this generation.
        public boolean isAll(Generation generation) {
            return !versions().isEmpty() && versions().stream().allMatch(version -> version.generation() == generation);
        }

        /// Whether every healthy member has this capability.
        public boolean has(Capability capability) {
            return versions().stream().allMatch(version -> version.has(capability));
        }

        public Quorum quorum() {
            return new Quorum(voters().size(), healthyVoters().size());
        }

        /// Returns the endpoint of a healthy voter, and the leader's if that is among them.
        public Optional<Url> findHealthyVoter(ClusterState seen) {
            return healthyVoters().stream()
                    .sorted(Comparator.comparing(voter -> !voter.id().equals(leader())))
                    .flatMap(voter -> seen.answeringAs(voter.id()).stream())
                    .map(EndpointView::endpoint)
                    .findFirst();
        }

        /// Whether what the quorum serves has data.
        public DataPresence presence(ClusterState seen) {
            return seen.servingEndpoints().stream()
                    .map(view -> DataPresence.of(revision(), view.status().v2()))
                    .reduce(DataPresence::or)
                    .orElse(DataPresence.ofDatabase(revision()));
        }
    }

    /// No current list of members: quorum is lost as far as we can see. `quorum` counts by the last list
    /// that any endpoint's members imply; `findings` say who answers what.
    record NoQuorum(List<String> findings) implements ClusterHealth {}

    /// The endpoints contradict each other, or access was denied. `reasons` are whole sentences.
    record Blind(List<String> reasons) implements ClusterHealth {}

    /// The health of a member. There is no unknown state: a member that is not proven healthy is down.
    sealed interface Health {}

    record Healthy(Evidence evidence, Version version, long appliedIndex) implements Health {}

    record Down(String why) implements Health {}

    static ClusterHealth of(ClusterState state) {
        var answered = state.answered();
        var current = state.servingEndpoints();
        var denied = state.endpoints().stream()
                .filter(view -> view.isSilent(EndpointView.Silence.DENIED))
                .toList();
        if (!denied.isEmpty()) {
            return new Blind(denied.stream()
                    .map(view -> view.endpoint() + " refuses my requests: " + ((EndpointView.Silent) view).why() + ".")
                    .toList());
        }
        if (answered.isEmpty()) {
            return new NoQuorum(describeEndpoints(state));
        }
        var conflicts = findConflicts(state, answered, current);
        if (!conflicts.isEmpty()) {
            return new Blind(conflicts);
        }
        return current.isEmpty() ? new NoQuorum(describeEndpoints(state)) : assessQuorum(state, current);
    }

    private static ClusterHealth assessQuorum(ClusterState state, List<EndpointView.Answered> current) {
        var newest = current.stream()
                .max(Comparator.comparingLong(view -> view.status().term()))
                .orElseThrow();
        var reading = (EndpointView.Current) newest.reading();
        var term = newest.status().term();
        var leader = newest.status().leader();
        var health = new TreeMap<MemberId, Health>();
        var members = new AdvertisedClientUrls(state).locate(reading.members());
        members.forEach(member -> health.put(member.id(), assessMember(state, member, leader, term)));
        var revision = current.stream()
                .mapToLong(view -> ((EndpointView.Current) view.reading()).revision())
                .max()
                .orElse(0);
        var clear = new Clear(
                newest.status().clusterId(), members, leader, term, revision, reading.alarms(), health, Set.of());
        if (state.hashes().isEmpty()) {
            return clear;
        }
        var agreeing = DataComparison.agreeing(state, clear);
        return new Clear(clear.id(), members, leader, term, revision, clear.alarms(), health, agreeing);
    }

    private static Health assessMember(ClusterState state, Member member, MemberId leader, long term) {
        var view = state.answeringAs(member.id());
        if (view.isEmpty()) {
            return new Down(explainSilence(state, member));
        }
        var status = view.get().status();
        if (status.learner() != member.learner()) {
            return new Down("it disagrees with the cluster about whether it is a learner");
        }
        if (!status.leader().equals(leader) || status.term() != term) {
            return new Down("it reports a different leader or Raft term than the other members");
        }
        if (member.voter() && view.get().reading() instanceof EndpointView.NotCurrent(var why, _)) {
            return new Down(why);
        }
        return new Healthy(view.get().evidence(), status.version(), status.appliedIndex());
    }

    private static String explainSilence(ClusterState state, Member member) {
        if (!member.started()) {
            return "it has never started";
        }
        for (var view : state.endpoints()) {
            if (view instanceof EndpointView.Silent silent && state.isEndpointOf(member, view)) {
                return silent.why();
            }
        }
        return state.asked(member)
                ? "none of the configured endpoints answers as this member"
                : "no configured endpoint is at its address, so I did not ask it";
    }

    /// Returns contradictions between endpoints. Two linearizable reads in one observation may differ while a change
    /// is being applied, so the caller confirms a conflict with a second observation. Different cluster ids need no
    /// confirmation.
    private static List<String> findConflicts(
            ClusterState state, List<EndpointView.Answered> answered, List<EndpointView.Answered> current) {
        var reasons = new ArrayList<String>();
        if (answered.stream().map(view -> view.status().clusterId()).distinct().count() > 1) {
            answered.forEach(view -> reasons.add(
                    view.endpoint() + " belongs to cluster " + view.status().clusterId() + "."));
        }
        if (current.stream().skip(1).anyMatch(view -> !haveSameMembers(view, current.getFirst()))) {
            current.forEach(view -> reasons.add(view.endpoint() + " lists " + describeMembers(view) + "."));
        }
        if (reasons.isEmpty()) {
            current.stream()
                    .filter(view ->
                            current.stream().anyMatch(other -> SplitBrain.areDuplicateMembers(view, other, state)))
                    .forEach(view -> reasons.add(view.endpoint() + " is one of several servers with the member id "
                            + view.status().memberId() + "."));
        }
        return reasons;
    }

    private static boolean haveSameMembers(EndpointView.Answered one, EndpointView.Answered other) {
        return one.currentMembers().equals(other.currentMembers())
                || describeMembers(one).equals(describeMembers(other));
    }

    private static String describeMembers(EndpointView.Answered view) {
        return view.currentMembers().stream()
                .map(member -> member.id() + (member.learner() ? " (learner)" : "") + " at " + member.peerUrls())
                .collect(Collectors.joining(", "));
    }

    private static List<String> describeEndpoints(ClusterState state) {
        return state.endpoints().stream()
                .map(view -> switch (view) {
                    case EndpointView.Answered(var url, _, _, var reading) ->
                        url + " answers, but "
                                + (reading instanceof EndpointView.NotCurrent(var why, _) ? why : "reads");
                    case EndpointView.Silent silent -> silent.endpoint() + ": " + silent.why();
                })
                .toList();
    }

    /// Whether the cluster has a quorum, and lists no member at this address.
    default boolean isKnownNonMember(Address host) {
        return this instanceof Clear clear && clear.members().stream().noneMatch(member -> member.isAt(host));
    }
}
