package dev.quorate.core.run;

/// What the runner does next. A pure function of the progress: after a crash the same events give the same
/// answer.
public sealed interface Next {
    /// Observe, check, record the intention, act, record the outcome.
    record Begin(Mark mark) implements Next {}

    /// The action succeeded; wait until its check holds.
    record Prove(Mark mark) implements Next {}

    /// The action may have taken effect. Find out by observing, never by repeating it.
    record FindOut(Mark mark) implements Next {}

    /// Somebody asked for a stop, and no step is half done.
    record Stop() implements Next {}

    /// A person has to decide; nothing runs until they do.
    record Wait() implements Next {}

    /// The step failed: ask a person what to do.
    record Ask(Mark mark) implements Next {}

    /// All steps are verified.
    record Finish() implements Next {}

    /// Every step that can be undone was undone, or is to be left as it is.
    record GiveUp() implements Next {}

    /// The run is over or was never permitted.
    record Nothing() implements Next {}

    static Next of(Progress progress) {
        return switch (progress.state()) {
            case WAITING, DONE, FAILED, DENIED, EXPIRED, VOID -> new Nothing();
            case NEEDS_PERSON, STOPPED -> new Wait();
            case RUNNING, PAUSED -> whileRunning(progress);
        };
    }

    private static Next whileRunning(Progress progress) {
        var mark = progress.mark();
        if (mark.isBack() && isEndOfWayBack(progress)) {
            return new GiveUp();
        }
        if (!mark.isBack() && mark.step() > progress.steps()) {
            return new Finish();
        }
        return switch (progress.phase()) {
            case UNTOUCHED -> progress.stopAsked() ? new Stop() : new Begin(mark);
            case INTENDED, UNKNOWN -> new FindOut(mark);
            case ACTED -> new Prove(mark);
            case FAILED, ACTED_IN_VAIN -> new Ask(mark);
            case GIVEN_UP -> new GiveUp();
        };
    }

    private static boolean isEndOfWayBack(Progress progress) {
        var step = progress.mark().step();
        return step < 1 || progress.plan().isPastRepair(step) || progress.stays(step);
    }
}
