package dev.quorate.deploy.wiring;

import dev.quorate.core.port.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Ticks for [LostTime] while anybody waits for an answer. An idle bot measures nothing.
final class LostTimeMeter {
    private final Supplier<Duration> elapsed;
    private final LostTime lost = new LostTime(new ThreadTimes(Path.of("/proc/self/task"))::excessWait);

    private int waits;
    private boolean isTicking;

    LostTimeMeter(Supplier<Duration> elapsed) {
        this.elapsed = elapsed;
    }

    <T> Clock.Measured<T> timed(Supplier<T> wait) {
        var before = begin();
        try {
            var result = wait.get();
            return new Clock.Measured<>(result, total().minus(before));
        } finally {
            end();
        }
    }

    synchronized Duration lately() {
        return lost.lately(elapsed.get());
    }

    private synchronized Duration begin() {
        if (!isTicking) {
            // A virtual thread would also be late whenever the others have work.
            Thread.ofPlatform().name("lost-time").daemon().start(this::keepTicking);
            isTicking = true;
        }
        if (waits++ == 0) {
            lost.start(elapsed.get());
        }
        return total();
    }

    private synchronized Duration total() {
        return lost.total(elapsed.get());
    }

    private synchronized void end() {
        waits--;
    }

    private void keepTicking() {
        for (var next = tick(); next.isPresent(); next = tick()) {
            LockSupport.parkNanos(next.get().minus(elapsed.get()).toNanos());
        }
    }

    /// Returns when the next tick is due; empty if nobody waits any more.
    private synchronized Optional<Duration> tick() {
        isTicking = waits > 0;
        return isTicking ? Optional.of(lost.tick(elapsed.get())) : Optional.empty();
    }
}
