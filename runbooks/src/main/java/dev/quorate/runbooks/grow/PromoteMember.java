package dev.quorate.runbooks.grow;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;

/// Promotes a learner that somebody added and never promoted. Nothing on its host is touched. When a voter is dead,
/// this is the quickest way to gain a healthy voter.
public final class PromoteMember extends BuiltInRunbook {
    public PromoteMember() {
        super("promote-member", "promote member X:MEMBER", "make a learner a voter");
    }

    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        // A learner in a held pod would not restart. Another held pod may be waiting for this very promotion.
        var isLearnerHeld = ObservedPod.all(seen)
                .filter(ObservedPod::isHeld)
                .anyMatch(pod -> pod.host().member().filter(Member::learner).isPresent());
        return isLearnerHeld ? PodFit.NONE : PodFit.LEAVES_PODS_ALONE;
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return Remedy.diagnose().withCaution("The learner's pod is still held for a repair.");
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(ask, seen, now -> now.planForTarget(PromoteMember::planFor));
    }

    private static Planned planFor(PlanContext now, Member learner) {
        var refusals = new RefusalFactory("I did not plan to promote " + learner.where() + ".");
        var url = learner.peerUrls().getFirst();
        var refusal = refusals.refuseIf(
                        learner.voter(),
                        RefusalCode.NOTHING_TO_DO,
                        learner.where() + " is already a voter.",
                        "Ask `members` to see who votes.")
                .or(() -> new LearnerPromotion(now, refusals).refuseIfNotReady(learner))
                .or(() -> refusals.checkMemberChange(new Change.Promote(url), now.health(), url));
        return refusal.isPresent() ? refusal.get() : LearnerPromotion.plan(now, learner);
    }
}
