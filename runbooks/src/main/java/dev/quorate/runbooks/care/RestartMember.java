package dev.quorate.runbooks.care;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.Guard;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.ManualProcedure;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(ask, seen, now -> now.planForTarget(RestartMember::planFor));
    }

    static Planned planFor(PlanContext now, Member member) {
        var refusals = new RefusalFactory("I did not plan to restart " + member.where() + ".");
        var url = member.peerUrls().getFirst();
        var refusal = new DataLossGuards(refusals, now)
                .refuseIfUniqueData(member.address())
                .or(() -> Guard.objection(new Change.Stop(member.id()), now.health(), url)
                        .filter(objection -> now.health().healthy(member)
                                && objection.reason() != Guard.Reason.LEADER
                                && objection.reason() != Guard.Reason.OUTAGE)
                        .map(objection -> MemberRestart.refuseWhileOneIsDown(
                                now, refusals, RefusalFactory.codeOf(objection), objection.why(), objection.remedy())))
                .or(() -> ManualProcedure.ifNoSshLogin(now.seen(), refusals).map(hands -> hands.restartMember(member)));
        return refusal.isPresent()
                ? refusal.get()
                : LeftoverCleanupPlanner.planOnCleanHost(
                        now, member.address(), refusals, place -> planOnHost(now, member, place, refusals));
    }

    private static Planned planOnHost(PlanContext now, Member member, EtcdHost place, RefusalFactory refusals) {
        if (now.seen().holdsOutdatedLog(place.address())) {
            return refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    place.address() + " holds data from before a restore. It cannot rejoin the cluster with that data.",
                    Remedy.ofCommand(
                            "Replace the member. That moves the old data aside.", BotCommand.replace(place.address())));
        }
        if (now.health().healthy(member)) {
            var restart = new MemberRestart(now, member, place);
            var refusal = restart.findRefusal(refusals);
            return refusal.isPresent() ? refusal.get() : planWhileUp(now, restart);
        }
        var refusal = new RootCauseGuards(refusals, now.seen())
                .checkHost(place)
                .or(() -> new HostGuards(refusals, now.seen(), place).checkMemberHost(member, now.health()))
                .or(() -> findDataFault(place)
                        .map(fault -> refusals.refuse(
                                RefusalCode.DATA_UNUSABLE,
                                "The data on " + member.where() + " " + fault
                                        + ". Starting etcd in that state can lose acknowledged writes.",
                                Remedy.ofCommand(BotCommand.replace(member.address())))));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var steps = stepsWhileDown(now, member, place);
        return now.planWithoutComparison(title(now, member), List.of(place.focus()), remarks(now, member), steps);
    }

    private static String title(PlanContext now, Member member) {
        return "restart member " + member.where() + " in " + now.ask().cluster();
    }

    private static Plan planWhileUp(PlanContext now, MemberRestart restart) {
        var member = restart.member();
        var upgrade = new RollingUpgrade(now, List.of(restart));
        var ends = upgrade.isFinalRestart(restart);
        var steps = new ArrayList<Step>();
        var savesOnlyCopy = !ends && now.health().members().size() == 1 && now.generation() == Generation.V3;
        if (ends || savesOnlyCopy) {
            steps.add(now.snapshotStep());
        }
        if (now.isOrMayBecomeLeader(member)
                && now.generation() == Generation.V3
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
        remarks.addAll(remarks(now, member));
        return now.planWithoutComparison(
                title(now, member) + upgrade.titleSuffix(),
                List.of(restart.place().focus()),
                remarks.build(),
                steps);
    }

    private static Remarks remarks(PlanContext now, Member member) {
        var remarks = new Remarks.Builder();
        DataLossGuards.warnOfUnconfirmedWrites(now, member, "In that case, this start may overwrite them.")
                .ifPresent(remarks::add);
        remarks.addAll(HostWarnings.of(now.seen()));
        return remarks.build();
    }

    /// Says what is wrong with the data. A wiped member that started from a static list has a log, but no keys.
    private static Optional<String> findDataFault(EtcdHost place) {
        var data = place.dataFacts().orElse(null);
        if (data == null) {
            return Optional.of("cannot be read");
        }
        if (data.damaged()) {
            return Optional.of("is damaged");
        }
        if (data.wal().isEmpty()) {
            return Optional.of(data.entries().contains("member") ? "has no readable write-ahead log" : "is missing");
        }
        if (data.end().filter(end -> end.term() <= 1).isPresent()) {
            return Optional.of("has never taken part in an election");
        }
        return DataLossGuards.isOlderCopy(data) ? Optional.of("is a copy that may lack writes") : Optional.empty();
    }

    private static List<Step> stepsWhileDown(PlanContext now, Member member, EtcdHost place) {
        var steps = new ArrayList<Step>();
        if (now.isLeader(member) && now.generation() == Generation.V3) {
            steps.add(now.moveLeaderFrom(member));
        }
        steps.add(HostSteps.stopAndMask(place, Risk.CHANGING, new ClusterCheck.StillDown(member.id())));
        steps.add(HostSteps.unmaskWithoutUndo(
                place, new DataCheck.DownWithoutMore(member.id(), place.address()), Risk.CHANGING));
        steps.add(MemberRestart.startStep(now, member, place));
        return steps;
    }
}
