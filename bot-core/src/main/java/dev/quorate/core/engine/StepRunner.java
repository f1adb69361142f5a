package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Evidence;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.notice.SetAsideText;
import dev.quorate.core.notice.StartText;
import dev.quorate.core.observe.Trials;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.run.Drift;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.Reboot;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Executes one step at a time: observe, check, record the intention, act, record the outcome, observe until the step
/// is verified. Each method returns whether the run continues.
final class StepRunner implements AutoCloseable {
    /// How long a difference may last before it counts as real. It may be an election, or a unit between two
    /// states.
    static final Duration SETTLE = Duration.ofSeconds(5);

    /// How long the check before a step may take to become true.
    private static final Duration BEFORE = Duration.ofSeconds(10);
    /// The same before a member is blocked: somebody's own defragmentation, or a snapshot, has to end first.
    private static final Duration BEFORE_BLOCKING = Duration.ofMinutes(5);

    /// How long to investigate an unknown outcome before asking a person.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// How often to try a step whose action had an unknown outcome and is proven not to have happened. Repeating does
    /// not fix something that fails the same way each time.
    private static final int TRIES = 3;

    /// How often a wait for a blocked member reports that its reason has changed.
    private static final int MOST_TOLD = 5;

    private final Plan plan;
    private final RunId run;
    private final Ledger recorder;
    private final Clock clock;
    private final BooleanSupplier goingDown;
    private final Looks observer;
    private final GatedStarts gate;
    private final ActionExecutor executor;
    private final TrialGate trials;
    private final HostLogRecorder hostLog;
    private final Comeback comeback;
    private final Reboots reboots;
    private final Halts halts;
    private final Deferrals deferrals;
    /// Whether the check that has just failed will not hold by waiting.
    private boolean hopeless;
    /// The wait for a step's unmet precondition. It spans several iterations of the run loop.
    private Optional<Polling> unready = Optional.empty();

    StepRunner(Plan plan, RunId run, Watched cluster, RunContext context, Halts halts) {
        this.plan = plan;
        this.run = run;
        this.recorder = context.recorder();
        this.clock = context.clock();
        this.goingDown = context.goingDown();
        this.observer = new Looks(plan, cluster, clock);
        var past = context.revisions();
        this.gate = new GatedStarts(
                plan, observer, seen -> past.recall(seen, cluster.inventory()), clock, this::isHeldBack);
        this.executor = new ActionExecutor(cluster, gate);
        this.deferrals = new Deferrals(clock);
        this.trials = new TrialGate(plan, new Trials(cluster.etcd(), cluster.hosts()), clock);
        this.hostLog = new HostLogRecorder(
                run, cluster.hosts(), recorder, context.store().spool());
        this.halts = halts;
        this.comeback = new Comeback(clock, how -> tell(recorder.progress(run).mark(), how));
        this.reboots = new Reboots(plan, run, recorder, observer, executor, clock);
    }

    /// Begins a step that has not been attempted yet.
    boolean begin(Progress progress, Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var seen = settled(progress, mark);
        if (Reboots.areIn(progress, seen)) {
            return afterReboot(mark);
        }
        var strange = Drift.of(progress, seen.fingerprint());
        if (!strange.isEmpty()) {
            return isHeldBack() || halts.drifted(progress, seen, strange);
        }
        if (attempt.isNothing()) {
            return verified(mark, "nothing to undo", seen, true);
        }
        if (attempt.lasting().isZero() && attempt.proof(seen) instanceof Verdict.Holds(var words)) {
            return verified(mark, words, seen, attempt.step().changes());
        }
        return attempt.isLook() ? prove(mark) : change(progress, attempt, seen);
    }

