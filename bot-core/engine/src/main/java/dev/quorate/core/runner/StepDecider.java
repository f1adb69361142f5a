package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.RefusedStartText;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.plan.Readiness;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RebootRecovery;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.StateDrift;
import dev.quorate.core.run.UndoReview;
import dev.quorate.core.runner.StepDecision.Act;
import dev.quorate.core.runner.StepDecision.Defer;
import dev.quorate.core.runner.StepDecision.Drift;
import dev.quorate.core.runner.StepDecision.Fail;
import dev.quorate.core.runner.StepDecision.Halt;
import dev.quorate.core.runner.StepDecision.MoveLeaderAgain;
import dev.quorate.core.runner.StepDecision.RedoAfterReboot;
import dev.quorate.core.runner.StepDecision.Report;
import dev.quorate.core.runner.StepDecision.SkipUndo;
import dev.quorate.core.runner.StepDecision.Verified;
import dev.quorate.core.runner.StepDecision.Verify;
import dev.quorate.core.runner.StepDecision.VoidPlan;
import dev.quorate.core.runner.StepDecision.Wait;
import dev.quorate.core.runner.StepDecision.Yield;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Decides whether a step may act, and what the answer to its action means. It reads more where the first observation
/// is not enough, and cannot act.
final class StepDecider {
    /// How long the check before a step may take to become true.
    private static final Duration PRECONDITION_WAIT = Duration.ofSeconds(10);
    /// The same before a member is blocked: somebody's own defragmentation, or a snapshot, has to end first.
    private static final Duration BLOCKING_STEP_WAIT = Duration.ofMinutes(5);

    private static final String RESTORE_HAS_SERVED =
            "The restored cluster has had a leader, so clients may have written to it. An undo"
                    + " would lose those writes, so I do not continue the rollback.";

    private final StepContext run;
    private final PreflightGate preflight;
    private final HistoryGuard history;
    private final NotNowPauses notNowPauses;

    /// The wait for a step's unmet precondition. It spans several turns of the run loop.
    private Optional<PollTimer> preconditionTimer = Optional.empty();

    StepDecider(StepContext run, PreflightGate preflight, HistoryGuard history, NotNowPauses notNowPauses) {
        this.run = run;
        this.preflight = preflight;
        this.history = history;
        this.notNowPauses = notNowPauses;
    }

    /// Decides about a step that has not been attempted. The first rule that applies wins.
    StepDecision beforeAction(RunProgress progress, StepAttempt attempt, ClusterState seen)
            throws InterruptedException {
        var mark = attempt.mark();
        var observer = run.observer();
        if (RebootHandler.hasReboot(progress, seen)) {
            return new RedoAfterReboot();
        }
        var unexplained = StateDrift.findBlocking(progress, Fingerprint.of(seen));
        if (!unexplained.isEmpty()) {
            return run.isStopRequested() ? new Yield() : new Drift(seen, unexplained);
        }
        if (attempt.hasNothingToUndo()) {
            return new Verified("nothing to undo", seen, true, true);
        }
        var verdict = attempt.verify(seen);
        if (attempt.requiredHoldTime().isZero() && verdict instanceof Verdict.Holds(var words)) {
            return new Verified(words, seen, attempt.step().changes(), true);
        }
        if (attempt.isReadOnly()) {
            return verdict instanceof Verdict.Unchecked(var why) ? Verified.unchecked(why, seen) : new Verify();
        }
        if (attempt.undoesRestore() && attempt.hasRestoreServed(observer.withAllData(observer.observeAll()))) {
            return new Halt(HaltCode.UNDO_WOULD_LOSE_WRITES, RESTORE_HAS_SERVED, false);
        }
        if (mark.isUndo()) {
            var comparesData = attempt.setsDataAside() && ClusterHealth.of(seen) instanceof ClusterHealth.Clear;
            var judged = comparesData ? observer.withHostData(seen) : seen;
            switch (new UndoReview(attempt.plan(), progress.left(), judged).judge(mark.step())) {
                case UndoReview.Harmful(var why) -> {
                    return new SkipUndo(why);
                }
                case UndoReview.Unknown(var why) -> {
                    return onObjection(progress, seen, why);
                }
                case UndoReview.Harmless _ -> {}
            }
        }
        var objection = attempt.findObjection(seen);
        if (objection.isPresent()) {
            return onGuardObjection(progress, attempt, seen, objection.get());
        }
        if (!mark.isUndo() && RebootRecovery.evaluateNextPrecondition(progress, seen) instanceof Verdict.Not unmet) {
            return onUnmetPrecondition(progress, attempt, seen, unmet);
        }
        return afterLastReadings(progress, attempt, seen);
    }

