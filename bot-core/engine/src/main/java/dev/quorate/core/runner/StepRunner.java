package dev.quorate.core.runner;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.SetAsideDataText;
import dev.quorate.core.observe.AbsentHostPoller;
import dev.quorate.core.observe.PreflightRunner;
import dev.quorate.core.observe.RunEvidenceChecker;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.recording.RecordedDeletions;
import dev.quorate.core.recording.RunEvidenceStore;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.PodDrift;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.StateDrift;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// Runs the steps of one plan, and their undos. [PlanRunner] calls it once for each turn of the run loop.
///
/// The audit record is the only state that counts. It says in which of three phases a step is, and each phase begins
/// with an observation, so a bot that was killed goes on in the same way as one that was not.
///
/// | the record ends with          | method           | who decides          |
/// |-------------------------------|------------------|----------------------|
/// | no intention for this step    | `begin`          | [StepDecider]        |
/// | an intention without a result | `resolveUnknown` | [UnknownOutcomeWait] |
/// | a success                     | `verify`         | [PostconditionWait]  |
///
/// A decision is a [StepDecision], such as act, wait or halt. Those who decide only read, and report how long they
/// wait. `carryOut` is the one place that turns a decision into an action, a pause or a result in the record. It
/// returns a [StepOutcome], which tells the run loop whether to go on.
///
/// Three rules hold throughout:
///
/// - The intention is on disk before the action is sent, and the action is sent once. A lost answer is settled by
///   observing, never by repeating.
/// - A step counts as done when its check holds and [HistoryGuard] misses no data, whatever the action has answered.
/// - A `stop` takes effect between steps, or during a step that only reads. A shutdown ends any wait.
///
/// [ConcurrentSteps] are intended and sent together. Their answers are then recorded and verified in the plan's order.
public final class StepRunner implements AutoCloseable {
    /// How long a difference may last before it counts as real. It may be an election, or a unit between two
    /// states.
    public static final Duration DRIFT_GRACE = Duration.ofSeconds(5);

    private final Plan plan;
    private final Clock clock;
    private final RunObserver observer;
    private final StepContext run;
    private final StepDecider decider;
    private final StartGuard startGuard;
    private final HistoryGuard history;
    private final ActionExecutor executor;
    private final StepSender sender;
    private final JournalRecorder journal;
    private final RebootHandler rebootHandler;
    private final HaltHandler haltHandler;
    private final NotNowPauses notNowPauses;

    StepRunner(
            Permit permit,
            RunId id,
            ManagedCluster managed,
            ClusterReader cluster,
            AbsentHostPoller absent,
            RunContext context,
            HaltHandler haltHandler) {
        var recorder = context.recorder();
        this.plan = permit.plan();
        this.clock = context.clock();
        var past = context.revisionTracker();
        UnaryOperator<ClusterState> withPast = seen -> past.addClusterHistory(seen, cluster.inventory());
        this.observer = new RunObserver(
                plan,
                absent,
                (endpoint, deadline) -> managed.ports().tryWrite(permit, endpoint, deadline),
                withPast,
                clock);
        var absenceWait = new AbsenceWait(
                clock,
                how -> recorder.append(
                        id, new RunEvent.Advanced(recorder.progress(id).mark(), how)),
                haltHandler::findLastingCause);
        this.run = new StepContext(id, recorder, observer, absenceWait, clock, context.goingDown());
        this.notNowPauses = new NotNowPauses(clock);
        var preflight = new PreflightGate(plan, new PreflightRunner(cluster.etcd(), cluster.hosts()), clock);
        var source = new SourceReader(plan, observer, new RunEvidenceChecker(cluster.etcd(), clock), withPast);
        this.history = new HistoryGuard(
                source,
                new RunEvidenceStore(context.store().outbox(), plan.ask().cluster(), id),
                new LossMeter(source, context, cluster.inventory()));
        this.decider = new StepDecider(run, preflight, history, notNowPauses);
        this.startGuard = new StartGuard(plan, observer, withPast, clock, run::isStopRequested);
        this.executor = new ActionExecutor(permit, managed, startGuard);
        this.sender = new StepSender(run, executor);
        this.journal = new JournalRecorder(
                id, cluster.hosts(), recorder, context.store().spool());
        this.haltHandler = haltHandler;
        this.rebootHandler = new RebootHandler(plan, id, recorder, observer, executor, clock);
    }

