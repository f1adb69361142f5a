package dev.quorate.core.runner;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PlannedStarts;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Asks the gate about an action that may start etcd, on an observation that is taken for this purpose.
///
/// `withPast` adds what the bot remembers of the cluster. `heldBack` ends the wait for a missing fact.
record StartGuard(
        Plan plan, RunObserver observer, UnaryOperator<ClusterState> withPast, Clock clock, BooleanSupplier heldBack)
        implements ActionExecutor.StartCheck {
    /// How long a missing fact may take to appear.
    private static final Duration FACT_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public Optional<StartVerdict> findObjection(Mark mark, Action action, Optional<ClusterState> current)
            throws InterruptedException {
        var start = toStartRequest(mark, action);
        // A new member has no data to read, so the step's own observation is enough to let it through.
        if (start.kind() == StartRequest.Kind.NEW_MEMBER
                && current.isPresent()
                && StartGate.judge(start, current.get()) instanceof StartVerdict.Safe) {
            return Optional.empty();
        }
        var wait = new PollTimer(clock, FACT_TIMEOUT);
        var objection = judgeStart(mark, action, start);
        // The readings of one observation are not of one moment, so a single objection may come from a quorum that
        // just formed.
        for (var tries = 1;
                objection.isPresent()
                        && (tries == 1 || (objection.get() instanceof StartVerdict.Unknown && wait.hasTimeLeft()))
                        && !heldBack.getAsBoolean();
                tries++) {
            wait.pause();
            objection = judgeStart(mark, action, start);
        }
        observer.beforeActions(List.of(action));
        return objection;
    }

    private Optional<StartVerdict> judgeStart(Mark mark, Action action, StartRequest start)
            throws InterruptedException {
        var seen = observer.observeAll();
        if (!seen.unit(start.host()).stream().allMatch(action.effects()::startsEtcdOf)) {
            return Optional.empty();
        }
        var verdict = StartGate.judge(start, readData(start, seen));
        return switch (verdict) {
            case StartVerdict.Safe _ -> Optional.empty();
            case StartVerdict.Final _ -> Optional.of(verdict).filter(_ -> mark.isUndo() || !plan.finishesUpgrade());
            case StartVerdict.Unsafe _, StartVerdict.Unknown _ -> Optional.of(verdict);
        };
    }

    /// The backup is read at the same time as the members' data, because clients wait for this start.
    private ClusterState readData(StartRequest start, ClusterState seen) throws InterruptedException {
        var path = start.backup();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var backup = path.map(copy -> threads.submit(
                    () -> observer.withSetAsideCopy(start.host(), copy, seen).aside()));
            var read = withPast.apply(observer.withAllData(seen));
            return backup.isEmpty()
                    ? read
                    : read.withAside(Stream.concat(read.aside().stream(), BatchRunner.await(backup.get()).stream())
                            .toList());
        }
    }

    private StartRequest toStartRequest(Mark mark, Action action) {
        var starts = new PlannedStarts(plan);
        return mark.isUndo() ? starts.undoing(mark.step(), action) : starts.now(mark.step(), action);
    }

    /// Returns the hosts on which the undone steps should have started etcd again and it is stopped, each with the
    /// gate's present verdict on `start member`. `seen` must hold the stored data.
    Map<Address, StartVerdict> findLeftStopped(RunProgress progress, ClusterState seen) {
        var gate = judgeRejoins(seen);
        var stopped = new TreeMap<Address, StartVerdict>();
        IntStream.rangeClosed(Math.max(0, progress.mark().step()) + 1, progress.begun())
                .filter(number -> !progress.left().contains(number))
                .mapToObj(number -> plan.step(number).undo())
                .flatMap(undo -> undo.restarts().stream())
                .filter(host ->
                        seen.supervisor(host).filter(Supervisor::stopped).isPresent())
                .forEach(host -> stopped.put(host, gate.apply(host)));
        return stopped;
    }

    /// Returns the gate's verdict on `start member` for any host. `seen` must hold the stored data.
    Function<Address, StartVerdict> judgeRejoins(ClusterState seen) {
        var known = withPast.apply(seen);
        return host -> StartGate.judge(StartRequest.toRejoin(host, known), known);
    }
}
