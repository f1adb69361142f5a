package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.RefusedStartText;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RebootRecovery;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.StateDrift;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Redoes the steps whose effect a reboot has undone, as `RebootRecovery` names them: observe, check, record, act,
/// verify. The new boot id is accepted last. Until then every observation finds the reboot again, so a crash in
/// between loses nothing.
final class RebootHandler {
    /// How often to begin anew during one step after a failure.
    private static final int MAX_FAILED_TRIES = 3;
    /// How often to begin during one step at all.
    private static final int MAX_TRIES_PER_STEP = 6;
    private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(30);

    /// What came of the attempt.
    sealed interface Result {}

    /// Something was done or has to be waited for: the run loop observes again.
    record Continue() implements Result {}

    /// A person has to decide. `why` is whole sentences.
    record Stuck(String why) implements Result {}

    private final Plan plan;
    private final RunId run;
    private final RunRecorder recorder;
    private final RunObserver observer;
    private final ActionExecutor executor;
    private final Clock clock;
    private int tries;

    RebootHandler(
            Plan plan, RunId run, RunRecorder recorder, RunObserver observer, ActionExecutor executor, Clock clock) {
        this.plan = plan;
        this.run = run;
        this.recorder = recorder;
        this.observer = observer;
        this.executor = executor;
        this.clock = clock;
    }

    static boolean hasReboot(RunProgress progress, ClusterState seen) {
        return !progress.mark().isUndo()
                && !RebootRecovery.findReboots(progress, seen).isEmpty();
    }

    /// The run has moved on.
    void resetTries() {
        tries = 0;
    }

    Result redoLostSteps(RunProgress progress, AbsenceWait absenceWait) throws InterruptedException {
        var reboots = RebootRecovery.findReboots(progress, observer.observeWithLostHosts());
        if (reboots.isEmpty()) {
            return new Continue();
        }
        for (var reboot : reboots) {
            var obstacle = reboot.findObstacle();
            if (obstacle.isPresent()) {
                clock.pause(AbsenceWait.POLL_PAUSE);
                var why = reboot.host() + " rebooted, and " + obstacle.get();
                return absenceWait.shouldWaitForBoot(why) ? new Continue() : new Stuck(why + ".");
            }
        }
        if (++tries > MAX_TRIES_PER_STEP) {
            return new Stuck(joinHosts(reboots) + " keeps rebooting.");
        }
        absenceWait.restartAfterBoot();
        for (var repeat : RebootRecovery.stepsToRepeat(reboots)) {
            if (recorder.progress(run).stopAsked() && progress.phase() == RunProgress.StepPhase.UNTOUCHED) {
                return new Continue();
            }
            var failure = repeatStep(progress, repeat);
            if (failure.isPresent()) {
                return tries < MAX_FAILED_TRIES
                        ? new Continue()
                        : new Stuck(joinHosts(reboots) + " rebooted, and step " + repeat.step() + " cannot run again: "
                                + failure.get() + ".");
            }
        }
        reboots.forEach(
                reboot -> recorder.append(run, new RunEvent.Rebooted(progress.mark(), reboot.host(), reboot.bootId())));
        return new Continue();
    }

    /// After `resume` or `retry`, starts etcd again where the run had started it, unless the cluster, its members or a
    /// machine are others by now. If that fails, the next step finds the member down, as it would have anyway.
    void restartStoppedEtcd(RunProgress progress, BooleanSupplier heldBack) throws InterruptedException {
        if (progress.startedHosts().isEmpty()) {
            return;
        }
        var seen = observer.observeWithLostHosts();
        if (!StateDrift.findBlockingUndo(plan, progress.begun(), progress.baseline(), Fingerprint.of(seen))
                .isEmpty()) {
            return;
        }
        var rebooted = RebootRecovery.findReboots(progress, seen).stream()
                .filter(_ -> !progress.mark().isUndo())
                .map(RebootRecovery::host)
                .toList();
        for (var host : progress.startedHosts().keySet()) {
            if (!rebooted.contains(host)
                    && seen.unit(host).filter(HostView.UnitFacts::stopped).isPresent()) {
                var start = new RebootRecovery(progress, host, observer.withAllData(observer.observeWithLostHosts()))
                        .findStartToRepeat();
                if (start.isPresent() && !heldBack.getAsBoolean()) {
                    repeatStep(progress, start.get())
                            .ifPresent(why -> recorder.append(run, new RunEvent.Advanced(progress.mark(), why)));
                }
            }
        }
    }

    /// Whether an election, as after a reboot, has handed the lead back to the member that the last step took it
    /// from, and the guards allow moving it again.
    static boolean hasLeadReturned(RunProgress progress, ClusterState seen) {
        var number = progress.mark().step() - 1;
        return !progress.mark().isUndo()
                && number >= 1
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && progress.plan().step(number).effects().quorum() instanceof Change.MoveLeader(var from, _)
                && health.leader().equals(from)
                && new StepAttempt(progress.plan(), Mark.forward(number))
                        .findObjection(seen)
                        .isEmpty();
    }

