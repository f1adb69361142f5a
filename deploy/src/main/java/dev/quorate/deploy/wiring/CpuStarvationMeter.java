package dev.quorate.deploy.wiring;

import dev.quorate.core.port.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Ticks for [CpuStarvationTracker] while anybody waits for an answer. An idle bot measures nothing.
final class CpuStarvationMeter {
    private final Supplier<Duration> elapsed;
    private final CpuStarvationTracker tracker =
            new CpuStarvationTracker(new ThreadSchedulerStats(Path.of("/proc/self/task"))::readExcessWait);

    private int activeWaits;
    private boolean isTicking;

    CpuStarvationMeter(Supplier<Duration> elapsed) {
        this.elapsed = elapsed;
    }

    <T> Clock.Measured<T> measure(Supplier<T> wait) {
        var before = beginWait();
        try {
            var result = wait.get();
            return new Clock.Measured<>(result, totalTimeLost().minus(before));
        } finally {
            endWait();
        }
    }

    synchronized Duration recentTimeLost() {
        return tracker.recentTimeLost(elapsed.get());
    }

    private synchronized Duration beginWait() {
        if (!isTicking) {
            // A virtual thread would also be late whenever the others have work.
            Thread.ofPlatform().name("lost-time").daemon().start(this::keepTicking);
            isTicking = true;
        }
        if (activeWaits++ == 0) {
            tracker.start(elapsed.get());
        }
        return totalTimeLost();
    }

    private synchronized Duration totalTimeLost() {
        return tracker.totalTimeLost(elapsed.get());
    }

    private synchronized void endWait() {
        activeWaits--;
    }

    private void keepTicking() {
        for (var next = tick(); next.isPresent(); next = tick()) {
            LockSupport.parkNanos(next.get().minus(elapsed.get()).toNanos());
        }
    }

    /// Returns when the next tick is due; empty if nobody waits any more.
    private synchronized Optional<Duration> tick() {
        isTicking = activeWaits > 0;
        return isTicking ? Optional.of(tracker.tick(elapsed.get())) : Optional.empty();
    }
}
