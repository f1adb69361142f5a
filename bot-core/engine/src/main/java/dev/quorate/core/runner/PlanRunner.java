package dev.quorate.core.runner;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.notice.AbortedRunText;
import dev.quorate.core.notice.CompletedRunText;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.notice.SetAsideDataText;
import dev.quorate.core.observe.AbsentHostPoller;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.HaltCode;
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
    private final ClusterReader cluster;
    private final RunContext context;
    private final BooleanSupplier isShuttingDown;
    /// The sequence number of the last event when the plan's supporters were last checked.
    private long approvedSequence;

    PlanRunner(
            Permit permit,
            RunId run,
            ManagedCluster managed,
            ClusterReader cluster,
            AbsentHostPoller absent,
            RunContext context) {
        this.permit = permit;
        this.run = run;
        this.cluster = cluster;
        this.context = context;
        recorder = context.recorder();
        approvers = context.approvers();
        clock = context.clock();
        isShuttingDown = context.goingDown();
        haltHandler = new HaltHandler(run, recorder, cluster, context.revisionTracker(), context.planners(), clock);
        stepRunner = new StepRunner(permit, run, managed, cluster, absent, context, haltHandler);
    }

    /// Returns when the run is over, waits for a person, or was parked because the bot goes down.
    void execute() {
        try (stepRunner) {
            var lastEvent = recorder.entries(run).getLast().event();
            if (!isShuttingDown.getAsBoolean()
                    && checkApprovers(recorder.progress(run)) instanceof StepOutcome.AtRest) {
                return;
            }
            if (lastEvent instanceof RunEvent.RetryAsked || lastEvent instanceof RunEvent.Resumed) {
                stepRunner.prepareResume(recorder.progress(run));
            }
            var outcome = continueRun(new StepOutcome.Continue(), lastEvent instanceof RunEvent.RetryAsked);
            while (!(outcome instanceof StepOutcome.AtRest)) {
                outcome = continueRun(outcome, false);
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
                    HaltCode.INTERNAL_ERROR,
                    "I hit an internal error (" + e.getClass().getSimpleName() + "), and stopped the run.",
                    true);
        }
    }

    /// Checks the approvers again, whether the run got here by a vote, a command or after a crash. Giving up and
    /// leaving everything as it is needs no approval.
    private StepOutcome checkApprovers(RunProgress progress) {
        var objection = NextRunAction.of(progress) instanceof NextRunAction.EndRollback
                ? Optional.<String>empty()
                : approvers.findObjection(progress, cluster.inventory().rooms());
        approvedSequence = progress.sequence();
        return objection.isPresent()
                ? haltHandler.halt(progress, HaltCode.APPROVAL_LAPSED, objection.get())
                : new StepOutcome.Continue();
    }

    /// Checks the approvers again right before the first change, if anything has happened since execution began.
    private StepOutcome beginStep(RunProgress progress, Mark mark) throws InterruptedException {
        var isCheckDue = !mark.isUndo() && progress.isFirstChange(mark) && progress.sequence() != approvedSequence;
        if (isCheckDue && checkApprovers(progress) instanceof StepOutcome.AtRest halted) {
            return halted;
        }
        return stepRunner.begin(progress, mark);
    }

    /// Takes one turn of the run loop. `previous` is the outcome of the turn before.
    private StepOutcome continueRun(StepOutcome previous, boolean isRetry) throws InterruptedException {
        var progress = recorder.progress(run);
        if (!permit.digest().equals(progress.digest())) {
            throw new IllegalStateException("the permit is for another plan");
        }
        var next = NextRunAction.of(progress);
        if (isShuttingDown.getAsBoolean() && !isIdle(next)) {
            parkForShutdown();
            return new StepOutcome.AtRest();
        }
        return switch (next) {
            case NextRunAction.BeginStep(var mark) -> beginStep(progress, mark);
            case NextRunAction.VerifyStep(var mark) ->
                isRetry ? stepRunner.verifyAfterRetry(mark) : stepRunner.verify(mark);
            case NextRunAction.ResolveUnknown(var mark) -> stepRunner.resolveUnknown(mark);
            case NextRunAction.Stop _ -> {
                recorder.append(run, new RunEvent.Stopped(HaltedRunText.describeStop(progress)));
                yield new StepOutcome.AtRest();
            }
            case NextRunAction.AskPerson(var mark) when isPlanReasonGone(progress, mark) -> haltHandler.abortRun();
            case NextRunAction.AskPerson _ ->
                stepRunner.escalateFailure(
                        progress, previous instanceof StepOutcome.Failed(var failure) ? failure : StepFailure.RECORDED);
            case NextRunAction.Finish _ ->
                closeRun(RunState.DONE, CompletedRunText.describe(progress, recorder.entries(run), clock.now()));
            case NextRunAction.EndRollback _ -> finishAbort(progress);
            case NextRunAction.WaitForPerson _, NextRunAction.Nothing _ -> new StepOutcome.AtRest();
        };
    }

    /// Whether the failed check is the plan's reason, and still fails for good. The bot then aborts the run itself,
    /// so that the stopped members do not wait for a person.
    private boolean isPlanReasonGone(RunProgress progress, Mark mark) throws InterruptedException {
        var step = permit.plan().step(mark.step());
        var reason = (step.changes() ? step.before() : step.after()).reason();
        return !mark.isUndo()
                && reason.isPresent()
                && progress.passedPointsOfNoReturn().isEmpty()
                && reason.get().on(observeWithData()) instanceof Verdict.Not(_, var hopeless)
                && hopeless;
    }

    /// A run that the bot has aborted and wholly undone ends as void, and not as failed.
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
    private StepOutcome finishAbort(RunProgress progress) throws InterruptedException {
        var seen = observeWithData();
        var stopped = stepRunner.findLeftStopped(progress, seen);
        BooleanSupplier mayAct = () -> progress.phase() != RunProgress.StepPhase.GIVEN_UP
                && approvers
                        .findObjection(progress, cluster.inventory().rooms())
                        .isEmpty();
        var locks = stepRunner.lockLeftStopped(progress, mayAct, seen);
        var dependents = stepRunner.restoreDependents(progress, mayAct);
        var summary = Sentences.joinLines(
                        stepRunner.describeLossAfterAbort(progress, seen),
                        AbortedRunText.describeAfterAbort(progress, recorder.entries(run), stopped.keySet()) + " "
                                + HealthText.describeNow(seen) + describeSelfAbort() + dependents,
                        SetAsideDataText.of(permit.plan(), recorder.entries(run))
                                + AbortedRunText.describeWorkAfterAbort(progress)
                                + AbortedRunText.describeHostOnlyData(seen, stopped)
                                + SetAsideDataText.describeStrandedWrites(seen)
                                + locks)
                + haltHandler.adviseAfterEnd(seen);
        if (isFullySelfAborted(progress)) {
            return haltHandler.voidPlan(HaltCode.CLUSTER_CHANGED, summary);
        }
        return closeRun(RunState.FAILED, summary);
    }

    private static boolean isIdle(NextRunAction next) {
        return next instanceof NextRunAction.Nothing
                || next instanceof NextRunAction.WaitForPerson
                || next instanceof NextRunAction.Stop;
    }

    private StepOutcome closeRun(RunState state, String summary) {
        stepRunner.lastObservation().ifPresent(this::followMembers);
        if (state == RunState.DONE) {
            stepRunner.lastObservation().ifPresent(context.revisionTracker()::noteMachines);
        }
        recorder.append(run, new RunEvent.Closed(state, summary));
        return new StepOutcome.AtRest();
    }

    /// Without the watch, the next observation may be that of an outage, which has no member list.
    private void followMembers(ClusterState seen) {
        var withPast = context.revisionTracker().addClusterHistory(seen, cluster.inventory());
        var _ = context.members().follow(withPast, cluster);
    }

    private void parkForShutdown() {
        var progress = recorder.progress(run);
        if (progress.state() == RunState.RUNNING) {
            recorder.append(run, new RunEvent.Parked(HaltedRunText.of(progress)));
        }
    }
}
