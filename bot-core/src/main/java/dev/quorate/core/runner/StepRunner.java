package dev.quorate.core.runner;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Evidence;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.RefusedStartText;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.notice.SetAsideDataText;
import dev.quorate.core.observe.PreflightRunner;
import dev.quorate.core.observe.access.ClusterPorts;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RebootRecovery;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.StateDrift;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Executes one step at a time: observe, check, record the intention, act, record the outcome, observe until the step
/// is verified. Each method returns whether the run continues.
public final class StepRunner implements AutoCloseable {
    /// How long a difference may last before it counts as real. It may be an election, or a unit between two
    /// states.
    public static final Duration DRIFT_GRACE = Duration.ofSeconds(5);

    /// How long the check before a step may take to become true.
    private static final Duration PRECONDITION_WAIT = Duration.ofSeconds(10);
    /// The same before a member is blocked: somebody's own defragmentation, or a snapshot, has to end first.
    private static final Duration BLOCKING_STEP_WAIT = Duration.ofMinutes(5);

    /// How long to investigate an unknown outcome before asking a person.
    private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(60);

    /// How often to try a step whose action had an unknown outcome and is proven not to have happened. Repeating does
    /// not fix something that fails the same way each time.
    private static final int MAX_TRIES = 3;

    /// How often a wait for a blocked member reports that its reason has changed.
    private static final int MAX_WAIT_REPORTS = 5;

    private final Plan plan;
    private final RunId run;
    private final RunRecorder recorder;
    private final Clock clock;
    private final BooleanSupplier isShuttingDown;
    private final RunObserver observer;
    private final StartGuard startGuard;
    private final ActionExecutor executor;
    private final PreflightGate preflight;
    private final JournalRecorder journal;
    private final AbsenceWait absenceWait;
    private final RebootHandler rebootHandler;
    private final HaltHandler haltHandler;
    private final NotNowPauses retryBackoff;
    /// Whether the check that has just failed will not hold by waiting.
    private boolean isFailurePermanent;
    /// Whether a start was just refused to protect data. The cure for that is another plan.
    private boolean isAbortAdvised;

    /// The wait for a step's unmet precondition. It spans several iterations of the run loop.
    private Optional<PollTimer> preconditionTimer = Optional.empty();

    StepRunner(Plan plan, RunId run, ClusterPorts cluster, RunContext context, HaltHandler haltHandler) {
        this.plan = plan;
        this.run = run;
        this.recorder = context.recorder();
        this.clock = context.clock();
        this.isShuttingDown = context.goingDown();
        this.observer = new RunObserver(plan, cluster, clock);
        var past = context.revisionTracker();
        this.startGuard = new StartGuard(
                plan,
                observer,
                seen -> past.addClusterHistory(seen, cluster.inventory()),
                clock,
                this::isStopRequested);
        this.executor = new ActionExecutor(cluster, startGuard);
        this.retryBackoff = new NotNowPauses(clock);
        this.preflight = new PreflightGate(plan, new PreflightRunner(cluster.etcd(), cluster.hosts()), clock);
        this.journal = new JournalRecorder(
                run, cluster.hosts(), recorder, context.store().spool());
        this.haltHandler = haltHandler;
        this.absenceWait = new AbsenceWait(
                clock, how -> reportProgress(recorder.progress(run).mark(), how));
        this.rebootHandler = new RebootHandler(plan, run, recorder, observer, executor, clock);
    }

    /// Begins a step that has not been attempted yet.
    boolean begin(RunProgress progress, Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var seen = awaitNoDrift(progress, mark);
        if (RebootHandler.hasReboot(progress, seen)) {
            return handleReboot(mark);
        }
        var unexplained = StateDrift.findBlocking(progress, seen.fingerprint());
        if (!unexplained.isEmpty()) {
            return isStopRequested() || haltHandler.onDrift(progress, seen, unexplained);
        }
        if (attempt.hasNothingToUndo()) {
            return recordVerified(mark, "nothing to undo", seen, true);
        }
        if (attempt.requiredHoldTime().isZero() && attempt.verify(seen) instanceof Verdict.Holds(var words)) {
            return recordVerified(mark, words, seen, attempt.step().changes());
        }
        return attempt.isReadOnly() ? verify(mark) : checkAndAct(progress, attempt, seen);
    }

