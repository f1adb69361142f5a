package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.gate.Safeguard;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Ends an abort with the approved steps that start the units which depend on etcd. They cannot be undos: the way
/// back may end before it reaches the stop, and a unit that fails must not keep the next member from starting. Each
/// action follows from an observation, so this can begin anew after a crash.
///
/// - `mayAct`: false if the run is to leave everything as it is
record DependentUnitRestorer(
        RunProgress progress,
        BooleanSupplier mayAct,
        RunRecorder recorder,
        RunObserver observer,
        ActionExecutor executor,
        Clock clock) {
    /// The cluster takes no other plan meanwhile, so this is shorter than a step's wait.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// Returns what came of it, in sentences with a leading space each.
    String restore() throws InterruptedException {
        var words = new StringBuilder();
        for (var number = progress.verified() + 1; number <= progress.stepCount(); number++) {
            var action = plan().step(number).action();
            var start = action.as(Action.StartDependents.class).filter(planned -> wasStopped(planned.host()));
            if (start.isPresent()) {
                words.append(restore(Mark.forward(number), start.get()));
            }
        }
        return words.toString();
    }

    private String restore(Mark mark, Action.StartDependents planned) throws InterruptedException {
        var host = planned.host();
        var start = Safeguard.afterAbort(planned);
        var units = start.units();
        var seen = observer.observeAll();
        var etcd = seen.unit(host);
        if (etcd.isEmpty()) {
            return " I could not check " + String.join(", ", units) + " on " + host + ".";
        }
        var check = new RestartCheck.DependentsRun(host, units, List.of());
        var isDown = etcd.get().stopped() && !etcd.get().awaitsManifest();
        if (!isDown && !check.findMissingUnits(seen).isEmpty()) {
            var wait = new PollTimer(clock, TIMEOUT);

            var isSent = tryAction(mark, "starting " + String.join(", ", units), start, seen);
            seen = observer.observeAll();
            while (isSent && !check.findMissingUnits(seen).isEmpty() && wait.hasTimeLeft()) {
                wait.pause();
                seen = observer.observeAll();
            }
        }
        var missing = check.findMissingUnits(seen);
        var advice = isDown
                ? ". Once etcd runs there, and not before, run `systemctl start "
                : ". To see why, run this on that host: `systemctl status ";
        return missing.isEmpty()
                ? " Running on " + host + ": " + String.join(", ", units) + "."
                : " Not running on " + host + ": " + String.join(", ", missing) + advice + String.join(" ", missing)
                        + "`.";
    }

    private boolean tryAction(Mark mark, String what, Action.OnHost action, ClusterState seen)
            throws InterruptedException {
        if (!mayAct.getAsBoolean() || !plan().fingerprint().isSameMachine(action.host(), Fingerprint.of(seen))) {
            return false;
        }
        recorder.append(progress.run(), new RunEvent.Advanced(mark, what + " on " + action.host()));
        return executor.execute(mark, List.of(action), seen, TIMEOUT, _ -> true)
                        instanceof ActionExecutor.Sent(var actionResult)
                && !(actionResult.outcome() instanceof CallOutcome.Refused);
    }

    private boolean wasStopped(Address host) {
        return plan().steps().stream()
                .limit(progress.begun())
                .anyMatch(step -> step.effects().stops()
                        && step.effects().host().filter(host::equals).isPresent());
    }

    private Plan plan() {
        return progress.plan();
    }
}