    private boolean change(Progress progress, StepAttempt attempt, ClusterState seen) throws InterruptedException {
        if (attempt.undoesRestore() && attempt.hasRestoreServed(observer.withAllData(observer.atAll()))) {
            return halts.cannotUndo("The restored cluster has had a leader, so clients may have written to it. An undo"
                    + " would take those writes away, and I do not go on with it.");
        }
        var objection = attempt.objection(seen);
        if (objection.isPresent()) {
            return reboots.movesLeadAgain(progress, seen)
                    || waitsForReturn(seen)
                    || refused(progress, attempt.mark(), objection.get(), false);
        }
        if (!attempt.mark().isBack() && Reboot.beforeNext(progress, seen) instanceof Verdict.Not(var why, var never)) {
            return (never ? hasRebooted() : pauseForRetry(attempt, why, seen))
                    || refused(progress, attempt.mark(), why, never);
        }
        if (trials.isDue(progress, attempt.mark())) {
            return tryNeeds(progress, attempt.mark(), seen);
        }
        return isHeldBack() || act(attempt, seen);
    }

    /// A preflight check takes time, so the run loop begins the step again, with a new observation if this one has
    /// aged.
    private boolean tryNeeds(Progress progress, Mark mark, ClusterState seen) throws InterruptedException {
        var readiness = trials.tryFrom(mark, seen);
        var why = "the plan could not finish. " + readiness.causes() + " " + readiness.cures();
        return readiness.isReady()
                || waitsForReturn(observer.atAll())
                || refused(progress, mark, why.substring(0, why.length() - 1), false);
    }

    /// Pauses so that the run loop observes again and repeats all checks of the step. Returns false once the time
    /// for that is up.
    private boolean pauseForRetry(StepAttempt attempt, String why, ClusterState seen) throws InterruptedException {
        if (attempt.blocks() && unready.isEmpty()) {
            tell(attempt.mark(), "waiting up to " + BEFORE_BLOCKING.toSeconds() + " s: " + why);
        }
        var wait = unready.orElseGet(() -> new Polling(clock, attempt.blocks() ? BEFORE_BLOCKING : BEFORE));
        unready = Optional.of(wait);
        if (!wait.more()) {
            return waitsForReturn(seen);
        }
        wait.pause();
        observer.outdate();
        return true;
    }

    /// Pauses if the obstacle in this observation may come from a host that is away or has rebooted.
    private boolean waitsForReturn(ClusterState seen) throws InterruptedException {
        if (hasRebooted()) {
            return true;
        }
        if (!comeback.lasts(recorder.progress(run), seen)) {
            return false;
        }
        clock.pause(Comeback.PAUSE);
        observer.outdate();
        return true;
    }

    /// Reads all hosts, because a reboot of any of them may be why a step fails.
    private boolean hasRebooted() throws InterruptedException {
        var progress = recorder.progress(run);
        return !progress.mark().isBack() && Reboots.areIn(progress, observer.everywhere());
    }

    private boolean afterReboot(Mark mark) throws InterruptedException {
        hostLog.end(mark);
        var progress = recorder.progress(run);
        return switch (reboots.putBack(progress, comeback)) {
            case Reboots.Onward _ -> true;
            case Reboots.Stuck(var why) -> halts.halt(progress, why);
        };
    }

    /// An observation takes time, and somebody may have said stop meanwhile. The run loop then halts on its next
    /// iteration.
    private boolean isHeldBack() {
        return goingDown.getAsBoolean() || recorder.progress(run).stopAsked();
    }

    /// After `retry`, a unit that has ended for good since its start is started again. Waiting would not bring it up.
    boolean proveAgain(Mark mark) throws InterruptedException {
        var effects = moveTo(mark).action().effects();
        var seen = observer.again();
        var ended = effects.starts()
                .flatMap(_ -> effects.host())
                .flatMap(seen::unit)
                .filter(UnitFacts::stopped);
        return ended.isPresent() ? go(new RunEvent.NotDone(mark, ended.get().name() + " is not running")) : prove(mark);
    }

