package dev.quorate.core.runner;

import dev.quorate.core.port.Clock;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.util.function.BooleanSupplier;

/// What the decisions of one run can see: its audit record, its cluster and the time.
record StepContext(
        RunId id,
        RunRecorder recorder,
        RunObserver observer,
        AbsenceWait absenceWait,
        Clock clock,
        BooleanSupplier goingDown) {
    /// How often to try a step whose action is proven not to have happened. Repeating does not fix something that
    /// fails the same way each time.
    private static final int MAX_TRIES = 3;

    RunProgress progress() {
        return recorder.progress(id);
    }

    boolean isShuttingDown() {
        return goingDown.getAsBoolean();
    }

    /// An observation takes time, and somebody may have said stop meanwhile.
    boolean isStopRequested() {
        return isShuttingDown() || progress().stopAsked();
    }

    /// Reads all hosts, because a reboot of any of them may be why a step fails.
    boolean hasRebooted() throws InterruptedException {
        var progress = progress();
        return !progress.mark().isUndo() && RebootHandler.hasReboot(progress, observer.observeWithLostHosts());
    }

    void reportProgress(Mark mark, String how) {
        recorder.append(id, new RunEvent.Advanced(mark, how));
    }

    /// Decides about an action that has not happened. It gets a few tries. Then a person decides, and is shown the
    /// last answer.
    StepDecision retryOrFail(StepAttempt attempt, StepFailure failure, String why) {
        var progress = progress();
        if (attempt.blocksMember() && wasCallInterrupted()) {
            var text = "the defragmentation was interrupted: " + why
                    + ". Read the journal of etcd on that host before you say `retry`";
            return new StepDecision.Fail(StepFailure.of(HaltCode.ACTION_WITHOUT_EFFECT), text, false);
        }
        if (progress.misses() + 1 < MAX_TRIES) {
            return new StepDecision.Report(new RunEvent.NotDone(attempt.mark(), why));
        }
        var answered = progress.phase() == RunProgress.StepPhase.UNKNOWN ? "; last answer: " + progress.last() : "";
        return new StepDecision.Fail(failure, "it had no effect in " + MAX_TRIES + " tries: " + why + answered, false);
    }

    /// Whether our call went out and got no result, and nobody has asked for another since. It may be what has killed
    /// the member, so it is not repeated unasked.
    private boolean wasCallInterrupted() {
        return recorder.eventsNewestFirst(id)
                .takeWhile(event -> !(event instanceof RunEvent.Intended || event instanceof RunEvent.RetryAsked))
                .anyMatch(RunEvent.Unknown.class::isInstance);
    }
}
