package dev.quorate.core.runner;

/// How one turn of the run loop has ended. What it did is in the audit record by then.
sealed interface StepOutcome {
    /// The loop asks the audit record what comes next.
    record Continue() implements StepOutcome {}

    /// The same after a failed step. The next turn asks a person, and needs to know the kind of failure.
    record Failed(StepFailure failure) implements StepOutcome {}

    /// The run is over, parked, or waits for a person. The loop ends without another look at the audit record,
    /// because a `retry` may already have started a new loop.
    record AtRest() implements StepOutcome {}
}