    private boolean checkAndAct(RunProgress progress, StepAttempt attempt, ClusterState seen)
            throws InterruptedException {
        if (attempt.undoesRestore() && attempt.hasRestoreServed(observer.withAllData(observer.observeAll()))) {
            return haltHandler.haltUndo(
                    "The restored cluster has had a leader, so clients may have written to it. An undo"
                            + " would lose those writes, so I do not continue the rollback.");
        }
        var objection = attempt.findObjection(seen);
        if (objection.isPresent()) {
            return rebootHandler.moveLeaderAgain(progress, seen)
                    || pauseIfHostAway(seen)
                    || failOrVoid(progress, attempt.mark(), objection.get(), false);
        }
        if (!attempt.mark().isUndo()
                && RebootRecovery.evaluateNextPrecondition(progress, seen) instanceof Verdict.Not(var why, var never)) {
            return (never ? hasRebooted() : pauseForRetry(attempt, why, seen))
                    || failOrVoid(progress, attempt.mark(), why, never);
        }
        if (preflight.isDue(progress, attempt.mark())) {
            return runPreflight(progress, attempt.mark(), seen);
        }
        return isStopRequested() || act(attempt, seen);
    }

    /// A preflight check takes time, so the run loop begins the step again, with a new observation if this one has
    /// aged.
    private boolean runPreflight(RunProgress progress, Mark mark, ClusterState seen) throws InterruptedException {
        var readiness = preflight.checkFrom(mark, seen);
        var why = "a preflight check failed, so the plan could not finish. " + readiness.causes() + " "
                + readiness.cures();
        return readiness.isReady()
                || pauseIfHostAway(observer.observeAll())
                || failOrVoid(progress, mark, why.substring(0, why.length() - 1), false);
    }

    /// Pauses so that the run loop observes again and repeats all checks of the step. Returns false once the time
    /// for that is up.
    private boolean pauseForRetry(StepAttempt attempt, String why, ClusterState seen) throws InterruptedException {
        if (attempt.blocksMember() && preconditionTimer.isEmpty()) {
            reportProgress(attempt.mark(), "waiting up to " + Amounts.inWords(BLOCKING_STEP_WAIT) + ": " + why);
        }
        var wait = preconditionTimer.orElseGet(
                () -> new PollTimer(clock, attempt.blocksMember() ? BLOCKING_STEP_WAIT : PRECONDITION_WAIT));
        preconditionTimer = Optional.of(wait);
        if (!wait.hasTimeLeft()) {
            return pauseIfHostAway(seen);
        }
        wait.pause();
        observer.invalidate();
        return true;
    }

    /// Pauses if the obstacle in this observation may come from a host that is away or has rebooted.
    private boolean pauseIfHostAway(ClusterState seen) throws InterruptedException {
        if (hasRebooted()) {
            return true;
        }
        if (!absenceWait.shouldWait(recorder.progress(run), seen)) {
            return false;
        }
        clock.pause(AbsenceWait.POLL_PAUSE);
        observer.invalidate();
        return true;
    }

    /// Reads all hosts, because a reboot of any of them may be why a step fails.
    private boolean hasRebooted() throws InterruptedException {
        var progress = recorder.progress(run);
        return !progress.mark().isUndo() && RebootHandler.hasReboot(progress, observer.observeWithLostHosts());
    }

    private boolean handleReboot(Mark mark) throws InterruptedException {
        journal.finishStep(mark);
        var progress = recorder.progress(run);
        return switch (rebootHandler.redoLostSteps(progress, absenceWait)) {
            case RebootHandler.Continue _ -> true;
            case RebootHandler.Stuck(var why) -> haltHandler.halt(progress, why);
        };
    }

    /// An observation takes time, and somebody may have said stop meanwhile. The run loop then halts on its next
    /// iteration.
    private boolean isStopRequested() {
        return isShuttingDown.getAsBoolean() || recorder.progress(run).stopAsked();
    }

    /// After `retry`, a unit that has ended for good since its start is started again. Waiting would not bring it up.
    boolean verifyAfterRetry(Mark mark) throws InterruptedException {
        var effects = moveTo(mark).action().effects();
        var seen = observer.observeAgain();
        var started = effects.starts().flatMap(_ -> effects.host());
        var ended = started.flatMap(seen::unit).filter(UnitFacts::stopped);
        return ended.isPresent()
                ? recordAndContinue(new RunEvent.NotDone(mark, ended.get().name() + " is not running"))
                : verify(mark);
    }