    /// Waits for the postcondition after the action, and follows the host's journal meanwhile if the step calls for
    /// it.
    boolean prove(Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var step = attempt.step();
        hostLog.listen(mark, step.action());
        Optional<StepTimeout> begun = Optional.empty();
        Optional<Duration> holdsSince = Optional.empty();
        var since = clock.elapsed();
        while (true) {
            var seen = observer.waiting(since);
            var wait = begun.orElseGet(() -> new StepTimeout(step, seen, clock, how -> tell(mark, how)));
            begun = Optional.of(wait);
            hostLog.flush(mark);
            switch (attempt.confirmedProof(seen)) {
                case Verdict.Holds(var words) -> {
                    holdsSince = holdsSince.or(() -> Optional.of(clock.elapsed()));
                    if (clock.elapsed().minus(holdsSince.get()).compareTo(attempt.lasting()) >= 0) {
                        return verified(mark, words, seen, false);
                    }
                    if (isHeldBack()) {
                        return true;
                    }
                }
                case Verdict.Not(var why, var never) -> {
                    holdsSince = Optional.empty();
                    // A step that only reads leaves nothing half done, even after an hour's wait for a learner.
                    if (attempt.isLook() ? isHeldBack() : goingDown.getAsBoolean()) {
                        return true;
                    }
                    var progress = recorder.progress(run);
                    var patient = comeback.lasts(progress, seen) && !progress.stopAsked();
                    // A learner may take an hour to catch up, but not while nobody serves.
                    var isOutage = attempt.isLook() && comeback.isQuorumOverdue(progress, seen);
                    var over = never || isOutage || (!wait.more(seen) && !patient);
                    if (Reboots.areIn(progress, seen) || (over && hasRebooted())) {
                        return afterReboot(mark);
                    }
                    if (over) {
                        hostLog.end(mark);
                        hopeless = never;
                        var late = never || isOutage ? why : why + wait.words();
                        return go(new RunEvent.Failed(mark, late, step.changes()));
                    }
                }
            }
            observer.visitAgain(step.action());
            wait.pause();
        }
    }

    /// Finds out what happened to an intended action with an unknown outcome. Only reads.
    boolean findOut(Mark mark) throws InterruptedException {
        var attempt = moveTo(mark);
        var wait = new Polling(
                clock, attempt.blocks() ? Duration.ofSeconds(attempt.step().waitSeconds()) : TIMEOUT);
        var since = clock.elapsed();
        Optional<Duration> clearSince = Optional.empty();
        var told = 0;
        while (true) {
            var seen = observer.waiting(since);
            switch (attempt.proof(seen)) {
                case Verdict.Holds(var words) -> {
                    return verified(mark, words, seen, false);
                }
                case Verdict.Not(var why, _) -> {
                    var progress = recorder.progress(run);
                    if (Reboots.areIn(progress, seen)) {
                        return afterReboot(mark);
                    }
                    clearSince = attempt.canBeSeen(seen)
                            ? clearSince.or(() -> Optional.of(clock.elapsed()))
                            : Optional.empty();
                    if (clearSince
                            .filter(clear -> clock.elapsed().compareTo(clear.plus(attempt.barrier(seen))) >= 0)
                            .isPresent()) {
                        var started = attempt.started(seen);
                        return started.isPresent()
                                ? go(new RunEvent.Acted(mark, List.of(started.get())))
                                : notDone(mark, why);
                    }
                    if (goingDown.getAsBoolean()) {
                        return true;
                    }
                    if (attempt.blocks()
                            && !why.equals(progress.last())
                            && !attempt.canBeSeen(seen)
                            && ++told <= MOST_TOLD) {
                        tell(mark, why);
                    }
                    if ((attempt.blocks() || !comeback.lasts(progress, seen)) && !wait.more()) {
                        return halts.needsPerson("I cannot tell whether " + mark + " happened: " + why + ".");
                    }
                }
            }
            observer.visitAgain(attempt.action());
            wait.pause();
        }
    }

