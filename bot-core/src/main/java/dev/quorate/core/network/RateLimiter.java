package dev.quorate.core.network;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;

/// A token bucket: it allows `burst` calls at once, and after that one call per `each`. All times are those of a
/// steady clock.
public final class RateLimiter {
    private final Duration each;
    private final int burst;
    private boolean isCold;
    /// When the whole burst is available again.
    private Instant fullAt = Instant.MIN;

    private Instant heldUntil = Instant.MIN;

    public RateLimiter(Duration each, int burst) {
        this.each = each;
        this.burst = burst;
    }

    /// Starts with one call instead of the whole burst, which the previous process may have used.
    public static RateLimiter withoutInitialBurst(Duration each, int burst) {
        var limiter = new RateLimiter(each, burst);
        limiter.isCold = true;
        return limiter;
    }

    /// Counts a call, if it may be made now.
    public boolean tryTake(Instant now) {
        return tryTake(now, 0);
    }

    /// Counts a call if it may be made now, leaving `reserve` calls for more important callers.
    public synchronized boolean tryTake(Instant now, int reserve) {
        if (now.isBefore(freeAt(now, reserve))) {
            return false;
        }
        take(now);
        return true;
    }

    /// Waits for a turn, in the order of arrival. Returns false, and counts nothing, if it would take too long.
    public boolean awaitTurn(Clock clock, Duration longest) throws InterruptedException {
        Duration wait;
        synchronized (this) {
            var now = clock.monotonic().now();
            wait = Duration.between(now, freeAt(now));
            if (wait.compareTo(longest) > 0) {
                return false;
            }
            take(now);
        }
        if (wait.isPositive()) {
            clock.pause(wait);
        }
        return true;
    }

    public Instant freeAt(Instant now) {
        return freeAt(now, 0);
    }

    /// Returns when the next call may be made: `now` or later.
    public synchronized Instant freeAt(Instant now, int reserve) {
        if (isCold) {
            fullAt = now.plus(each.multipliedBy(burst - 1L));
            isCold = false;
        }
        var credit = each.multipliedBy((long) burst - reserve - 1);
        return laterOf(fullAt.isAfter(now.plus(credit)) ? fullAt.minus(credit) : now, heldUntil);
    }

    /// Takes back a call that was counted and not made.
    public synchronized void refund() {
        fullAt = fullAt.minus(each);
    }

    /// Blocks calls until this time, at the request of the service.
    public synchronized void blockUntil(Instant until) {
        heldUntil = laterOf(until, heldUntil);
    }

    private void take(Instant now) {
        fullAt = laterOf(fullAt, now).plus(each);
    }

    private static Instant laterOf(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