    /// Waits for the postcondition after the action, and follows the host's journal meanwhile if the step calls for
    /// it.
    boolean verify(Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var step = attempt.step();
        journal.startFollowing(mark, step.action());
        Optional<StepTimeout> begun = Optional.empty();
        Optional<Duration> holdsSince = Optional.empty();
        var since = clock.elapsed();
        while (true) {
            var seen = observer.observeDuringWait(since);
            var wait = begun.orElseGet(() -> new StepTimeout(step, seen, clock, how -> reportProgress(mark, how)));
            begun = Optional.of(wait);
            journal.flush(mark);
            switch (attempt.verifyAfterSuccess(seen)) {
                case Verdict.Holds(var words) -> {
                    holdsSince = holdsSince.or(() -> Optional.of(clock.elapsed()));
                    if (clock.elapsed().minus(holdsSince.get()).compareTo(attempt.requiredHoldTime()) >= 0) {
                        return recordVerified(mark, words, seen, false);
                    }
                    if (isStopRequested()) {
                        return true;
                    }
                }
                case Verdict.Not(var why, var never) -> {
                    holdsSince = Optional.empty();
                    // A step that only reads leaves nothing half done, even after an hour's wait for a learner.
                    if (attempt.isReadOnly() ? isStopRequested() : isShuttingDown.getAsBoolean()) {
                        return true;
                    }
                    var progress = recorder.progress(run);
                    var awaitsReturn = absenceWait.shouldWait(progress, seen) && !progress.stopAsked();
                    // A learner may take an hour to catch up, but not while nobody serves.
                    var isOutage = attempt.isReadOnly() && absenceWait.isQuorumOverdue(progress, seen);
                    var over = never || isOutage || (!wait.hasTimeLeft(seen) && !awaitsReturn);
                    if (RebootHandler.hasReboot(progress, seen) || (over && hasRebooted())) {
                        return handleReboot(mark);
                    }
                    if (over) {
                        journal.finishStep(mark);
                        isFailurePermanent = never;
                        var late = never || isOutage ? why : why + wait.describeTimeout();
                        return recordAndContinue(new RunEvent.Failed(mark, late, step.changes()));
                    }
                }
            }
            observer.invalidateHost(step.action());
            wait.pause();
        }
    }

    /// Finds out what happened to an intended action with an unknown outcome. Only reads.
    boolean resolveUnknown(Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var wait = new PollTimer(
                clock,
                attempt.blocksMember() ? Duration.ofSeconds(attempt.step().waitSeconds()) : OUTCOME_TIMEOUT);
        var since = clock.elapsed();
        Optional<Duration> clearSince = Optional.empty();
        var told = 0;
        while (true) {
            var seen = observer.observeDuringWait(since);
            switch (attempt.verify(seen)) {
                case Verdict.Holds(var words) -> {
                    return recordVerified(mark, words, seen, false);
                }
                case Verdict.Not(var why, _) -> {
                    var progress = recorder.progress(run);
                    if (RebootHandler.hasReboot(progress, seen)) {
                        return handleReboot(mark);
                    }
                    clearSince = attempt.canObserveEffect(seen)
                            ? clearSince.or(() -> Optional.of(clock.elapsed()))
                            : Optional.empty();
                    var notDoneAt = clearSince.map(clear -> clear.plus(attempt.noEffectTimeout(seen)));
                    if (notDoneAt.isPresent() && clock.elapsed().compareTo(notDoneAt.get()) >= 0) {
                        var started = attempt.describeStartedUnit(seen);
                        return started.isPresent()
                                ? recordAndContinue(new RunEvent.Acted(mark, List.of(started.get())))
                                : retryOrFail(mark, why);
                    }
                    if (isShuttingDown.getAsBoolean()) {
                        return true;
                    }
                    if (attempt.blocksMember()
                            && !why.equals(progress.last())
                            && !attempt.canObserveEffect(seen)
                            && ++told <= MAX_WAIT_REPORTS) {
                        reportProgress(mark, why);
                    }
                    if ((attempt.blocksMember() || !absenceWait.shouldWait(progress, seen)) && !wait.hasTimeLeft()) {
                        var doubt = "I cannot tell whether " + mark + " happened: " + why + ".";
                        return haltHandler.askPerson(Sentences.joinLines(doubt, HaltedRunText.of(progress, seen)));
                    }
                }
            }
            observer.invalidateHost(attempt.action());
            wait.pause();
        }
    }

    /// Retries a few times. Then a person decides, and is shown the last answer.
    private boolean retryOrFail(Mark mark, String why) {
        var progress = recorder.progress(run);
        if (new StepAttempt(plan, mark).blocksMember() && wasCallInterrupted()) {
            var failure = "the defragmentation was interrupted: " + why
                    + ". Read the journal of etcd on that host before you say `retry`";
            return recordAndContinue(new RunEvent.Failed(mark, failure, false));
        }
        if (progress.misses() + 1 < MAX_TRIES) {
            return recordAndContinue(new RunEvent.NotDone(mark, why));
        }
        var answered = progress.phase() == RunProgress.StepPhase.UNKNOWN ? "; last answer: " + progress.last() : "";
        return recordAndContinue(
                new RunEvent.Failed(mark, "it had no effect in " + MAX_TRIES + " tries: " + why + answered, false));
    }

