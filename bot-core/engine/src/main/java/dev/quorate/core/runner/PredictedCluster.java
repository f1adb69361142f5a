package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The health of a cluster as a plan's steps will leave it, if each has its declared effects and nothing else happens.
///
/// The members are those of the card's forecast. This adds what the guards need besides: the stops that name no
/// member, the leader, the alarms and the versions.
final class PredictedCluster {
    /// Stands in where a plan names no version, so that no guard objects because of one. Whether the plan needs to know
    /// the version is its runbook's decision.
    private static final Version UNRESTRICTED = new Version(3, 7, 0);

    private final Plan plan;
    private final ClusterState seen;
    private final ClusterHealth observed;
    private final Set<Address> stoppedHosts = new HashSet<>();
    private final Set<Url> startedPeers = new HashSet<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private final Map<Url, MemberId> newIds = new HashMap<>();
    private MemberId leader = MemberId.NOBODY;
    private ClusterId id;
    private ClusterHealth health;

    PredictedCluster(Plan plan, ClusterState seen) {
        this.plan = plan;
        this.seen = seen;
        observed = ClusterHealth.of(seen);
        health = observed;
        id = plan.clusterId();
        if (observed instanceof ClusterHealth.Clear clear) {
            id = clear.id();
            leader = clear.leader();
            alarms.addAll(clear.alarms());
        }
    }

    ClusterHealth health() {
        return health;
    }

    void applyStep(int number) {
        var effects = plan.step(number).effects();
        if (effects.stops() || effects.etcd() instanceof Effects.Lifecycle.LeftToKubelet) {
            stoppedHosts.add(effects.host().orElseThrow());
        } else if (effects.runsUnit()) {
            stoppedHosts.remove(effects.host().orElseThrow());
        }
        effects.starts().ifPresent(start -> startedPeers.add(start.peerUrl()));
        if (effects.quorum() instanceof Change.MoveLeader(var from, var to) && leader.equals(from)) {
            leader = to;
        }
        if (effects.quorum() instanceof Change.StandAlone || effects.explains().contains(new Effects.Fact.Identity())) {
            id = plan.clusterId();
            alarms.clear();
        }
        var hasDisarmed = alarms.removeIf(alarm -> effects.explains().contains(new Effects.Fact.Alarms(alarm.kind())));
        var leavesEtcdAlone =
                effects.quorum() instanceof Change.None && effects.etcd() instanceof Effects.Lifecycle.Untouched;
        if (hasDisarmed || !leavesEtcdAlone) {
            health = predictHealth(plan.membersAfter(number).seats());
        }
    }

    private ClusterHealth predictHealth(List<Arithmetic.Seat> seats) {
        var members = new ArrayList<Member>();
        var states = new TreeMap<MemberId, ClusterHealth.Health>();
        for (var seat : seats) {
            var member = toMember(seat);
            var isUp = seat.healthy() && stoppedHosts.stream().noneMatch(member::isAt);
            members.add(member);
            states.put(member.id(), isUp ? asHealthy(member) : new ClusterHealth.Down("it is stopped"));
        }
        var agreeing = observed instanceof ClusterHealth.Clear clear ? clear.agreeing() : Set.<MemberId>of();
        var next = new ClusterHealth.Clear(id, members, leader, 0, 0, alarms, states, agreeing);
        if (!next.quorum().holds()) {
            return health instanceof ClusterHealth.Clear ? new ClusterHealth.NoQuorum(List.of()) : health;
        }
        if (next.healthyVoters().stream().noneMatch(voter -> voter.id().equals(leader))) {
            leader = next.healthyVoters().getFirst().id();
        }
        return next.withLeader(leader);
    }

    /// A member has a name from its first start on. One that etcd has yet to give an id gets a number.
    private Member toMember(Arithmetic.Seat seat) {
        var listed = observed instanceof ClusterHealth.Clear clear ? clear.member(seat.id()) : Optional.<Member>empty();
        var isNew = plan.start().seats().stream()
                .noneMatch(
                        first -> first.id().equals(seat.id()) && first.peerUrl().equals(seat.peerUrl()));
        var hasStarted = startedPeers.contains(seat.peerUrl())
                || listed.map(Member::started).orElse(!isNew);
        return Member.of(
                seat.id().isNobody()
                        ? newIds.computeIfAbsent(seat.peerUrl(), _ -> new MemberId(newIds.size() + 1L))
                        : seat.id(),
                hasStarted ? seat.where() : "",
                listed.map(Member::peerUrls).orElse(List.of(seat.peerUrl())),
                listed.map(Member::clientUrls).orElse(List.of()),
                !seat.voter());
    }

    /// A member that did not answer gets the version that its unit would start, or else that of the plan.
    private ClusterHealth.Health asHealthy(Member member) {
        if (observed instanceof ClusterHealth.Clear clear
                && clear.health().get(member.id()) instanceof ClusterHealth.Healthy known) {
            return known;
        }
        var installed = seen.facts(member.address())
                .filter(facts -> facts.owner() instanceof HostView.Unit)
                .flatMap(HostView.Facts::etcdVersion);
        var evidence = new Evidence(plan.observedAt(), "the plan", Duration.ZERO);
        return new ClusterHealth.Healthy(
                evidence, installed.or(() -> Version.parse(plan.versions())).orElse(UNRESTRICTED), 0);
    }
}
