package dev.quorate.core.network;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;

/// A token bucket: it allows `burst` calls at once, and after that one call per `refillInterval`. All times are those
/// of a steady clock.
public final class RateLimiter {
    private final Duration refillInterval;
    private final int burst;
    private boolean startsWithoutBurst;
    /// When the whole burst is available again.
    private Instant bucketFullAt = Instant.MIN;

    private Instant blockedUntil = Instant.MIN;

    public RateLimiter(Duration refillInterval, int burst) {
        this.refillInterval = refillInterval;
        this.burst = burst;
    }

    /// Starts with one call instead of the whole burst, which the previous process may have used.
    public static RateLimiter withoutInitialBurst(Duration refillInterval, int burst) {
        var limiter = new RateLimiter(refillInterval, burst);
        limiter.startsWithoutBurst = true;
        return limiter;
    }

    /// Counts a call, if it may be made now.
    public boolean tryTakeToken(Instant now) {
        return tryTakeToken(now, 0);
    }

    /// Counts a call if it may be made now, leaving `reserve` calls for more important callers.
    public synchronized boolean tryTakeToken(Instant now, int reserve) {
        if (now.isBefore(nextAllowedAt(now, reserve))) {
            return false;
        }
        takeToken(now);
        return true;
    }

    /// Waits for a turn, in the order of arrival. Returns false, and counts nothing, if it would take too long.
    public boolean awaitTurn(Clock clock, Duration longest) throws InterruptedException {
        Duration wait;
        synchronized (this) {
            var now = clock.monotonic().now();
            wait = Duration.between(now, nextAllowedAt(now));
            if (wait.compareTo(longest) > 0) {
                return false;
            }
            takeToken(now);
        }
        if (wait.isPositive()) {
            clock.pause(wait);
        }
        return true;
    }

    public Instant nextAllowedAt(Instant now) {
        return nextAllowedAt(now, 0);
    }

    /// Returns when the next call may be made: `now` or later.
    public synchronized Instant nextAllowedAt(Instant now, int reserve) {
        if (startsWithoutBurst) {
            bucketFullAt = now.plus(refillInterval.multipliedBy(burst - 1L));
            startsWithoutBurst = false;
        }
        var credit = refillInterval.multipliedBy((long) burst - reserve - 1);
        return Comparators.max(bucketFullAt.isAfter(now.plus(credit)) ? bucketFullAt.minus(credit) : now, blockedUntil);
    }

    /// Takes back a call that was counted and not made.
    public synchronized void refundToken() {
        bucketFullAt = bucketFullAt.minus(refillInterval);
    }

    /// Blocks calls until this time, at the request of the service.
    public synchronized void blockUntil(Instant until) {
        blockedUntil = Comparators.max(until, blockedUntil);
    }

    private void takeToken(Instant now) {
        bucketFullAt = Comparators.max(bucketFullAt, now).plus(refillInterval);
    }
}
