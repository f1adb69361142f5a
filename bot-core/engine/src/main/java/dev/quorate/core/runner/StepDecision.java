package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunEvent;
import java.time.Duration;
import java.util.List;

/// What a step does next, decided from an observation. [StepRunner] carries it out.
sealed interface StepDecision {
    /// Record the intention, and send the step's actions.
    record Act(ClusterState seen) implements StepDecision {}

    /// The step only reads: wait for its check.
    record Verify() implements StepDecision {}

    /// The step is done. `already` says that nothing had to be changed for it. Without `isChecked`, its check
    /// could not be made, and `proof` says why.
    record Verified(String proof, ClusterState seen, boolean already, boolean isChecked) implements StepDecision {

        static Verified unchecked(String why, ClusterState seen) {
            return new Verified(why, seen, false, false);
        }
    }

    /// Record what has become of the action.
    record Report(RunEvent event) implements StepDecision {}

    /// etcd has said "not now": record that, and begin the step again after the pause.
    record Defer(String why, Duration pause) implements StepDecision {}

    /// Let time pass, and go on with `then`.
    record Wait(Duration pause, StepDecision then) implements StepDecision {}

    /// Observe again after the pause, within the same wait for a check.
    record Poll(Duration pause) implements StepDecision {}

    /// Do nothing, and return to the run loop. It honors a `stop` or a shutdown, or begins the step again.
    record Yield() implements StepDecision {}

    /// A host has rebooted: repeat the steps whose effect is gone.
    record RedoAfterReboot() implements StepDecision {}

    /// A guard objects, perhaps because an election has undone the step before: repeat that. `why` is the objection.
    record MoveLeaderAgain(ClusterState seen, String why) implements StepDecision {}

    /// The undo would do harm now. Its step stays in effect, and the rollback goes on.
    record SkipUndo(String why) implements StepDecision {}

    /// `acted` says that the action had reported success.
    record Fail(StepFailure failure, String why, boolean acted) implements StepDecision {}

    /// The cluster differs from the plan in these facts, which no step explains.
    record Drift(ClusterState seen, List<Fingerprint.Difference> unexplained) implements StepDecision {}

    /// Nothing was changed yet, so the plan ends as void.
    record VoidPlan(HaltCode code, String why) implements StepDecision {}

    /// A person has to decide.
    record Halt(HaltCode code, String why, boolean retryCanWork) implements StepDecision {}
}