    /// Retries a few times. Then a person decides, and is shown the last answer.
    private boolean notDone(Mark mark, String why) {
        var progress = recorder.progress(run);
        if (new StepAttempt(plan, mark).blocks() && brokeOff()) {
            return go(new RunEvent.Failed(
                    mark,
                    "the defragmentation broke off: " + why + ". Read etcd's log there before you `retry`",
                    false));
        }
        if (progress.misses() + 1 < TRIES) {
            return go(new RunEvent.NotDone(mark, why));
        }
        var answered = progress.phase() == Progress.Phase.UNKNOWN ? "; last answer: " + progress.last() : "";
        return go(new RunEvent.Failed(mark, "it had no effect in " + TRIES + " tries: " + why + answered, false));
    }

    /// Whether our call went out and got no result, and nobody has asked for another since. It may be what has killed
    /// the member, so it is not repeated unasked.
    private boolean brokeOff() {
        return recorder.eventsNewestFirst(run)
                .takeWhile(event -> !(event instanceof RunEvent.Intended || event instanceof RunEvent.RetryAsked))
                .anyMatch(RunEvent.Unknown.class::isInstance);
    }

    private void tell(Mark mark, String how) {
        recorder.append(run, new RunEvent.Advanced(mark, how));
    }

    /// Reports the snapshot's progress, and cancels the transfer once somebody says stop.
    private SnapshotReader.Transfer saving(Mark mark, ClusterState seen) {
        var report = new TransferReport(clock);
        var total = TransferReport.databaseBytes(seen);
        return bytes -> {
            report.at(bytes, total).ifPresent(how -> tell(mark, how));
            return !isHeldBack();
        };
    }

    private StepAttempt moveTo(Mark mark) {
        var attempt = new StepAttempt(plan, mark);
        observer.moveTo(attempt.step());
        return attempt;
    }

    private boolean act(StepAttempt attempt, ClusterState seen) throws InterruptedException {
        var mark = attempt.mark();
        var deadline = Duration.ofSeconds(attempt.step().waitSeconds());
        hostLog.listen(mark, attempt.action());
        unready = Optional.empty();
        var aside = attempt.action().as(Action.SetAside.class);
        var extent = aside.isPresent()
                ? SetAsideText.note(observer.atData(seen), aside.get().host())
                : Optional.<String>empty();
        if (!recorder.begin(run, new RunEvent.Intended(mark))) {
            return true;
        }
        var actions = attempt.actions(seen);
        observer.willAct(actions);
        return switch (executor.on(mark, actions, seen, plan.focus(), deadline, saving(mark, seen))) {
            case ActionExecutor.Sent(var acted) -> record(attempt, acted, extent);
            case ActionExecutor.Barred barred -> barred(attempt, barred);
        };
    }

    /// An undo ends without its start, so that the run can end and another plan can help. The last message says so.
    private boolean barred(StepAttempt attempt, ActionExecutor.Barred barred) throws InterruptedException {
        var mark = attempt.mark();
        var why = StartText.halted(barred.host(), barred.verdict());
        hostLog.end(mark);
        var seen = observer.again();
        var isMissing = barred.verdict() instanceof StartVerdict.Unknown;
        if (isMissing && isHeldBack()) {
            return go(new RunEvent.NotDone(mark, why));
        }
        if (mark.isBack()
                && attempt.actions().getLast().equals(barred.action())
                && seen.unit(barred.host()).isPresent()) {
            return verified(mark, StartText.skipped(barred.host()), seen, false);
        }

        return (isMissing && waitsForReturn(seen)) ? notDone(mark, why) : go(new RunEvent.Failed(mark, why, false));
    }

    private boolean record(StepAttempt attempt, HostPort.Acted acted, Optional<String> extent)
            throws InterruptedException {
        var mark = attempt.mark();
        acted.view().ifPresent(observer::actedAndSaw);
        hostLog.flush(mark);
        return switch (acted.outcome()) {
            case Outcome.Done(var notes) ->
                go(new RunEvent.Acted(
                        mark, Stream.concat(notes.stream(), extent.stream()).toList()));
            case Outcome.Unknown(var why) -> go(new RunEvent.Unknown(mark, why));
            case Outcome.NotNow(var why) -> isHeldBack() ? go(new RunEvent.NotDone(mark, why)) : deferred(mark, why);
            case Outcome.Refused(var why) -> {
                hostLog.end(mark);
                var after = observer.again();
                yield attempt.proof(after) instanceof Verdict.Holds
                        ? go(new RunEvent.Acted(mark, List.of(why)))
                        : waitsForReturn(after) ? notDone(mark, why) : go(new RunEvent.Failed(mark, why, false));
            }
        };
    }

