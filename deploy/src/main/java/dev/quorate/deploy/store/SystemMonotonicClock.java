package dev.quorate.deploy.store;

import dev.quorate.core.port.Clock;
import dev.quorate.store.MonotonicClock;
import java.time.Duration;
import java.time.Instant;

/// Combines two clocks. Java's counter never goes back but stops while the machine is suspended. The wall clock
/// includes suspends but can be set either way. A waiting bot trusts only the counter, so that a wall clock set
/// forward cannot make it lead too early. A leader adds up the longer of the two for each interval.
final class SystemMonotonicClock implements MonotonicClock {
    private final Clock clock;
    private final long startNanos = System.nanoTime();
    private long lastNanos = startNanos;
    private Instant lastWallTime;
    private Duration maxElapsed = Duration.ZERO;

    SystemMonotonicClock(Clock clock) {
        this.clock = clock;
        this.lastWallTime = clock.now();
    }

    @Override
    public Duration elapsedAtLeast() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    @Override
    public synchronized Duration elapsedAtMost() {
        var count = System.nanoTime();
        var now = clock.now();
        var byCount = Duration.ofNanos(count - lastNanos);
        var byWall = Duration.between(lastWallTime, now);
        lastNanos = count;
        lastWallTime = now;
        maxElapsed = maxElapsed.plus(byWall.compareTo(byCount) > 0 ? byWall : byCount);
        return maxElapsed;
    }
}
