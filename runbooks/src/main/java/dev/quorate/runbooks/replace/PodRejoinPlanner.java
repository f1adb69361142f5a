package dev.quorate.runbooks.replace;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remarks;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodGuards;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replaces the member of a pod that has no voter any more: somebody has removed it, or a repair has ended halfway. On
/// a host that is `add member`, but a pod is meant to be a member for as long as the StatefulSet has it.
record PodRejoinPlanner(PlanContext now, PodLauncher place, Optional<Member> learner) {
    /// Empty unless the word names such a pod. A learner that runs as usual only lacks its promotion.
    static Optional<Planned> planIfNoVoter(PlanContext now, String word) {
        return ObservedPod.all(now.seen())
                .filter(pod -> pod.isNamed(word))
                .filter(pod -> pod.host().member().filter(Member::voter).isEmpty())
                .findFirst()
                .map(pod -> LearnerPromotion.planIfLearnerReady(now, pod.host().address())
                        .filter(_ -> !pod.isHeld())
                        .orElseGet(new PodRejoinPlanner(
                                now, new PodLauncher(pod), pod.host().member())::plan));
    }

    private Planned plan() {
        var refusals = new RefusalFactory("I did not plan to replace " + place.address() + ".");
        var left = new PlanContext(
                now.ask(),
                now.seen(),
                learner.map(one -> now.health().without(one.id())).orElse(now.health()));
        var refusal = new DataLossGuards(refusals, now)
                .refuseIfUniqueData(place.address())
                .or(() -> new JoinPlanner(left, refusals, place.address()).checkCluster())
                .or(new PodGuards(now, refusals, place.pod())::checkJoin);
        return refusal.isPresent()
                ? refusal.get()
                : PlanPipeline.planJoin(
                        left, refusals, place, left.health().members(), now.peerUrlAt(place.address()), this::plan);
    }

    private Plan plan(JoinSteps joining) {
        var at = place.address();
        var steps = new ArrayList<>(List.of(now.snapshotStep()));
        learner.ifPresent(one -> steps.add(now.removeMember(one, new ClusterCheck.Joined(joining.peerUrl(), true))));
        steps.addAll(place.stop(new ClusterCheck.NobodyAt(joining.peerUrl())));
        steps.add(VerifySteps.waitUntil(
                now.ask(),
                "Verify that the cluster has all data of " + place.pod().name(),
                new DataCheck.Covered(at),
                30));
        steps.addAll(joining.joinAsReplacement());
        steps.add(now.verifyHealth(now.health().voters().size() + 1));
        steps.addAll(joining.cleanUpSteps());
        var remarks = new Remarks.Builder();
        remarks.add(place.pod().name()
                + (learner.isPresent() ? " has a learner that was never promoted" : " is not in the member list")
                + ", so it joins as a new member. This plan moves its old data aside, and does not delete it.");
        remarks.addAll(place.remarks());
        remarks.addAll(HostWarnings.of(now.seen()));
        return now.plan(
                "replace member " + at + " in " + now.ask().cluster(), List.of(place.focus()), remarks.build(), steps);
    }
}
