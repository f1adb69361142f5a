package dev.quorate.chat.slack.api;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks which methods Slack has rate limited, and for how long. Slack counts a method across the whole workspace, so
/// a limit reported to one channel's sender applies to all.
final class RateLimitPauses {
    private final Clock clock;
    private final Map<String, Duration> pauseEnds = new ConcurrentHashMap<>();

    RateLimitPauses(Clock clock) {
        this.clock = clock;
    }

    void beginPause(String method, Duration pause) {
        pauseEnds.merge(method, clock.elapsed().plus(pause), (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /// Returns the remaining pause, or zero if the method may be called.
    Duration remaining(String method) {
        var now = clock.elapsed();
        var left = pauseEnds.getOrDefault(method, now).minus(now);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