    /// Begins a step that has not been attempted yet.
    StepOutcome begin(RunProgress progress, Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        sender.forgetEarlyAnswers();
        var seen = awaitNoDrift(progress, mark);
        return carryOut(attempt, decider.beforeAction(progress, attempt, seen));
    }

    /// Finds out what happened to an intended action with an unknown outcome. Only reads.
    StepOutcome resolveUnknown(Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var early = sender.takeEarlyAnswer(mark);
        if (early.isPresent()) {
            observer.beforeActions(attempt.actions());
            return carryOut(attempt, judgeAnswer(attempt, early.get(), List.of()));
        }
        var wait = new UnknownOutcomeWait(run, attempt);
        var since = clock.elapsed();
        var decision = wait.decide(observer.observeDuringWait(since));
        while (decision instanceof StepDecision.Poll(var pause)) {
            decision = wait.decide(observeAfter(pause, attempt.action(), since));
        }
        return carryOut(attempt, decision);
    }

    /// Waits for the postcondition after the action, and follows the host's journal meanwhile if the step calls for
    /// it.
    StepOutcome verify(Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var action = attempt.step().action();
        journal.startFollowing(mark, action);
        if (!mark.isUndo()) {
            observer.moveToVerification();
        }
        var since = clock.elapsed();
        var seen = observer.observeDuringWait(since);
        var wait = new PostconditionWait(run, attempt, seen);
        journal.flush(mark);
        var decision = wait.decide(seen);
        while (decision instanceof StepDecision.Poll(var pause)) {
            seen = observeAfter(pause, action, since);
            journal.flush(mark);
            decision = wait.decide(seen);
        }
        if (decision instanceof StepDecision.Fail || decision instanceof StepDecision.Drift) {
            journal.finishStep(mark);
        }
        // Report missing data instead of the failed check, which may name only the new ids of an emptied member.
        if (decision instanceof StepDecision.Fail failed
                && history.checkAfter(run.progress(), attempt, seen).orElse(null)
                        instanceof Verdict.Not(var why, _)) {
            decision = new StepDecision.Fail(StepFailure.DATA_MISSING, why, failed.acted());
        }
        return carryOut(attempt, decision);
    }

    /// After `retry`, a unit that has ended for good since its start is started again. Waiting would not bring it up.
    StepOutcome verifyAfterRetry(Mark mark) throws InterruptedException {
        var effects = moveTo(mark).action().effects();
        var seen = observer.observeAgain();
        var ended = effects.host().flatMap(seen::supervisor).filter(Supervisor::stopped);
        return effects.starts().isPresent() && ended.isPresent()
                ? record(new RunEvent.NotDone(mark, ended.get().name() + " is not running"))
                : verify(mark);
    }

    private StepOutcome carryOut(StepAttempt attempt, StepDecision decision) throws InterruptedException {
        var mark = attempt.mark();
        return switch (decision) {
            case StepDecision.Act(var seen) -> carryOut(attempt, act(attempt, seen));
            case StepDecision.Verify _ -> verify(mark);
            case StepDecision.Verified verified -> recordVerified(attempt, verified);
            case StepDecision.Report(var event) -> record(event);
            case StepDecision.Defer(var why, var pause) -> {
                var outcome = record(new RunEvent.Deferred(mark, why, pause));
                clock.pause(pause);
                yield outcome;
            }
            case StepDecision.Wait(var pause, var then) -> {
                clock.pause(pause);
                observer.invalidate();
                yield carryOut(attempt, then);
            }
            case StepDecision.Poll _ -> throw new IllegalStateException("a wait has ended without a decision");
            case StepDecision.Yield _ -> new StepOutcome.Continue();
            case StepDecision.RedoAfterReboot _ -> redoAfterReboot(mark);
            case StepDecision.MoveLeaderAgain(var seen, var why) ->
                rebootHandler.moveLeaderAgain(run.progress())
                        ? new StepOutcome.Continue()
                        : carryOut(attempt, decider.onObjection(run.progress(), seen, why));
            case StepDecision.SkipUndo(var why) -> {
                record(new RunEvent.Failed(mark, why, false));
                yield record(new RunEvent.Skipped(mark));
            }
            case StepDecision.Fail(var failure, var why, var acted) -> {
                record(new RunEvent.Failed(mark, why, acted));
                yield new StepOutcome.Failed(failure);
            }
            case StepDecision.Drift(var seen, var unexplained) ->
                haltHandler.onDrift(run.progress(), seen, unexplained);
            case StepDecision.VoidPlan(var code, var why) -> haltHandler.voidPlan(code, why);
            case StepDecision.Halt(var code, var why, var retryCanWork) ->
                haltHandler.onHalt(run.progress(), observer.observeAll(), code, why, retryCanWork);
        };
    }

