package dev.quorate.runbooks.renew;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.care.MemberRestart;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The starts of a renewal: of a member that does not pick its files up, and of stopped members while there is no
/// quorum. Like any start, each has to pass the start gate.
record RenewalStartSteps(RenewalPlanner renewal, RefusalFactory refusals) {
    private static final int START_SECONDS = 120;

    /// The leader comes last.
    List<Step> steps() {
        return renewal.hosts().stream()
                .filter(this::willStart)
                .sorted(Comparator.comparing(this::isLeader))
                .flatMap(host -> steps(host).stream())
                .toList();
    }

    boolean willStart(RenewalHost host) {
        return host.needsRestart() ? explainNoRestart(host).isEmpty() : shouldStartStopped(host);
    }

    /// Says in whole sentences why a member that needs a restart does not get it.
    Optional<String> explainNoRestart(RenewalHost host) {
        return findHostObstacle(host).or(() -> host.isHealthy() ? findRestartObstacle(host) : findStopObstacle(host));
    }

    private Optional<String> findHostObstacle(RenewalHost host) {
        var guards = new HostGuards(refusals, seen(), host.place());
        return guards.checkUnit().or(guards::checkDataDirectory).map(Refusal::why);
    }

    private Optional<String> findRestartObstacle(RenewalHost host) {
        if (!(ClusterHealth.of(seen()) instanceof ClusterHealth.Clear health)
                || renewal.hasBotCertExpired()
                || !host.seat().healthy()) {
            return Optional.of("I could not verify the restart, because etcd rejects my connections.");
        }
        var member = health.member(host.seat().id()).orElseThrow();
        if (VersionStep.of(seen(), member, host.address())
                .filter(step -> step.kind() != VersionStep.Kind.NONE)
                .isPresent()) {
            return Optional.of("A restart would also change its version.");
        }
        return renewal.hosts().stream()
                .filter(other ->
                        !other.equals(host) && other.hasExpired() && (other.needsRestart() || other.staysUnrenewed()))
                .findFirst()
                .map(other -> "After a restart it could not reconnect to " + other.address()
                        + ", which serves an expired certificate.")
                .or(() -> Guard.objectionToStop(member, health).map(Guard.Objection::why));
    }

    /// A member that takes no new connection may still vote over its old ones.
    private Optional<String> findStopObstacle(RenewalHost host) {
        if (!host.hasExpired()) {
            return Optional.of("It is down, and not because of its certificates.");
        }
        return ClusterHealth.of(seen()) instanceof ClusterHealth.Clear health
                        && !health.quorum().holds()
                ? Optional.of("The quorum may depend on it.")
                : Optional.empty();
    }

    private boolean shouldStartStopped(RenewalHost host) {
        var unit = host.place().unit();
        return unit.stopped()
                && !renewal.members().quorum().holds()
                && !renewal.isHealthUnknown()
                && !host.staysUnrenewed()
                && !unit.isStartLocked()
                && !unit.supervisor().isParked()
                && findHostObstacle(host).isEmpty()
                && StartGate.judge(StartRequest.toRejoin(host.address(), renewal.cluster(), voterCount()), seen())
                        instanceof StartVerdict.Safe;
    }

    private List<Step> steps(RenewalHost host) {
        var place = host.place();
        if (!host.needsRestart()) {
            return List.of(startStep(host));
        }
        if (host.isHealthy() && ClusterHealth.of(seen()) instanceof ClusterHealth.Clear health) {
            var now = new PlanContext(renewal.ask(), seen(), health);
            var member = health.member(host.seat().id()).orElseThrow();
            var steps = new ArrayList<Step>();
            if (now.isOrMayBecomeLeader(member) && now.canMoveLeader()) {
                steps.add(now.moveLeaderFrom(member));
            }
            steps.addAll(new MemberRestart(now, member, place.launcher()).steps(false));
            return steps;
        }
        return List.of(
                HostSteps.stopAndMask(place, Risk.CHANGING, new CureCheck.ServesNobody(host.address())),
                HostSteps.unmaskWithoutUndo(place, new Check.Anything(), Risk.CHANGING),
                startStep(host));
    }

    /// Only its process can be seen, until enough others have their new certificates too.
    private Step startStep(RenewalHost host) {
        var safe = new CureCheck.SafeToStart(host.address(), renewal.cluster(), voterCount());
        var runs = new HostCheck.Runs(host.address(), host.place().unit().name());
        return HostSteps.startEtcd(host.place(), host.seat().peerUrl(), Risk.CHANGING, safe, runs, START_SECONDS);
    }

    private boolean isLeader(RenewalHost host) {
        return ClusterHealth.of(seen()) instanceof ClusterHealth.Clear health
                && health.leader().equals(host.seat().id());
    }

    private int voterCount() {
        return renewal.members().quorum().voters();
    }

    private ClusterState seen() {
        return renewal.seen();
    }
}
