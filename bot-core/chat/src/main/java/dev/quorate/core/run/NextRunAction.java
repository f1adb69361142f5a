package dev.quorate.core.run;

/// What the runner does next. A pure function of the progress: after a crash the same events give the same
/// answer.
public sealed interface NextRunAction {
    /// Observe, check, record the intention, act, record the outcome.
    record BeginStep(Mark mark) implements NextRunAction {}

    /// The action succeeded; wait until its check holds.
    record VerifyStep(Mark mark) implements NextRunAction {}

    /// The action may have taken effect. Find out by observing, never by repeating it.
    record ResolveUnknown(Mark mark) implements NextRunAction {}

    /// Somebody asked for a stop, and no step is half done.
    record Stop() implements NextRunAction {}

    /// A person has to decide; nothing runs until they do.
    record WaitForPerson() implements NextRunAction {}

    /// The step failed: ask a person what to do.
    record AskPerson(Mark mark) implements NextRunAction {}

    /// All steps are verified.
    record Finish() implements NextRunAction {}

    /// Every step that can be undone was undone, or is to be left as it is.
    record EndRollback() implements NextRunAction {}

    /// The run is over or was never permitted.
    record Nothing() implements NextRunAction {}

    static NextRunAction of(RunProgress progress) {
        return switch (progress.state()) {
            case WAITING, DONE, FAILED, DENIED, EXPIRED, VOID -> new Nothing();
            case NEEDS_PERSON, STOPPED -> new WaitForPerson();
            case RUNNING, PAUSED -> chooseWhileRunning(progress);
        };
    }

    private static NextRunAction chooseWhileRunning(RunProgress progress) {
        var mark = progress.mark();
        if (mark.isUndo() && isEndOfRollback(progress)) {
            return new EndRollback();
        }
        if (!mark.isUndo() && mark.step() > progress.stepCount()) {
            return new Finish();
        }
        return switch (progress.phase()) {
            case UNTOUCHED -> progress.stopAsked() ? new Stop() : new BeginStep(mark);
            case INTENDED, UNKNOWN -> new ResolveUnknown(mark);
            case ACTED -> new VerifyStep(mark);
            case FAILED, ACTED_IN_VAIN -> new AskPerson(mark);
            case GIVEN_UP -> new EndRollback();
        };
    }

    private static boolean isEndOfRollback(RunProgress progress) {
        var step = progress.mark().step();
        return step < 1 || progress.plan().isAfterLastChange(step) || progress.isRollbackLimit(step);
    }
}