    /// Whether our call went out and got no result, and nobody has asked for another since. It may be what has killed
    /// the member, so it is not repeated unasked.
    private boolean wasCallInterrupted() {
        return recorder.eventsNewestFirst(run)
                .takeWhile(event -> !(event instanceof RunEvent.Intended || event instanceof RunEvent.RetryAsked))
                .anyMatch(RunEvent.Unknown.class::isInstance);
    }

    private void reportProgress(Mark mark, String how) {
        recorder.append(run, new RunEvent.Advanced(mark, how));
    }

    /// Reports the snapshot's progress, and cancels the transfer once somebody says stop.
    private SnapshotReader.TransferListener transferListener(Mark mark, ClusterState seen) {
        var report = new TransferProgress(clock);
        var total = TransferProgress.databaseBytes(seen);
        return bytes -> {
            report.reportIfDue(bytes, total).ifPresent(how -> reportProgress(mark, how));
            return !isStopRequested();
        };
    }

    private StepAttempt moveTo(Mark mark) {
        var attempt = new StepAttempt(plan, mark);
        observer.moveToStep(attempt.step());
        return attempt;
    }

    private boolean act(StepAttempt attempt, ClusterState seen) throws InterruptedException {
        var mark = attempt.mark();
        var deadline = Duration.ofSeconds(attempt.step().waitSeconds());
        journal.startFollowing(mark, attempt.action());
        preconditionTimer = Optional.empty();
        var aside = attempt.action().as(Action.SetAside.class);
        var extent = aside.isPresent()
                ? SetAsideDataText.describeDataExtent(
                        observer.withHostData(seen), aside.get().host())
                : Optional.<String>empty();
        if (!recorder.appendUnlessStopped(run, new RunEvent.Intended(mark))) {
            return true;
        }
        var actions = attempt.actions(seen);
        observer.beforeActions(actions);
        return switch (executor.execute(mark, actions, seen, plan.focus(), deadline, transferListener(mark, seen))) {
            case ActionExecutor.Sent(var actionResult) -> recordOutcome(attempt, actionResult, extent);
            case ActionExecutor.Blocked blocked -> onStartBlocked(attempt, blocked);
        };
    }

    /// An undo ends without its start, so that the run can end and another plan can help. The last message says so.
    private boolean onStartBlocked(StepAttempt attempt, ActionExecutor.Blocked blocked) throws InterruptedException {
        var mark = attempt.mark();
        var why = RefusedStartText.describeHalt(blocked.host(), blocked.verdict());
        journal.finishStep(mark);
        var seen = observer.observeAgain();
        var isMissing = blocked.verdict() instanceof StartVerdict.Unknown;
        isAbortAdvised = !mark.isUndo() && RefusedStartText.advisesAbort(blocked.verdict());
        if (isMissing && isStopRequested()) {
            return recordAndContinue(new RunEvent.NotDone(mark, why));
        }
        if (mark.isUndo()
                && attempt.actions().getLast().equals(blocked.action())
                && seen.unit(blocked.host()).isPresent()) {
            return recordVerified(mark, RefusedStartText.describeSkippedStart(blocked.host()), seen, false);
        }

        return (isMissing && pauseIfHostAway(seen))
                ? retryOrFail(mark, why)
                : recordAndContinue(new RunEvent.Failed(mark, why, false));
    }

    private boolean recordOutcome(StepAttempt attempt, HostPort.ActionResult actionResult, Optional<String> extent)
            throws InterruptedException {
        var mark = attempt.mark();
        actionResult.view().ifPresent(observer::rememberHostView);
        journal.flush(mark);
        return switch (actionResult.outcome()) {
            case CallOutcome.Done(var notes) ->
                recordAndContinue(new RunEvent.Acted(
                        mark, Stream.concat(notes.stream(), extent.stream()).toList()));
            case CallOutcome.Unknown(var why) -> recordAndContinue(new RunEvent.Unknown(mark, why));
            case CallOutcome.NotNow(var why) ->
                isStopRequested() ? recordAndContinue(new RunEvent.NotDone(mark, why)) : retryLater(mark, why);
            case CallOutcome.Refused(var why) -> {
                journal.finishStep(mark);
                var after = observer.observeAgain();
                if (attempt.verify(after) instanceof Verdict.Holds) {
                    yield recordAndContinue(new RunEvent.Acted(mark, List.of(why)));
                }
                // A member that is away after a failed defragmentation may have crashed because of it.
                yield (!attempt.blocksMember() && pauseIfHostAway(after))
                        ? retryOrFail(mark, why)
                        : recordAndContinue(new RunEvent.Failed(mark, why, false));
            }
        };
    }

