package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.MemberGuards;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Restarts all members, one at a time and the leader last. With another etcd installed, that is the upgrade.
public final class RestartMembers extends BuiltInRunbook {
    public RestartMembers() {
        super("restart-members", "restart members", "restart or upgrade one at a time, the leader last");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.RESTART);
    }

    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        return PodFit.CHANGES_PODS_OR_ADVISES;
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodRepairs(ObservedPod.all(seen).findFirst().orElseThrow()).restartAll();
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var refusals = new RefusalFactory("I did not plan to restart the members of " + ask.cluster() + ".");
        return PlanPipeline.planWithQuorum(ask, seen, now -> {
            var order = now.health().voters().stream()
                    .sorted(Comparator.comparing(now::isLeader).thenComparing(Member::where))
                    .toList();
            if (order.size() == 1) {
                return RestartMember.planFor(now, order.getFirst());
            }
            var refusal = findRefusal(now, order, refusals);
            return refusal.isPresent() ? refusal.get() : planFor(now, order, List.of(), refusals);
        });
    }

    private static Optional<Refusal> findRefusal(PlanContext now, List<Member> order, RefusalFactory refusals) {
        var first = order.getFirst();
        return order.stream()
                .filter(member -> !now.health().healthy(member))
                .findFirst()
                .map(down -> MemberRestart.refuseWhileOneIsDown(
                        now,
                        refusals,
                        RefusalCode.MEMBER_UNHEALTHY,
                        down.where() + " is down, and a rolling restart needs all members to be healthy.",
                        Remedy.byHand("Bring it back first. To see why it is down, ask "
                                + BotCommand.diagnose(down.address()) + ".")))
                .or(() -> refusals.checkMemberChange(
                        new Change.Stop(first.id()),
                        now.health(),
                        first.peerUrls().getFirst()));
    }

    /// Checks one member after the other; `ready` are those that have passed.
    private static Planned planFor(
            PlanContext now, List<Member> order, List<MemberRestart> ready, RefusalFactory refusals) {
        if (ready.size() == order.size()) {
            var upgrade = new RollingUpgrade(now, ready);
            var refusal = upgrade.refuseMixedVersions(refusals).or(() -> upgrade.refuseHazard(refusals));
            return refusal.isPresent() ? refusal.get() : plan(now, ready, upgrade);
        }
        var member = order.get(ready.size());
        var host = member.address();
        if (ready.stream().anyMatch(other -> other.place().address().equals(host))) {
            return refusals.refuse(
                    RefusalCode.UNSUPPORTED_INSTALLATION,
                    "Several members run on " + host + ", and I support one etcd per host.",
                    "Restart one member at a time, and the leader last.");
        }
        return MemberGuards.findObstacle(now, host, refusals).orElseGet(() -> {
            var place = Launcher.at(host, now.seen());
            var restart = new MemberRestart(now, member, place);
            var more = Stream.concat(ready.stream(), Stream.of(restart)).toList();
            var refusal = MemberGuards.of(now, refusals, place).checkRestart(member);
            return refusal.isPresent() ? refusal.get() : planFor(now, order, more, refusals);
        });
    }

    private static Plan plan(PlanContext now, List<MemberRestart> restarts, RollingUpgrade upgrade) {
        var steps = new ArrayList<Step>();
        if (upgrade.changesMinor()) {
            steps.add(now.snapshotStep());
        }
        for (var restart : restarts) {
            if (now.canMoveLeader()) {
                // An election may make any member the leader. One that is done takes over, if there is one.
                var next = restart.equals(restarts.getFirst()) ? restarts.getLast() : restarts.getFirst();
                steps.add(now.moveLeader(restart.member(), next.member()));
            }
            steps.addAll(restart.steps(upgrade.isFinalRestart(restart)));
        }
        // A restart with a larger quota is a cure for NOSPACE, and leaves that alarm raised.
        var voters = restarts.size();
        var title = VerifySteps.allHealthyTitle(voters);
        steps.add(
                now.health().alarms().isEmpty()
                        ? now.verifyHealth(voters)
                        : VerifySteps.waitUntil(now.ask(), title, new ClusterCheck.HealthyVoters(voters), 60));
        var remarks = new Remarks.Builder();
        remarks.addAll(upgrade.remarks());
        remarks.add(
                Remark.Kind.DETAIL,
                "I stop the run if a member would fail to start again, or does not catch up after its restart.");
        remarks.add("Clients that use only one member, as kubeadm's API server does, get no answer while that member"
                + " restarts.");
        restarts.forEach(restart -> remarks.addAll(restart.describePreflightGaps()));
        remarks.addAll(restarts.getFirst().place().remarks());
        remarks.addAll(HostWarnings.of(now.seen()));
        return now.planWithoutComparison(
                "restart the members of " + now.ask().cluster() + upgrade.titleSuffix(),
                restarts.stream().map(restart -> restart.place().focus()).toList(),
                remarks.build(),
                steps);
    }
}
