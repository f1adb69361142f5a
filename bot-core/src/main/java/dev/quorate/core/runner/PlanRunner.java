package dev.quorate.core.runner;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.notice.AbortedRunText;
import dev.quorate.core.notice.CompletedRunText;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.notice.SetAsideDataText;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterPorts;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.NextRunAction;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes one permitted plan: asks `NextRunAction` what to do, and does it, until the run is over or waits for a
/// person. Cannot be created without a Permit.
final class PlanRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PlanRunner.class);

    private final Permit permit;
    private final RunId run;
    private final RunRecorder recorder;
    private final Clock clock;
    private final StepRunner stepRunner;
    private final HaltHandler haltHandler;
    private final ApproverVerifier approvers;
    private final ClusterPorts cluster;
    private final BooleanSupplier isShuttingDown;
    /// The sequence number of the last event when the plan's supporters were last checked.
    private long approvedSequence;

    PlanRunner(Permit permit, RunId run, ClusterPorts cluster, RunContext context) {
        this.permit = permit;
        this.run = run;
        this.cluster = cluster;
        recorder = context.recorder();
        approvers = context.approvers();
        clock = context.clock();
        isShuttingDown = context.goingDown();
        haltHandler = new HaltHandler(run, recorder, cluster, context.revisionTracker(), context.planners(), clock);
        stepRunner = new StepRunner(permit.plan(), run, cluster, context, haltHandler);
    }

    /// Returns when the run is over, waits for a person, or was parked because the bot goes down.
    void execute() {
        try (stepRunner) {
            var lastEvent = recorder.entries(run).getLast().event();
            var onward = isShuttingDown.getAsBoolean() || passesApproverCheck(recorder.progress(run));
            if (onward && (lastEvent instanceof RunEvent.RetryAsked || lastEvent instanceof RunEvent.Resumed)) {
                stepRunner.prepareResume(recorder.progress(run));
            }
            for (var isRetry = lastEvent instanceof RunEvent.RetryAsked; onward; isRetry = false) {
                onward = continueRun(recorder.progress(run), isRetry);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            parkForShutdown();
        } catch (AuditRecord.StoreException e) {
            LOG.error("run {} is halted: its record cannot be written", run, e);
            var text = "Run " + run + " is halted, because I cannot write the audit record: " + e.getMessage()
                    + ". I never run a step without recording it. Once that is fixed, the run continues within a"
                    + " minute.";
            recorder.reportFailure(run, text);
        } catch (RuntimeException e) {
            LOG.error("run {} met a bug", run, e);
            var _ = haltHandler.askPerson(
                    "I hit an internal error (" + e.getClass().getSimpleName() + "), and stopped the run.");
        }
    }

    /// Checks the approvers again, whether the run got here by a vote, a command or after a crash. Giving up and
    /// leaving everything as it is needs no approval.
    private boolean passesApproverCheck(RunProgress progress) {
        var objection = NextRunAction.of(progress) instanceof NextRunAction.EndRollback
                ? Optional.<String>empty()
                : approvers.findObjection(progress, cluster.inventory().rooms());
        objection.ifPresent(why -> haltHandler.halt(progress, why));
        approvedSequence = progress.sequence();
        return objection.isEmpty();
    }

    /// Repeats the check right before the first change, if anything has happened since execution began.
    private boolean mayBegin(RunProgress progress, Mark mark) {
        return mark.isUndo()
                || !progress.isFirstChange(mark)
                || progress.sequence() == approvedSequence
                || passesApproverCheck(progress);
    }

    private boolean continueRun(RunProgress progress, boolean isRetry) throws InterruptedException {
        if (!permit.digest().equals(progress.digest())) {
            throw new IllegalStateException("the permit is for another plan");
        }
        var next = NextRunAction.of(progress);
        if (isShuttingDown.getAsBoolean() && !isIdle(next)) {
            parkForShutdown();
            return false;
        }
        return switch (next) {
            case NextRunAction.BeginStep(var mark) -> mayBegin(progress, mark) && stepRunner.begin(progress, mark);
            case NextRunAction.VerifyStep(var mark) ->
                isRetry ? stepRunner.verifyAfterRetry(mark) : stepRunner.verify(mark);
            case NextRunAction.ResolveUnknown(var mark) -> stepRunner.resolveUnknown(mark);
            case NextRunAction.Stop _ -> {
                recorder.append(run, new RunEvent.Stopped(HaltedRunText.describeStop(progress)));
                yield false;
            }
            case NextRunAction.AskPerson(var mark) when isPlanReasonGone(progress, mark) -> haltHandler.abortRun();
            case NextRunAction.AskPerson _ -> stepRunner.escalateFailure(progress);
            case NextRunAction.Finish _ ->
                closeRun(RunState.DONE, CompletedRunText.describe(progress, recorder.entries(run), clock.now()));
            case NextRunAction.EndRollback _ -> finishAbort(progress);
            case NextRunAction.WaitForPerson _, NextRunAction.Nothing _ -> false;
        };
    }

    /// Repeats a failed check that is the plan's reason. No retry brings a reason back, and the members that were
    /// stopped for it should not wait for a person.
    private boolean isPlanReasonGone(RunProgress progress, Mark mark) throws InterruptedException {
        var step = permit.plan().step(mark.step());
        var reason = (step.changes() ? step.before() : step.after()).reason();
        return !mark.isUndo()
                && reason.isPresent()
                && progress.passedPointsOfNoReturn().isEmpty()
                && reason.get().on(observeWithData()) instanceof Verdict.Not(_, var hopeless)
                && hopeless;
    }

    /// A plan whose reason has gone has not failed, provided that all of it was undone.
    private boolean isFullySelfAborted(RunProgress progress) {
        return progress.mark().step() < 1
                && progress.left().isEmpty()
                && !describeSelfAbort().isEmpty();
    }

    private String describeSelfAbort() {
        var why = "";
        for (var entry : recorder.entries(run)) {
            if (entry.event() instanceof RunEvent.Failed failed) {
                why = failed.why();
            } else if (entry.event().equals(RunEvent.AbortAsked.BY_QUORATE)) {
                return " I aborted the run myself: " + Sentences.withFullStop(why);
            }
        }
        return "";
    }

    private ClusterState observeWithData() throws InterruptedException {
        return new Observer(clock)
                .observe(cluster, new Purpose.ForDecision(permit.plan().focus()), Set.of(Detail.ALL_STORED_DATA));
    }

    /// Ends an aborted run. It reports members that must not be started now, because undoing steps may leave a
    /// majority that lacks data which another host has.
    private boolean finishAbort(RunProgress progress) throws InterruptedException {
        var seen = observeWithData();
        var stopped = stepRunner.findLeftStopped(progress, seen);
        BooleanSupplier mayAct = () -> progress.phase() != RunProgress.StepPhase.GIVEN_UP
                && approvers
                        .findObjection(progress, cluster.inventory().rooms())
                        .isEmpty();
        var dependents = stepRunner.restoreDependents(progress, mayAct);
        return closeRun(
                isFullySelfAborted(progress) ? RunState.VOID : RunState.FAILED,
                Sentences.joinLines(
                        AbortedRunText.describeAfterAbort(progress, stopped.keySet()) + " "
                                + HealthText.describeNow(seen) + describeSelfAbort() + dependents,
                        SetAsideDataText.of(permit.plan(), recorder.entries(run))
                                + AbortedRunText.describeWorkAfterAbort(progress)
                                + AbortedRunText.describeHostOnlyData(seen, stopped)
                                + SetAsideDataText.describeStrandedWrites(seen)));
    }

    private static boolean isIdle(NextRunAction next) {
        return next instanceof NextRunAction.Nothing
                || next instanceof NextRunAction.WaitForPerson
                || next instanceof NextRunAction.Stop;
    }

    private boolean closeRun(RunState state, String summary) {
        recorder.append(run, new RunEvent.Closed(state, summary));
        return false;
    }

    private void parkForShutdown() {
        var progress = recorder.progress(run);
        if (progress.state() == RunState.RUNNING) {
            recorder.append(run, new RunEvent.Parked(HaltedRunText.of(progress)));
        }
    }
}