    /// Records the intention, sends the actions, and returns what follows from their answer.
    private StepDecision act(StepAttempt attempt, ClusterState seen) throws InterruptedException {
        var mark = attempt.mark();
        journal.startFollowing(mark, attempt.action());
        decider.endPreconditionWait();
        var aside = attempt.action().as(Action.SetAside.class);
        var extent = aside.isPresent()
                ? SetAsideDataText.describeDataExtent(
                        observer.withHostData(seen), aside.get().host())
                : Optional.<String>empty();
        var intended = sender.recordIntentions(attempt, seen);
        if (intended.isEmpty()) {
            return new StepDecision.Yield();
        }
        observer.beforeActions(attempt.actions(seen));
        return judgeAnswer(
                attempt, sender.sendIntended(intended, seen), extent.stream().toList());
    }

    private StepDecision judgeAnswer(StepAttempt attempt, StepSender.Answer answer, List<String> notes)
            throws InterruptedException {
        var mark = attempt.mark();
        return switch (answer.result()) {
            case ActionExecutor.Sent(var result) -> {
                result.view().ifPresent(view -> observer.rememberHostView(view, answer.at()));
                journal.flush(mark);
                recordDeletions(attempt);
                if (result.outcome() instanceof CallOutcome.Refused) {
                    journal.finishStep(mark);
                }
                yield decider.afterAction(attempt, result.outcome(), notes);
            }
            case ActionExecutor.Blocked blocked -> {
                journal.finishStep(mark);
                yield decider.afterBlockedStart(attempt, blocked, observer.observeAgain());
            }
        };
    }

    private StepOutcome redoAfterReboot(Mark mark) throws InterruptedException {
        sender.forgetEarlyAnswers();
        history.forgetComparisons();
        journal.finishStep(mark);
        var progress = run.progress();
        return switch (rebootHandler.redoLostSteps(progress, run.absenceWait())) {
            case RebootHandler.Continue _ -> new StepOutcome.Continue();
            case RebootHandler.Stuck(var why) -> haltHandler.halt(progress, HaltCode.HOST_REBOOTED, why);
        };
    }

    private StepOutcome recordVerified(StepAttempt attempt, StepDecision.Verified verified)
            throws InterruptedException {
        var mark = attempt.mark();
        var seen = verified.seen();
        if (plan.step(mark.step()).effects().starts().isPresent()) {
            notNowPauses.onMemberStarted();
        }
        journal.finishStep(mark);
        recordDeletions(attempt);
        var kept = history.checkAfterSuccess(run.progress(), attempt, seen);
        if (kept.orElse(null) instanceof Verdict.Not(var why, _)) {
            return carryOut(
                    attempt,
                    new StepDecision.Fail(
                            StepFailure.DATA_MISSING, why, attempt.step().changes() && !verified.already()));
        }
        var hostsRead = seen.hosts().stream()
                .filter(host -> !host.evidence().at().isBefore(seen.at()))
                .count();
        var sources =
                Amounts.count(seen.endpoints().size(), "client port") + " and " + Amounts.count(hostsRead, "host");
        var evidence = new Evidence(seen.at(), sources, observer.age());
        var quorum = ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear ? clear.quorum() : quorumOnHosts(seen);
        run.absenceWait().onStepVerified(run.progress(), seen);
        rebootHandler.resetTries();
        var checks =
                Optional.of(new RunEvent.Checks(verified.isChecked(), kept, history.measureLoss(run.progress(), seen)));
        return record(new RunEvent.Verified(
                mark, verified.proof(), evidence, Fingerprint.of(seen), quorum, verified.already(), checks));
    }

