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
    private final long start = System.nanoTime();
    private long counted = start;
    private Instant wall;
    private Duration longest = Duration.ZERO;

    SystemMonotonicClock(Clock clock) {
        this.clock = clock;
        this.wall = clock.now();
    }

    @Override
    public Duration lowerBound() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Override
    public synchronized Duration upperBound() {
        var count = System.nanoTime();
        var now = clock.now();
        var byCount = Duration.ofNanos(count - counted);
        var byWall = Duration.between(wall, now);
        counted = count;
        wall = now;
        longest = longest.plus(byWall.compareTo(byCount) > 0 ? byWall : byCount);
        return longest;
    }
}
