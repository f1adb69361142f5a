package dev.quorate.runbooks.replace;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.MemberGuards;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.UnstartedMemberPlanner;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Replaces a failed voter on its own host, which must be reachable. It follows etcd's guide to runtime
/// reconfiguration, in the only order that works on every version: remove first, then add.
///
/// 1. Save a snapshot.
/// 2. Stop etcd on the host, and keep it stopped.
/// 3. Remove the member. This is the point of no return.
/// 4. Move its data aside.
/// 5. Add a learner, start it with temporary settings, wait until it has caught up, and promote it.
/// 6. Verify the cluster's health, remove the temporary settings, and compare the data of all members.
///
/// Steps 2 and 3 change places if the member's data differs or its node is lost. Before etcd 3.4, it joins as a
/// voter.
///
/// `planWithQuorum` refuses first, for a cluster that is unclear. `findObstacle` has the further refusals in their
/// order, and `listSteps` has the steps.
public final class ReplaceMember extends BuiltInRunbook {
    public ReplaceMember() {
        super(
                "replace-member",
                "replace member X:MEMBER",
                "remove a failed member, and bring it back empty on its host");
    }

    /// Reads the members' hashes, because a healthy member is replaced if its data differs from the majority's.
    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES);
    }

    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        return PodFit.CHANGES_PODS;
    }

    /// Four kinds of member get another plan: one whose host runs a cluster of its own, one that has never started,
    /// a pod without a voter, and a learner that only lacks its promotion.
    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var replacement = StrayMemberPlanner.planIfStray(ask, seen)
                .orElseGet(() -> PlanPipeline.planWithQuorum(ask, seen, ReplaceMember::planForTarget));
        // After a refusal, try to join a member that has never started. That needs no removal, and no quorum.
        return replacement instanceof Plan
                ? replacement
                : UnstartedMemberPlanner.planIfUnstarted(ask, seen, ask.target("X"))
                        .filter(Plan.class::isInstance)
                        .orElse(replacement);
    }

    private static Planned planForTarget(PlanContext now) {
        var target = now.ask().target("X");
        return switch (target.in(now.health(), now.hostNames())) {
            case Target.None(var unknown) ->
                PodRejoinPlanner.planIfNoVoter(now, target.word())
                        .or(() -> ReplacementGuards.refuseRemovedMember(now, target))
                        .orElse(unknown);
            case Target.One(var failed) ->
                PodRejoinPlanner.planIfNoVoter(now, failed.where())
                        .or(() -> LearnerPromotion.planIfLearnerReady(now, failed.address()))
                        .or(() -> findObstacle(now, failed))
                        .orElseGet(() -> planReplacement(now, failed));
        };
    }

    /// Returns the first refusal that applies, or a plan that must run before this one.
    private static Optional<Planned> findObstacle(PlanContext now, Member failed) {
        var refusals = ReplacementGuards.refusalsFor(failed);
        var host = failed.address();
        return Optional.<Planned>empty()
                // The member has data that the others lack.
                .or(() -> new DataLossGuards(refusals, now).refuseIfUniqueData(host))
                // It is healthy or a learner, another member is down, or the quorum would not hold.
                .or(() -> ReplacementGuards.findRefusal(now, failed))
                // The host is gone, or has no etcd any more.
                .or(() -> LostHostGuard.findRefusal(now, refusals, failed))
                // No known unit runs etcd there, or an unfinished plan has left a mask or settings.
                .or(() -> MemberGuards.findObstacle(now, host, refusals))
                // The new member would fail there too, or the data directory belongs to another member.
                .or(() -> MemberGuards.of(now, refusals, Launcher.at(host, now.seen()))
                        .checkReplacement(failed))
                // The bot could not see the new member.
                .or(() -> new RemovalCheck(now.seen(), now.health(), failed).refuseBlockedSuccessor(refusals.what()));
    }

    /// `planJoin` has the last two refusals: etcd's settings cannot be overridden, or the host has another version.
    private static Planned planReplacement(PlanContext now, Member failed) {
        var place = Launcher.at(failed.address(), now.seen());
        return PlanPipeline.planJoin(
                now,
                ReplacementGuards.refusalsFor(failed),
                place,
                now.health().without(failed.id()).members(),
                failed.peerUrls().getFirst(),
                joining -> now.plan(
                        "replace member " + place.address() + " in " + now.ask().cluster(),
                        List.of(place.focus()),
                        ReplacementRemarks.of(now, failed, place),
                        listSteps(now, failed, joining)));
    }

    /// `PlanContext.plan` appends the comparison of the data.
    private static List<Step> listSteps(PlanContext now, Member failed, JoinSteps joining) {
        var mustRemoveFirst = ReplacementGuards.hasDivergentData(now, failed)
                || joining.place().abandonsData();
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStep());
        steps.addAll(mustRemoveFirst ? removeThenStop(now, failed, joining) : stopThenRemove(now, failed, joining));
        steps.addAll(joining.joinAsReplacement());
        steps.add(now.verifyHealth(now.health().voters().size()));
        steps.addAll(joining.cleanUpSteps());
        return steps;
    }

    private static List<Step> stopThenRemove(PlanContext now, Member failed, JoinSteps joining) {
        var down = new ClusterCheck.StillDown(failed.id());
        var steps = new ArrayList<Step>();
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

    /// Removes the member before stopping it, in two cases. Differing data is compared again right before the
    /// removal, which needs a running member. And a member on a lost node cannot be stopped.
    private static List<Step> removeThenStop(PlanContext now, Member leaving, JoinSteps joining) {
        var steps = new ArrayList<Step>();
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
