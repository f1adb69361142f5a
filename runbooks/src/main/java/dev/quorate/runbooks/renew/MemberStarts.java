package dev.quorate.runbooks.renew;

import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.Guard;
import dev.quorate.core.cluster.StartRequest;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.cluster.VersionStep;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.care.MemberRestart;
import dev.quorate.runbooks.steps.HostGuards;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.Refusals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The starts of a renewal: of a member that does not pick its files up, and of stopped members while there is no
/// quorum. Like any start, each has to pass the start gate.
record MemberStarts(Renewal renewal, Refusals refusals) {
    private static final int START_SECONDS = 120;

    /// The leader comes last.
    List<Step> steps() {
        return renewal.hosts().stream()
                .filter(this::includes)
                .sorted(Comparator.comparing(this::leads))
                .flatMap(host -> steps(host).stream())
                .toList();
    }

    boolean includes(MemberHost host) {
        return host.needsRestart() ? whyNoRestart(host).isEmpty() : isStarted(host);
    }

    /// Says in whole sentences why a member that needs a restart does not get it.
    Optional<String> whyNoRestart(MemberHost host) {
        return unfit(host).or(() -> host.isHealthy() ? againstOrderlyRestart(host) : againstStop(host));
    }

    private Optional<String> unfit(MemberHost host) {
        var guards = new HostGuards(refusals, seen(), host.place());
        return guards.unit().or(guards::directory).map(Refusal::why);
    }

    private Optional<String> againstOrderlyRestart(MemberHost host) {
        if (!(seen().health() instanceof ClusterHealth.Clear health)
                || renewal.isBotShutOut()
                || !host.seat().healthy()) {
            return Optional.of("I could not watch it come back, because etcd turns me away.");
        }
        var member = health.member(host.seat().id()).orElseThrow();
        if (VersionStep.of(seen(), member, host.at())
                .filter(step -> step.kind() != VersionStep.Kind.NONE)
                .isPresent()) {
            return Optional.of("A restart would also change its version.");
        }
        return renewal.hosts().stream()
                .filter(other ->
                        !other.equals(host) && other.hasExpired() && (other.needsRestart() || other.staysDue()))
                .findFirst()
                .map(other -> "It could not connect to " + other.at() + " again, which shows an expired certificate.")
                .or(() -> Guard.objection(
                                new Change.Stop(member.id()),
                                health,
                                host.seat().peerUrl())
                        .filter(objection -> objection.reason() != Guard.Reason.LEADER)
                        .map(Guard.Objection::why));
    }

    /// A member that takes no new connection may still vote over its old ones.
    private Optional<String> againstStop(MemberHost host) {
        if (!host.hasExpired()) {
            return Optional.of("It is down, and not because of its certificates.");
        }
        return seen().health() instanceof ClusterHealth.Clear health
                        && !health.quorum().holds()
                ? Optional.of("The quorum may depend on it.")
                : Optional.empty();
    }

    private boolean isStarted(MemberHost host) {
        var unit = host.place().unit();
        return unit.stopped()
                && !renewal.members().quorum().holds()
                && !renewal.isHealthUnknown()
                && !host.staysDue()
                && (!unit.isPod() || unit.startsAtBoot())
                && unfit(host).isEmpty()
                && StartGate.judge(StartRequest.toRejoin(host.at(), renewal.cluster(), voters()), seen())
                        instanceof StartVerdict.Safe;
    }

    private List<Step> steps(MemberHost host) {
        var place = host.place();
        if (!host.needsRestart()) {
            return List.of(start(host));
        }
        if (host.isHealthy() && seen().health() instanceof ClusterHealth.Clear health) {
            var now = new PlanContext(renewal.ask(), seen(), health);
            var member = health.member(host.seat().id()).orElseThrow();
            var steps = new ArrayList<Step>();
            if (now.mayLead(member) && now.generation() == Generation.V3) {
                steps.add(now.moveLeaderFrom(member));
            }
            steps.addAll(new MemberRestart(now, member, place).steps(false));
            return steps;
        }
        return List.of(
                HostSteps.fence(place, Risk.CHANGING, new CureCheck.ServesNobody(host.at())),
                HostSteps.unmaskForGood(place, new Check.Anything(), Risk.CHANGING),
                start(host));
    }

    /// Only its process can be seen, until enough others have their new certificates too.
    private Step start(MemberHost host) {
        var safe = new CureCheck.SafeToStart(host.at(), renewal.cluster(), voters());
        var runs = new HostCheck.Runs(host.at(), host.place().unit().name());
        return HostSteps.startEtcd(host.place(), host.seat().peerUrl(), Risk.CHANGING, safe, runs, START_SECONDS);
    }

    private boolean leads(MemberHost host) {
        return seen().health() instanceof ClusterHealth.Clear health
                && health.leader().equals(host.seat().id());
    }

    private int voters() {
        return renewal.members().quorum().voters();
    }

    private ClusterState seen() {
        return renewal.seen();
    }
}
