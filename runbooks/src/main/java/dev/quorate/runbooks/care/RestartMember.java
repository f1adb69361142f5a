package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.MemberGuards;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Starts a member's etcd from its own log. A running member is stopped first, if the cluster can spare it. A
/// cluster of one or two never can, so the card announces the outage.
public final class RestartMember extends BuiltInRunbook {
    public RestartMember() {
        super("restart-member", "restart member X:MEMBER", "start or restart one member, with its data");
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
        return new PodAdvice(seen).forPod(ask.target("X"), PodRepairs::restart);
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(ask, seen, now -> now.planForTarget(RestartMember::planFor));
    }

    static Planned planFor(PlanContext now, Member member) {
        var refusals = new RefusalFactory("I did not plan to restart " + member.where() + ".");
        var refusal = new DataLossGuards(refusals, now)
                .refuseIfUniqueData(member.address())
                .or(() -> Guard.objectionToStop(member, now.health())
                        .filter(objection -> now.health().healthy(member) && objection.reason() != Guard.Reason.OUTAGE)
                        .map(objection -> MemberRestart.refuseWhileOneIsDown(
                                now, refusals, RefusalFactory.codeOf(objection), objection.why(), objection.remedy())));
        return refusal.map(Planned.class::cast)
                .or(() -> MemberGuards.findObstacle(now, member.address(), refusals))
                .orElseGet(() -> planOnHost(now, member, Launcher.at(member.address(), now.seen()), refusals));
    }

    private static Planned planOnHost(PlanContext now, Member member, Launcher place, RefusalFactory refusals) {
        if (new RestoredData(now.seen()).holdsOutdatedLog(place.address())) {
            return refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    place.address() + " holds data from before a restore. It cannot rejoin the cluster with that data.",
                    Remedy.ofCommand(
                            "Replace the member. That moves the old data aside.", BotCommand.replace(place.address())));
        }
        if (now.health().healthy(member)) {
            var restart = new MemberRestart(now, member, place);
            var refusal = MemberGuards.of(now, refusals, place)
                    .checkRestart(member)
                    .or(() -> new RollingUpgrade(now, List.of(restart)).refuseHazard(refusals));
            return refusal.isPresent() ? refusal.get() : planWhileUp(now, restart);
        }
        var refusal = MemberGuards.of(now, refusals, place).checkStart(member);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var steps = stepsWhileDown(now, member, place);
        return now.planWithoutComparison(
                title(now, member), List.of(place.focus()), remarks(now, member, place), steps);
    }

    private static String title(PlanContext now, Member member) {
        return "restart member " + member.where() + " in " + now.ask().cluster();
    }

    private static Plan planWhileUp(PlanContext now, MemberRestart restart) {
        var member = restart.member();
        var upgrade = new RollingUpgrade(now, List.of(restart));
        var ends = upgrade.isFinalRestart(restart);
        var steps = new ArrayList<Step>();
        var savesOnlyCopy =
                !ends && now.health().members().size() == 1 && now.health().has(Capability.SNAPSHOTS);
        if (ends || savesOnlyCopy) {
            steps.add(now.snapshotStep());
        }
        if (now.isOrMayBecomeLeader(member)
                && now.canMoveLeader()
                && now.health().voters().size() > 2) {
            steps.add(now.moveLeaderFrom(member));
        }
        steps.addAll(restart.steps(ends));
        var remarks = new Remarks.Builder();
        restart.warnOfOutage().ifPresent(remarks::add);
        if (savesOnlyCopy) {
            remarks.add(Remark.Kind.SAVES_FIRST, "I save a snapshot first, because no other member has the data.");
        }
        remarks.addAll(upgrade.remarks());
        remarks.addAll(restart.describePreflightGaps());
        remarks.addAll(remarks(now, member, restart.place()));
        return now.planWithoutComparison(
                title(now, member) + upgrade.titleSuffix(),
                List.of(restart.place().focus()),
                remarks.build(),
                steps);
    }

    private static Remarks remarks(PlanContext now, Member member, Launcher place) {
        var remarks = new Remarks.Builder();
        DataLossGuards.warnOfUnconfirmedWrites(now, member, "In that case, this start may overwrite them.")
                .ifPresent(remarks::add);
        remarks.addAll(place.remarks());
        remarks.addAll(HostWarnings.of(now.seen()));
        return remarks.build();
    }

    private static List<Step> stepsWhileDown(PlanContext now, Member member, Launcher place) {
        var steps = new ArrayList<Step>();
        if (now.isLeader(member) && now.canMoveLeader()) {
            steps.add(now.moveLeaderFrom(member));
        }
        steps.addAll(place.stop(new ClusterCheck.StillDown(member.id())));
        steps.addAll(new MemberRestart(now, member, place)
                .startSteps(new DataCheck.DownWithoutMore(member.id(), place.address())));
        return steps;
    }
}
