package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.DriftText;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.StateDrift;
import java.util.Map;
import java.util.Optional;

/// Walks through a plan before anybody sees it. The runner's own guards judge the state that is predicted before each
/// step, and a plan that they would halt is refused. Pure.
public record PlanWalk(Plan plan, ClusterState seen) {
    /// `seen` is the observation that the plan was made from.
    public static Planned refuseIfItWouldHalt(Planned planned, ClusterState seen) {
        return planned instanceof Plan plan ? new PlanWalk(plan, seen).walk() : planned;
    }

    private Planned walk() {
        var predicted = new PredictedCluster(plan, seen);
        var before = predicted.health();
        for (var number = 1; number <= plan.steps().size(); number++) {
            var attempt = new StepAttempt(plan, Mark.forward(number));
            var now = predicted.health();
            var refusal = judgeStep(attempt, before, now);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            predicted.applyStep(number);
            before = now;
        }
        return plan;
    }

    /// `before` is the state before the previous step.
    private Optional<Refusal> judgeStep(StepAttempt attempt, ClusterHealth before, ClusterHealth now) {
        return findStrayProcess(attempt)
                .or(() -> findObjection(attempt, now))
                .or(() -> findDrift(attempt, before, now));
    }

    private Optional<Refusal> findStrayProcess(StepAttempt attempt) {
        var effects = attempt.step().effects();
        return StrayProcess.findOnHost(effects, seen)
                .map(why -> refuse(attempt, why, Remedy.diagnose(effects.host().orElseThrow())))
                .or(() -> StrayProcess.findBefore(effects, seen)
                        .map(stray -> refuse(attempt, stray.describe() + ".", stray.toRemedy())));
    }

    private Optional<Refusal> findObjection(StepAttempt attempt, ClusterHealth now) {
        if (attempt.isReadOnly() || attempt.isUnguarded(now) || isAlreadyDone(attempt, now)) {
            return Optional.empty();
        }
        if (!(now instanceof ClusterHealth.Clear clear)) {
            var why = "That step needs a quorum, and the cluster would have none by then.";
            return Optional.of(refuse(attempt, why, Remedy.diagnose()));
        }
        // The guard's own remedy is for a state that does not exist yet.
        return attempt.askGuard(attempt.action(), clear)
                .map(objection -> refuse(attempt, objection.why(), Remedy.diagnose()));
    }

    /// The runner skips a step whose result holds, and asks no guard about it.
    private boolean isAlreadyDone(StepAttempt attempt, ClusterHealth now) {
        if (attempt.step().effects().quorum() instanceof Change.MoveLeader(var from, _)) {
            return now instanceof ClusterHealth.Clear clear && !clear.leader().equals(from);
        }
        return now.equals(ClusterHealth.of(seen)) && attempt.verify(seen) instanceof Verdict.Holds;
    }

    private Optional<Refusal> findDrift(StepAttempt attempt, ClusterHealth before, ClusterHealth now) {
        var mark = attempt.mark();
        var baseline = Fingerprint.ofHealth(before);
        var unexplained = StateDrift.findBlocking(plan, mark, mark.step() - 1, baseline, Fingerprint.ofHealth(now));
        if (unexplained.isEmpty()) {
            return Optional.empty();
        }
        var why = "The step before it has an effect that the plan does not allow for: "
                + DriftText.of(unexplained, baseline, Map.of()) + ".";
        return Optional.of(refuse(attempt, why, Remedy.diagnose()));
    }

    private Refusal refuse(StepAttempt attempt, String why, Remedy remedy) {
        return new Refusal(
                RefusalCode.PREFLIGHT_FAILED,
                "I did not plan to " + plan.title() + ".",
                "The run would halt at " + attempt.mark() + " ("
                        + attempt.step().title() + "). " + why,
                remedy);
    }
}