    /// Repeats the last step, and returns whether that worked.
    boolean moveLeaderAgain(RunProgress progress) throws InterruptedException {
        var number = progress.mark().step() - 1;
        var step = plan.step(number);
        var repeat = new RebootRecovery.RepeatedStep(number, step.before(), step.action(), step.after());
        return ++tries <= MAX_TRIES_PER_STEP && repeatStep(progress, repeat).isEmpty();
    }

    private static String joinHosts(List<RebootRecovery> reboots) {
        return reboots.stream().map(reboot -> reboot.host().value()).collect(Collectors.joining(", "));
    }

    /// Returns why the step does not hold, if it does not.
    private Optional<String> repeatStep(RunProgress progress, RebootRecovery.RepeatedStep repeat)
            throws InterruptedException {
        var step = plan.step(repeat.step());
        observer.moveToStep(step);
        var seen = observer.observeWithLostHosts();
        var outcome = repeat.after().on(seen);
        if (outcome instanceof Verdict.Holds || !step.changes()) {
            return failureReason(outcome);
        }
        if (repeat.action().as(Action.SetAside.class).isPresent()
                && RebootRecovery.evaluatePrecondition(progress, repeat.after(), seen) instanceof Verdict.Holds) {
            return Optional.empty();
        }
        var unmet = failureReason(RebootRecovery.evaluatePrecondition(progress, repeat.before(), seen));
        var objection = unmet.isPresent() ? unmet : findObjection(progress, repeat, seen);
        if (objection.isPresent()) {
            return objection;
        }
        recorder.append(run, new RunEvent.Repeated(progress.mark(), repeat.step()));
        var actions = List.of(repeat.action());
        observer.beforeActions(actions);
        var deadline = Duration.ofSeconds(step.waitSeconds());
        var result = executor.execute(progress.mark(), actions, seen, deadline, _ -> true);
        return switch (result) {
            case ActionExecutor.Sent(var actionResult) -> awaitVerified(repeat, actionResult);
            case ActionExecutor.Blocked blocked ->
                Optional.of(RefusedStartText.describeHalt(blocked.host(), blocked.verdict()));
        };
    }

    private Optional<String> awaitVerified(RebootRecovery.RepeatedStep repeat, HostPort.ActionResult actionResult)
            throws InterruptedException {
        actionResult.view().ifPresent(view -> observer.rememberHostView(view, clock.elapsed()));
        var wait = new PollTimer(clock, VERIFY_TIMEOUT);
        var missing = failureReason(repeat.after().on(observer.observeAgain()));
        while (missing.isPresent() && actionResult.outcome() instanceof CallOutcome.Done && wait.hasTimeLeft()) {
            wait.pause();
            missing = failureReason(repeat.after().on(observer.observeWithLostHosts()));
        }
        return actionResult.outcome() instanceof CallOutcome.Refused(var why) ? missing.map(_ -> why) : missing;
    }

    /// Objects to what no approver has seen: the stop of a voter that cannot be spared, or setting aside keys. An etcd
    /// that started by itself in the emptied directory may have founded a cluster and served clients.
    private Optional<String> findObjection(RunProgress progress, RebootRecovery.RepeatedStep repeat, ClusterState seen)
            throws InterruptedException {
        if (repeat.action().effects().quorum() instanceof Change.Guarded || stopsListedMember(progress, repeat, seen)) {
            return new StepAttempt(plan, Mark.forward(repeat.step())).findObjection(seen);
        }
        var aside = repeat.action().as(Action.SetAside.class);
        if (aside.isEmpty()) {
            return Optional.empty();
        }
        var host = aside.get().host();
        var directory = aside.get().dataDirectory();
        var suffix = aside.get().suffix();
        var focus = plan.focusOf(plan.step(repeat.step())).orElseThrow();
        return observer.withHostData(seen)
                .data(host)
                .filter(RebootHandler::mayHoldKeys)
                .map(_ -> "etcd started there by itself, and " + directory + "/member may hold writes that exist"
                        + " nowhere else. To continue without those writes, run this on " + host + ": `"
                        + focus.moveAside(suffix)
                        + "`, which deletes nothing");
    }

    /// The boot has started a member that the run still knows as one, and its vote may be needed by now.
    private static boolean stopsListedMember(
            RunProgress progress, RebootRecovery.RepeatedStep repeat, ClusterState seen) {
        var effects = repeat.action().effects();
        var running = effects.host().flatMap(seen::unit).filter(HostView.UnitFacts::running);
        var member = effects.host().flatMap(seen::wal).map(log -> log.member().hex());
        return effects.stops()
                && running.isPresent()
                && member.flatMap(progress.baseline()::member).isPresent();
    }

    private static boolean mayHoldKeys(HostView.DataDirectory data) {
        var presence = data.presence();
        return data.wal().isPresent()
                && (presence == DataPresence.UNKNOWN
                        ? data.end().map(end -> end.term() > 1).orElse(true)
                        : presence.hasData());
    }

    private static Optional<String> failureReason(Verdict verdict) {
        return verdict instanceof Verdict.Not(var why, _) ? Optional.of(why) : Optional.empty();
    }
}
