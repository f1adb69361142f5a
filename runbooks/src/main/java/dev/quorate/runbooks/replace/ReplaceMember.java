package dev.quorate.runbooks.replace;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.ManualProcedure;
import dev.quorate.runbooks.guards.MemberGuards;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.guards.UnstartedMemberPlanner;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Replaces a failed voter on its own host, in the only order that works on every version: fence, remove, set
/// aside, add, join. Source: `Replace a failed etcd member on CoreOS Container Linux`, and etcd's runtime
/// reconfiguration (the order that always works: remove first, then add). The member's host stays the same and must
/// be reachable.
public final class ReplaceMember extends BuiltInRunbook {
    public ReplaceMember() {
        super(
                "replace-member",
                "replace member X:MEMBER",
                "remove a failed member, and bring it back empty on its host");
    }

    /// A healthy member may still hold other data than the others.
    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES);
    }

    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        return PodFit.CHANGES_PODS;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var replacement = StrayMemberPlanner.planIfStray(ask, seen)
                .orElseGet(() -> PlanPipeline.planWithQuorum(ask, seen, now -> planFor(now, ask.target("X"))));
        // A member that has never started need not be removed, which a learner or a missing quorum would prevent.
        return replacement instanceof Plan
                ? replacement
                : UnstartedMemberPlanner.planIfUnstarted(ask, seen, ask.target("X"))
                        .filter(Plan.class::isInstance)
                        .orElse(replacement);
    }

    private static Planned planFor(PlanContext now, Target target) {
        return switch (target.in(now.health(), now.hostNames())) {
            case Target.None(var refusal) ->
                PodRejoinPlanner.planIfNoVoter(now, target.word())
                        .orElseGet(() -> refuseRemovedMember(now, target).orElse(refusal));
            case Target.One(var member) ->
                PodRejoinPlanner.planIfNoVoter(now, member.where()).orElseGet(() -> planFor(now, member));
        };
    }

    /// A user who names a host whose member was removed by hand wants that member back.
    private static Optional<Refusal> refuseRemovedMember(PlanContext now, Target target) {
        return now.seen().hosts().stream()
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .filter(host -> host.address().value().equals(target.word())
                        || host.facts().hostName().equalsIgnoreCase(target.word()))
                .findFirst()
                .flatMap(host -> {
                    var refusals = new RefusalFactory("I planned nothing for `" + target + "`.");
                    return new DataLossGuards(refusals, now)
                            .refuseIfUniqueData(host.address())
                            .or(() -> new RootCauseGuards(refusals, now.seen()).refuseRemovedMember(now, host));
                });
    }

    private static Planned planFor(PlanContext now, Member failed) {
        return LearnerPromotion.planIfLearnerReady(now, failed.address()).orElseGet(() -> planReplacement(now, failed));
    }

    private static Planned planReplacement(PlanContext now, Member failed) {
        var refusals = ReplacementGuards.refusalsFor(failed);
        var refusal = new DataLossGuards(refusals, now)
                .refuseIfUniqueData(failed.address())
                .or(() -> ReplacementGuards.findRefusal(now, failed))
                .or(() -> ManualProcedure.ifNoSshLogin(now.seen(), refusals)
                        .map(hands -> hands.replaceMember(now, failed)))
                .or(() -> LostHostGuard.findRefusal(now, refusals, failed));
        return refusal.isPresent()
                ? refusal.get()
                : MemberGuards.planWithLauncher(
                        now, failed.address(), refusals, place -> planOnHost(now, failed, place, refusals));
    }

    private static Planned planOnHost(PlanContext now, Member failed, Launcher place, RefusalFactory refusals) {
        var refusal = MemberGuards.of(now, refusals, place).checkReplacement(failed);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var others = now.health().members().stream()
                .filter(member -> !member.id().equals(failed.id()))
                .toList();
        var url = failed.peerUrls().getFirst();
        return PlanPipeline.planJoin(now, refusals, place, others, url, joining -> plan(now, failed, joining));
    }

    private static Plan plan(PlanContext now, Member failed, JoinSteps joining) {
        var steps = ReplacementGuards.hasDivergentData(now, failed)
                        || joining.place().abandonsData()
                ? removeThenStop(now, failed, joining)
                : stopThenRemove(now, failed, joining);
        steps.addAll(joining.joinAsReplacement());
        steps.add(now.verifyHealth(now.health().voters().size()));
        steps.addAll(joining.cleanUpSteps());
        return now.plan(
                "replace member " + joining.place().address() + " in "
                        + now.ask().cluster(),
                List.of(joining.place().focus()),
                ReplacementRemarks.of(now, failed, joining.place()),
                steps);
    }

    private static List<Step> stopThenRemove(PlanContext now, Member failed, JoinSteps joining) {
        var down = new ClusterCheck.StillDown(failed.id());
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStep());
        if (now.isLeader(failed) && now.canMoveLeader()) {
            steps.add(now.moveLeaderFrom(failed));
        }
        steps.addAll(joining.place().stop(down));
        if (now.isLeader(failed) && !now.canMoveLeader()) {
            steps.add(now.waitUntilAnotherLeads(failed));
        }
        steps.add(now.removeMember(
                failed,
                new DataCheck.DownWithoutMore(failed.id(), joining.place().address())));
        return steps;
    }

    /// Removes the member before stopping it. Only a running member's data can be compared, and the comparison is
    /// repeated right before the point of no return. Nor can a member on a lost node be stopped.
    private static List<Step> removeThenStop(PlanContext now, Member leaving, JoinSteps joining) {
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStep());
        if (now.isOrMayBecomeLeader(leaving)) {
            steps.add(now.moveLeaderFrom(leaving));
        }
        steps.add(now.removeMember(
                leaving,
                ReplacementGuards.hasDivergentData(now, leaving)
                        ? new DataCheck.OutsideMajority(leaving.id())
                        : new ClusterCheck.StillDown(leaving.id())));
        if (now.health().isCorrupt()) {
            steps.add(now.disarmCorrupt(now.health().agreeing().size()));
        }
        joining.place().stop(new ClusterCheck.Absent(leaving.id())).forEach(step -> steps.add(step.forGood()));
        return steps;
    }
}