    private boolean deferred(Mark mark, String why) throws InterruptedException {
        var earlier = recorder.progress(run).deferrals();
        var pause = deferrals.after(earlier);
        if (pause.isEmpty()) {
            return go(new RunEvent.Failed(mark, why + ", " + (earlier + 1) + " times", false));
        }
        go(new RunEvent.Deferred(mark, why, pause.get()));
        clock.pause(pause.get());
        return true;
    }

    /// Before anything was changed the plan is simply void; later a person has to decide.
    private boolean refused(Progress progress, Mark mark, String why, boolean never) {
        hopeless = never;
        return (progress.touched() || mark.isBack())
                ? go(new RunEvent.Failed(mark, why, false))
                : halts.close("Nothing was changed: " + why + ". Ask again for a new plan.");
    }

    /// Prepares the first step after `resume` or `retry`.
    void goOnAgain(Progress progress) throws InterruptedException {
        reboots.startStopped(progress, this::isHeldBack);
    }

    Map<Address, StartVerdict> leftStopped(Progress progress, ClusterState seen) {
        return gate.leftStopped(progress, seen);
    }

    String restoreDependents(Progress progress, BooleanSupplier mayAct) throws InterruptedException {
        return new DependentsAfterAbort(progress, mayAct, recorder, observer, executor, clock).restore();
    }

    /// Asks a person what to do about the step that has failed.
    boolean ask(Progress progress) throws InterruptedException {
        return halts.failed(progress, observer.atAll(), hopeless);
    }

    private boolean go(RunEvent event) {
        unready = Optional.empty();
        recorder.append(run, event);
        return true;
    }

    private boolean verified(Mark mark, String words, ClusterState seen, boolean already) throws InterruptedException {
        if (plan.step(mark.step()).effects().starts().isPresent()) {
            deferrals.memberIsUp();
        }
        hostLog.end(mark);
        var visited = seen.hosts().stream()
                .filter(host -> !host.evidence().at().isBefore(seen.at()))
                .count();
        var sources = seen.endpoints().size() + " endpoints and " + Amounts.count(visited, "host");
        var evidence = new Evidence(seen.at(), sources, observer.age());
        var quorum = seen.health() instanceof ClusterHealth.Clear clear ? clear.quorum() : quorumOnHosts(seen);
        comeback.proven(recorder.progress(run), seen);
        reboots.proven();
        return go(new RunEvent.Verified(mark, words, evidence, seen.fingerprint(), quorum, already));
    }

    /// A renewal also asks the members from their own hosts, where the bot's certificate plays no part.
    private Quorum quorumOnHosts(ClusterState seen) {
        var voters = plan.start().quorum().voters();
        var quorum = new Quorum(
                voters,
                Math.min(voters, seen.exam().certificates().healthyHosts().size()));
        return quorum.holds() ? quorum : new Quorum(0, 0);
    }

    /// Returns an observation without drift, one that shows a reboot, or the last observation if the drift did not
    /// go away.
    private ClusterState settled(Progress progress, Mark mark) throws InterruptedException {
        var wait = new Polling(clock, SETTLE);
        var seen = observer.before(mark);
        while (!Drift.of(progress, seen.fingerprint()).isEmpty()
                && !Reboots.areIn(progress, seen)
                && !isHeldBack()
                && (comeback.lasts(progress, seen) || wait.more())) {
            wait.pause();
            seen = observer.everywhere();
        }
        return seen;
    }

    @Override
    public void close() {
        observer.close();
        hostLog.close();
    }
}