    private boolean retryLater(Mark mark, String why) throws InterruptedException {
        var earlier = recorder.progress(run).deferrals();
        var pause = retryBackoff.nextPause(earlier);
        if (pause.isEmpty()) {
            return recordAndContinue(new RunEvent.Failed(mark, why + ", " + (earlier + 1) + " times", false));
        }
        recordAndContinue(new RunEvent.Deferred(mark, why, pause.get()));
        clock.pause(pause.get());
        return true;
    }

    /// Before anything was changed the plan is simply void; later a person has to decide.
    private boolean failOrVoid(RunProgress progress, Mark mark, String why, boolean never) {
        isFailurePermanent = never;
        return (progress.hasChangedAnything() || mark.isUndo())
                ? recordAndContinue(new RunEvent.Failed(mark, why, false))
                : haltHandler.voidPlan("Nothing was changed: " + why + ". Ask again for a new plan.");
    }

    /// Prepares the first step after `resume` or `retry`.
    void prepareResume(RunProgress progress) throws InterruptedException {
        rebootHandler.restartStoppedEtcd(progress, this::isStopRequested);
    }

    Map<Address, StartVerdict> findLeftStopped(RunProgress progress, ClusterState seen) {
        return startGuard.findLeftStopped(progress, seen);
    }

    String restoreDependents(RunProgress progress, BooleanSupplier mayAct) throws InterruptedException {
        return new DependentUnitRestorer(progress, mayAct, recorder, observer, executor, clock).restore();
    }

    /// Asks a person what to do about the step that has failed.
    boolean escalateFailure(RunProgress progress) throws InterruptedException {
        return haltHandler.onStepFailed(progress, observer.observeAll(), isFailurePermanent, isAbortAdvised);
    }

    private boolean recordAndContinue(RunEvent event) {
        preconditionTimer = Optional.empty();
        recorder.append(run, event);
        return true;
    }

    private boolean recordVerified(Mark mark, String words, ClusterState seen, boolean already)
            throws InterruptedException {
        if (plan.step(mark.step()).effects().starts().isPresent()) {
            retryBackoff.onMemberStarted();
        }
        journal.finishStep(mark);
        var hostsRead = seen.hosts().stream()
                .filter(host -> !host.evidence().at().isBefore(seen.at()))
                .count();
        var sources = seen.endpoints().size() + " endpoints and " + Amounts.count(hostsRead, "host");
        var evidence = new Evidence(seen.at(), sources, observer.age());
        var quorum = seen.health() instanceof ClusterHealth.Clear clear ? clear.quorum() : quorumOnHosts(seen);
        absenceWait.onStepVerified(recorder.progress(run), seen);
        rebootHandler.resetTries();
        return recordAndContinue(new RunEvent.Verified(mark, words, evidence, seen.fingerprint(), quorum, already));
    }

    /// A renewal also asks the members from their own hosts, where the bot's certificate plays no part.
    private Quorum quorumOnHosts(ClusterState seen) {
        var voters = plan.start().quorum().voters();
        var healthy = seen.exam().certificates().healthyHosts().size();
        var quorum = new Quorum(voters, Math.min(voters, healthy));
        return quorum.holds() ? quorum : new Quorum(0, 0);
    }

    /// Returns an observation without drift, one that shows a reboot, or the last observation if the drift did not
    /// go away.
    private ClusterState awaitNoDrift(RunProgress progress, Mark mark) throws InterruptedException {
        var wait = new PollTimer(clock, DRIFT_GRACE);
        var seen = observer.observeBefore(mark);
        while ((!StateDrift.findBlocking(progress, seen.fingerprint()).isEmpty() || isRestartHostAway(mark, seen))
                && !RebootHandler.hasReboot(progress, seen)
                && !isStopRequested()
                && (absenceWait.shouldWait(progress, seen) || wait.hasTimeLeft())) {
            wait.pause();
            seen = observer.observeWithLostHosts();
        }
        return seen;
    }

    /// An absent host is no drift for the second half of a restart, but that half cannot be done without it.
    private boolean isRestartHostAway(Mark mark, ClusterState seen) {
        return !mark.isUndo()
                && plan.bringsBack(mark.step())
                && plan.step(mark.step())
                        .effects()
                        .host()
                        .filter(host -> seen.facts(host).isEmpty())
                        .isPresent();
    }

    @Override
    public void close() {
        observer.close();
        journal.close();
    }
}
