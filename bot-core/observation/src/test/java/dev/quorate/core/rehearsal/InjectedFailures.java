package dev.quorate.core.rehearsal;

import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/// Holds the queued mishaps and the delayed actions that have not taken effect yet. Guarded by its cluster.
final class InjectedFailures {
    private record Late(Instant due, Supplier<CallOutcome> act) {}

    private final Clock clock;
    private final Deque<Failure> coming = new ArrayDeque<>();
    private final Deque<Late> late = new ArrayDeque<>();

    InjectedFailures(Clock clock) {
        this.clock = clock;
    }

    void expect(Failure mishap) {
        coming.add(mishap);
    }

    /// Executes the action, subject to the next queued mishap. A late action takes effect after `lateness`.
    CallOutcome make(Supplier<CallOutcome> act, Duration lateness, Duration deadline) {
        return switch (coming.poll()) {
            case null -> act.get();
            case ANSWER_LOST ->
                new CallOutcome.Unknown(
                        "the answer was lost after " + act.get().getClass().getSimpleName());
            case REQUEST_LOST -> new CallOutcome.Unknown(SimulatedEtcdApi.describeTimeout(deadline));
            case LATE -> {
                late.add(new Late(clock.now().plus(lateness), act));
                yield new CallOutcome.Unknown(SimulatedEtcdApi.describeTimeout(deadline));
            }
            case NOT_NOW -> new CallOutcome.NotNow("etcdserver: unhealthy cluster");
        };
    }

    /// Applies the delayed actions that are due, and discards their outcomes.
    void arrive() {
        while (!late.isEmpty() && !late.getFirst().due().isAfter(clock.now())) {
            var _ = late.removeFirst().act().get();
        }
    }
}
