package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.List;
import java.util.Optional;

/// Advice for a learner that somebody added and never promoted. It is one step away from being a healthy voter.
public record LearnerPromotion(PlanContext now, RefusalFactory refusals) {

    /// Refuses if there is a learner, and says what to do with it before any member is removed or added.
    public Optional<Refusal> refusePendingLearner() {
        return now.health().learners().stream()
                .findFirst()
                .map(learner -> refusals.refuse(
                        RefusalCode.MEMBER_UNHEALTHY,
                        "There is a learner at " + learner.where() + ": " + describeState(learner)
                                + ". I change one member at a time.",
                        chooseRemedy(learner)));
    }

    /// Returns why the learner cannot be promoted yet, and what helps.
    public Optional<Refusal> refuseIfNotReady(Member learner) {
        var why = "The learner " + learner.where() + " is not ready: " + describeState(learner) + ".";
        return isInSync(learner)
                ? Optional.empty()
                : Optional.of(refusals.refuse(RefusalCode.MEMBER_UNHEALTHY, why, chooseRemedy(learner)));
    }

    public static Check caughtUpCheck(Member learner) {
        return new ClusterCheck.CaughtUp(learner.peerUrls().getFirst(), ClusterCheck.CaughtUp.CLOSE_ENOUGH);
    }

    /// Whoever asks to add or to replace the member on this host wants a voter there. If a learner there has all data,
    /// only its promotion is missing.
    public static Optional<Planned> planIfLearnerReady(PlanContext now, Address host) {
        var learners = new LearnerPromotion(now, RefusalFactory.forRequest(now.ask()));
        return now.health().learners().stream()
                .filter(learner -> learner.isAt(host) && learners.isInSync(learner))
                .filter(learner -> {
                    var url = learner.peerUrls().getFirst();
                    return Guard.objection(new Change.Promote(url), now.health(), url)
                            .isEmpty();
                })
                .findFirst()
                .map(learner -> plan(now, learner)
                        .withMoreNotes(
                                List.of(host + " is already a learner and has caught up, so I only promote it.")));
    }

    public static Plan plan(PlanContext now, Member learner) {
        var healthy = now.health().healthyVoters().size() + 1;
        var steps =
                List.of(now.snapshotStep(), promoteStep(learner), VerifySteps.votersHealthy(now.ask(), healthy, 60));
        var remarks = new Remarks.Builder();
        now.health().voters().stream()
                .filter(member -> !now.health().healthy(member))
                .forEach(member -> remarks.add(member.where() + " stays down and still counts as a voter. Next, ask "
                        + BotCommand.replace(member.address()) + " or " + BotCommand.remove(member.address()) + "."));
        now.forecast(steps).warning().ifPresent(remarks::add);
        remarks.addAll(HostWarnings.of(now.seen()));
        return now.plan(
                "promote member " + learner.where() + " in " + now.ask().cluster(), List.of(), remarks.build(), steps);
    }

    private static Step promoteStep(Member learner) {
        var url = learner.peerUrls().getFirst();
        return new Step(
                "Promote the learner at " + learner.where() + " to voter",
                Risk.CHANGING,
                url.toString(),
                caughtUpCheck(learner),
                new Action.Promote(url),
                new ClusterCheck.Joined(url, false),
                new Undo.Impossible("etcd cannot turn a voter back into a learner"),
                60);
    }

    private boolean isInSync(Member learner) {
        return now.health().healthy(learner) && caughtUpCheck(learner).on(now.seen()) instanceof Verdict.Holds;
    }

    private String describeState(Member learner) {
        if (!learner.started()) {
            return "it was added and has never started";
        }
        if (now.health().health().get(learner.id()) instanceof ClusterHealth.Down(var why)) {
            return "it does not answer (" + why + ")";
        }
        return isInSync(learner) ? "it has caught up, but was never promoted" : "it has not caught up yet";
    }

    private Remedy chooseRemedy(Member learner) {
        var removal = BotCommand.remove(learner.id());
        var join = JoinAdvice.at(learner.address(), now.seen());
        if (join.isPresent()) {
            return Remedy.of(List.of(join.get().cure())).orCommand("If nobody needs that learner, remove it.", removal);
        }
        if (!learner.started()) {
            return Remedy.ofCommand(
                            "If somebody is adding it right now, let them start etcd there. If nobody is, remove it.",
                            removal)
                    .thenAskAgain();
        }
        if (!now.health().healthy(learner)) {
            return Remedy.byHand("Bring it back: " + BotCommand.diagnose(learner.address()) + " says why it is down.")
                    .orCommand("If nobody needs that learner, remove it.", removal);
        }
        var promotion = BotCommand.promote(learner.address());
        var healthy = now.health().healthyVoters().size() + 1;
        return isInSync(learner)
                ? Remedy.ofCommand("Promote it. The cluster then has " + healthy + " healthy voters.", promotion)
                        .thenAskAgain()
                : Remedy.byHand("Wait a little. A learner does not affect the quorum.")
                        .thenCommand("Then promote it.", promotion);
    }
}