    private StepDecision onGuardObjection(RunProgress progress, StepAttempt attempt, ClusterState seen, String why)
            throws InterruptedException {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.leader().isNobody()) {
            // Wait for a leader, because an election takes seconds and needs no person.
            return onUnmetPrecondition(progress, attempt, seen, new Verdict.Not(why, false));
        }
        return RebootHandler.hasLeadReturned(progress, seen)
                ? new MoveLeaderAgain(seen, why)
                : onObjection(progress, seen, why);
    }

    /// Checks the data and runs the preflight checks, where they are due. Both run at once, because each mostly
    /// waits.
    private StepDecision afterLastReadings(RunProgress progress, StepAttempt attempt, ClusterState seen)
            throws InterruptedException {
        var mark = attempt.mark();
        history.noteEarlierData(progress, seen);
        var readsHistory = history.isDue(progress, attempt, seen);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var readiness =
                    preflight.isDue(progress, mark) ? threads.submit(() -> preflight.checkFrom(mark, seen)) : null;
            var loss = readsHistory ? history.prepare(progress, mark, seen) : Optional.<String>empty();
            if (loss.isPresent()) {
                return failOrVoid(progress, StepFailure.DATA_MISSING, loss.get());
            }
            if (readiness != null) {
                return afterPreflight(progress, BatchRunner.await(readiness));
            }
        }
        // Reading takes time, so the step begins again, with a new observation if this one has aged.
        return readsHistory || run.isStopRequested() ? new Yield() : new Act(seen);
    }

    StepDecision onObjection(RunProgress progress, ClusterState seen, String why) throws InterruptedException {
        return waitForAbsentHost(seen, new Yield())
                .orElseGet(() -> failOrVoid(progress, StepFailure.of(HaltCode.PRECONDITION_FAILED), why));
    }

    private StepDecision onUnmetPrecondition(
            RunProgress progress, StepAttempt attempt, ClusterState seen, Verdict.Not unmet)
            throws InterruptedException {
        if (unmet.hopeless()) {
            return run.hasRebooted()
                    ? new Yield()
                    : failOrVoid(progress, StepFailure.of(HaltCode.PRECONDITION_FAILED, true), unmet.why());
        }
        if (preconditionTimer.isEmpty()) {
            if (attempt.blocksMember()) {
                run.reportProgress(
                        attempt.mark(), "waiting up to " + Amounts.inWords(BLOCKING_STEP_WAIT) + ": " + unmet.why());
            }
            preconditionTimer = Optional.of(
                    new PollTimer(run.clock(), attempt.blocksMember() ? BLOCKING_STEP_WAIT : PRECONDITION_WAIT));
        }
        var timer = preconditionTimer.orElseThrow();
        return timer.hasTimeLeft()
                ? new Wait(timer.nextPause(), new Yield())
                : onObjection(progress, seen, unmet.why());
    }

    /// Resets the wait for a precondition, so that the next one gets its whole time.
    void endPreconditionWait() {
        preconditionTimer = Optional.empty();
    }

    /// A preflight check takes time, so the step begins again after it, with a new observation if this one has aged.
    private StepDecision afterPreflight(RunProgress progress, Readiness readiness) throws InterruptedException {
        if (readiness.isReady()) {
            return new Yield();
        }
        var why = "a preflight check failed, so the plan could not finish. " + readiness.causes() + " "
                + readiness.cures();
        var failure =
                failOrVoid(progress, StepFailure.of(HaltCode.PREFLIGHT_FAILED), why.substring(0, why.length() - 1));
        return waitForAbsentHost(run.observer().observeAll(), new Yield()).orElse(failure);
    }

    /// Before anything was changed the plan is simply void; later a person has to decide.
    private static StepDecision failOrVoid(RunProgress progress, StepFailure failure, String why) {
        return (progress.hasChangedAnything() || progress.mark().isUndo())
                ? new Fail(failure, why, false)
                : new VoidPlan(failure.code(), "Nothing was changed: " + why + ". Ask again for a new plan.");
    }

    /// Decides what the answer to an action means. `notes` are added to those of a success.
    StepDecision afterAction(StepAttempt attempt, CallOutcome outcome, List<String> notes) throws InterruptedException {
        var mark = attempt.mark();
        return switch (outcome) {
            case CallOutcome.Done(var said) ->
                new Report(new RunEvent.Acted(
                        mark, Stream.concat(said.stream(), notes.stream()).toList()));
            case CallOutcome.Unknown(var why) -> new Report(new RunEvent.Unknown(mark, why));
            case CallOutcome.NotNow(var why) ->
                run.isStopRequested() ? new Report(new RunEvent.NotDone(mark, why)) : defer(why);
            case CallOutcome.Refused(var why) ->
                afterRefusal(attempt, why, run.observer().observeAgain());
        };
    }

    private StepDecision defer(String why) {
        var earlier = run.progress().deferrals();
        var pause = notNowPauses.nextPause(earlier);
        return pause.isPresent()
                ? new Defer(why, pause.get())
                : new Fail(
                        StepFailure.of(HaltCode.ACTION_REFUSED),
                        why.replaceFirst("\\.$", "") + ", " + (earlier + 1) + " times",
                        false);
    }

    private StepDecision afterRefusal(StepAttempt attempt, String why, ClusterState seen) throws InterruptedException {
        if (attempt.verify(seen) instanceof Verdict.Holds) {
            return new Report(new RunEvent.Acted(attempt.mark(), List.of(why)));
        }
        var failure = StepFailure.of(HaltCode.ACTION_REFUSED);
        // Do not wait and try a defragmentation again, because it may have crashed the member.
        if (attempt.blocksMember()) {
            return new Fail(failure, why, false);
        }
        return waitForAbsentHost(seen, run.retryOrFail(attempt, failure, why))
                .orElseGet(() -> new Fail(failure, why, false));
    }

    /// Decides about a start that the gate has refused. An undo skips it, so that the run can end and another plan
    /// can help. Any other step fails, unless a host that is away can still bring the missing fact.
    StepDecision afterBlockedStart(StepAttempt attempt, ActionExecutor.Blocked blocked, ClusterState seen)
            throws InterruptedException {
        var mark = attempt.mark();
        var why = RefusedStartText.describeHalt(blocked.host(), blocked.verdict());
        var isFactMissing = blocked.verdict() instanceof StartVerdict.Unknown;
        if (isFactMissing && run.isStopRequested()) {
            return new Report(new RunEvent.NotDone(mark, why));
        }
        if (mark.isUndo()
                && attempt.actions().getLast().equals(blocked.action())
                && seen.supervisor(blocked.host()).isPresent()) {
            return new Verified(RefusedStartText.describeSkippedStart(blocked.host()), seen, false, true);
        }
        var advisesAbort = !mark.isUndo() && RefusedStartText.advisesAbort(blocked.verdict());
        var failure = new StepFailure(
                HaltCode.START_REFUSED, advisesAbort ? StepFailure.Advice.ABORT : StepFailure.Advice.RETRY);
        var fail = new Fail(failure, why, false);
        return isFactMissing
                ? waitForAbsentHost(seen, run.retryOrFail(attempt, failure, why))
                        .orElse(fail)
                : fail;
    }

    /// Returns a way to go on with `then`, if the obstacle in this observation may come from a host that has rebooted
    /// or is away.
    private Optional<StepDecision> waitForAbsentHost(ClusterState seen, StepDecision then) throws InterruptedException {
        if (run.hasRebooted()) {
            return Optional.of(then);
        }
        return run.absenceWait().shouldWait(run.progress(), seen)
                ? Optional.of(new Wait(AbsenceWait.POLL_PAUSE, then))
                : Optional.empty();
    }
}
