package dev.quorate.core.runner;

import dev.quorate.core.run.HaltCode;

/// What kind of failure a step has met, and which command can help.
record StepFailure(HaltCode code, Advice advice) {
    /// For a failure that is known only from the audit record.
    static final StepFailure RECORDED = new StepFailure(HaltCode.STEP_FAILED, Advice.RETRY);

    /// `retry` helps only once somebody has brought the data back.
    static final StepFailure DATA_MISSING = new StepFailure(HaltCode.DATA_MISSING, Advice.ABORT);

    enum Advice {
        RETRY,
        /// The check has said that it will not hold by waiting.
        NO_RETRY,
        /// Data is missing, or a start was refused to protect it. The cure for that is another plan.
        ABORT
    }

    static StepFailure of(HaltCode code) {
        return new StepFailure(code, Advice.RETRY);
    }

    static StepFailure of(HaltCode code, boolean isPermanent) {
        return new StepFailure(code, isPermanent ? Advice.NO_RETRY : Advice.RETRY);
    }
}
