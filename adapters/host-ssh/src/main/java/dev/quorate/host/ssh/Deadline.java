package dev.quorate.host.ssh;

import dev.quorate.core.port.NetworkDeadline;
import java.time.Duration;

/// A point on the monotonic clock: moving the wall clock neither shortens nor prolongs a wait.
public record Deadline(long nanos) {
    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + NetworkDeadline.of(time).toNanos());
    }

    /// Returns this deadline, or one that is `time` away if that is sooner.
    public Deadline orSooner(Duration time) {
        return remaining().compareTo(NetworkDeadline.of(time)) < 0 ? this : after(time);
    }

    Deadline plus(Duration time) {
        return new Deadline(nanos + time.toNanos());
    }

    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }

    /// Returns at least 1, for calls that treat zero as "forever".
    int remainingMillis() {
        return Math.clamp(remaining().toMillis(), 1, Integer.MAX_VALUE);
    }
}
