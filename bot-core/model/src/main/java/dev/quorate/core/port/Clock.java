package dev.quorate.core.port;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/// The injected source of time. Rehearsals advance it manually.
public interface Clock {
    Instant now();

    /// Returns the time since an arbitrary origin. It never goes back or jumps, even if the wall clock is set. Use it
    /// to measure waits, and `now` for timestamps.
    default Duration elapsed() {
        return Duration.between(Instant.EPOCH, now());
    }

    /// Returns the time by which ages are judged before something is deleted. It is never later than `now`, and
    /// does not follow a jump ahead at once, because a deletion cannot be undone when the clock is corrected.
    default Instant retentionTime() {
        return now();
    }

    /// Identifies the origin of `elapsed`: two processes with the same origin may compare their values. Empty if
    /// unknown.
    default String bootId() {
        return "";
    }

    /// Returns a monotonic view of this clock. Its instants are only good for waiting and for comparing with each
    /// other; they are not a time of day.
    default Clock monotonic() {
        return new SteadyClock(this);
    }

    /// Runs `wait`, and measures how long this process was kept from running meanwhile.
    default <T> Measured<T> measureStall(Supplier<T> wait) {
        return new Measured<>(wait.get(), Duration.ZERO);
    }

    /// `lost`: the time in which the process had no CPU although it needed one.
    record Measured<T>(T result, Duration lost) {}

    /// Returns how much the timed waits of the last minute have lost. Zero on a machine that has CPU to spare.
    default Duration recentStall() {
        return Duration.ZERO;
    }

    /// Whether time passes by itself. Simulated time passes only when somebody pauses.
    default boolean isRealTime() {
        return false;
    }

    /// Waits. An interrupt means that the bot is shutting down.
    void pause(Duration time) throws InterruptedException;
}