    /// Counts the members that answer on their own hosts. A renewal asks there, because etcd may refuse the bot's
    /// certificate.
    private Quorum quorumOnHosts(ClusterState seen) {
        var voters = plan.start().quorum().voters();
        var healthy = seen.exam().certificates().healthyHosts().size();
        var quorum = new Quorum(voters, Math.min(voters, healthy));
        return quorum.holds() ? quorum : new Quorum(0, 0);
    }

    /// Another bot has the audit record, but not the journal of the keys.
    private void recordDeletions(StepAttempt attempt) {
        if (attempt.action().as(Action.OnKeys.class).isPresent()) {
            var deletions =
                    RecordedDeletions.listUnrecorded(plan, run.recorder().entries(run.id()));
            if (!deletions.isEmpty()) {
                run.recorder().append(run.id(), new RunEvent.KeysDeleted(attempt.mark(), deletions));
            }
        }
    }

    private StepOutcome record(RunEvent event) {
        decider.endPreconditionWait();
        run.recorder().append(run.id(), event);
        return new StepOutcome.Continue();
    }

    private StepAttempt moveTo(Mark mark) {
        var attempt = new StepAttempt(plan, mark);
        observer.moveToStep(attempt.step());
        return attempt;
    }

    /// Takes the next observation of a wait that has lasted since `since`.
    private ClusterState observeAfter(Duration pause, Action action, Duration since) throws InterruptedException {
        observer.invalidateHost(action);
        clock.pause(pause);
        return observer.observeDuringWait(since);
    }

    /// Returns an observation without drift, one that shows a reboot or a changed pod, or the last observation if the
    /// drift did not go away.
    private ClusterState awaitNoDrift(RunProgress progress, Mark mark) throws InterruptedException {
        var wait = new PollTimer(clock, DRIFT_GRACE);
        var seen = observer.observeBefore(mark);
        while ((!StateDrift.findBlocking(progress, Fingerprint.of(seen)).isEmpty() || isRestartHostAway(mark, seen))
                && !RebootHandler.hasReboot(progress, seen)
                && !run.isStopRequested()
                && PodDrift.findBlocking(progress, Fingerprint.of(seen)).isEmpty()
                && (run.absenceWait().shouldWait(progress, seen) || wait.hasTimeLeft())) {
            wait.pause();
            seen = observer.observeWithLostHosts();
        }
        return seen;
    }

    /// Whether the step would start a restarted member on a host that is away. That is no drift, but the step must
    /// wait.
    private boolean isRestartHostAway(Mark mark, ClusterState seen) {
        return !mark.isUndo()
                && plan.bringsBack(mark.step())
                && plan.step(mark.step())
                        .effects()
                        .host()
                        .filter(host -> seen.facts(host).isEmpty())
                        .isPresent();
    }

    /// Prepares the first step after `resume` or `retry`.
    void prepareResume(RunProgress progress) throws InterruptedException {
        rebootHandler.restartStoppedEtcd(progress, run::isStopRequested);
    }

    /// Asks a person what to do about the step that has failed.
    StepOutcome escalateFailure(RunProgress progress, StepFailure failure) throws InterruptedException {
        return haltHandler.onStepFailed(progress, observer.observeAll(), failure);
    }

    Map<Address, StartVerdict> findLeftStopped(RunProgress progress, ClusterState seen) {
        return startGuard.findLeftStopped(progress, seen);
    }

    /// `seen` must hold the stored data.
    String lockLeftStopped(RunProgress progress, BooleanSupplier mayAct, ClusterState seen)
            throws InterruptedException {
        return new StartLocker(progress, mayAct, run.recorder(), observer, executor, startGuard.judgeRejoins(seen))
                .lock(seen);
    }

    String describeLossAfterAbort(RunProgress progress, ClusterState seen) throws InterruptedException {
        return history.describeLossAfterAbort(progress, seen);
    }

    String restoreDependents(RunProgress progress, BooleanSupplier mayAct) throws InterruptedException {
        return new DependentUnitRestorer(progress, mayAct, run.recorder(), observer, executor, clock).restore();
    }

    Optional<ClusterState> lastObservation() {
        return observer.latest();
    }

    @Override
    public void close() {
        observer.close();
        journal.close();
    }
}
