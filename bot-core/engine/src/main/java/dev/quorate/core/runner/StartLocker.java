package dev.quorate.core.runner;

import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.gate.Safeguard;
import dev.quorate.core.notice.RefusedStartText;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Ends an abort by locking each etcd that the run leaves stopped, and that must not start. Each action follows from
/// an observation, so this can begin anew after a crash.
///
/// - `mayAct`: false if the run is to leave everything as it is
/// - `gate`: the verdict on a start of etcd on a host, in the observation that `lock` is given
record StartLocker(
        RunProgress progress,
        BooleanSupplier mayAct,
        RunRecorder recorder,
        RunObserver observer,
        ActionExecutor executor,
        Function<Address, StartVerdict> gate) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// Returns which hosts stay locked, and which could not be locked, in sentences with a leading space each.
    String lock(ClusterState seen) throws InterruptedException {
        var locked = new ArrayList<Address>();
        var unlocked = new ArrayList<Address>();
        for (var host : plan().focus()) {
            var step = findLastChangeOfUnit(host.address());
            var unit = seen.unit(host.address()).filter(HostView.UnitFacts::stopped);
            if (step.isEmpty() || unit.isEmpty()) {
                continue;
            }
            if (unit.get().isStartLocked()) {
                locked.add(host.address());
            } else if (needsLock(host.address(), unit.get(), seen)) {
                var isLocked = tryLock(Mark.forward(step.get()), host, seen);
                (isLocked ? locked : unlocked).add(host.address());
            }
        }
        return RefusedStartText.describeLocks(locked, unlocked);
    }

    /// A spare host that was stopped and empty before is as the run found it.
    private boolean needsLock(Address host, HostView.UnitFacts unit, ClusterState seen) {
        var before = plan().fingerprint();
        if (before.isLockedOn(host)) {
            return true;
        }
        var wasMember =
                plan().start().seats().stream().anyMatch(seat -> seat.address().equals(host));
        var wasSpare = !wasMember && before.isDownOn(host) && !before.hasLogOn(host);
        if (wasSpare && !unit.startsAtBoot() && seen.wal(host).isEmpty()) {
            return false;
        }
        return switch (gate.apply(host)) {
            case StartVerdict.Safe _ -> false;
            case StartVerdict.Unsafe unsafe -> unsafe.reason() == StartVerdict.Reason.DATA || unit.forcesNewCluster();
            case StartVerdict.Final _, StartVerdict.Unknown _ -> true;
        };
    }

    private boolean tryLock(Mark mark, HostFocus host, ClusterState seen) throws InterruptedException {
        var at = host.address();
        if (!mayAct.getAsBoolean() || !plan().fingerprint().isSameMachine(at, Fingerprint.of(seen))) {
            return false;
        }
        recorder.append(progress.run(), new RunEvent.Advanced(mark, "locking the start of etcd on " + at));
        var _ = executor.execute(mark, List.of(Safeguard.lock(host)), seen, TIMEOUT, _ -> true);
        return new HostCheck.StartLocked(at, host.unit()).on(observer.observeAll()) instanceof Verdict.Holds;
    }

    /// Returns the last step that has begun to stop or to start etcd on the host.
    private Optional<Integer> findLastChangeOfUnit(Address host) {
        return IntStream.rangeClosed(1, progress.begun())
                .filter(number ->
                        Safeguard.stopsOrStartsEtcdOn(host, plan().step(number).action()))
                .boxed()
                .reduce((_, later) -> later);
    }

    private Plan plan() {
        return progress.plan();
    }
}
