package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.Backoff;
import java.time.Duration;
import java.time.Instant;

/// The pause after failed uploads. Files can go to another host than messages, and a proxy can block only that one.
/// So a failed upload pauses uploads, not the channel.
final class UploadBackoff {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(64));
    private static final int FAILURES_TO_BLOCK = 4;

    private int failures;
    private Instant pausedUntil = Instant.MIN;

    Instant pausedUntil() {
        return pausedUntil;
    }

    void onFailure(Instant now) {
        pausedUntil = now.plus(BACKOFF.pauseAfter(++failures));
    }

    void resetFailures() {
        failures = 0;
    }

    boolean isFailing() {
        return failures > 0;
    }

    /// True if uploads fail while other calls succeed. The sender repeats an upload only after another call worked.
    boolean isBlocked(Instant now) {
        return failures >= FAILURES_TO_BLOCK && now.isBefore(pausedUntil);
    }
}
