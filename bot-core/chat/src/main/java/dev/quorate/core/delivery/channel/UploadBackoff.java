package dev.quorate.core.delivery.channel;

import java.time.Duration;
import java.time.Instant;

/// The pause after failed uploads. Files can go to another host than messages, and a proxy can block only that one.
/// So a failed upload pauses uploads, not the channel.
final class UploadBackoff {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /// The pause doubles this often, up to 64 s.
    private static final int MAX_DOUBLINGS = 6;

    private static final int FAILURES_TO_BLOCK = 4;

    private int failures;
    private Instant pausedUntil = Instant.MIN;

    Instant pausedUntil() {
        return pausedUntil;
    }

    void onFailure(Instant now) {
        pausedUntil = now.plus(FIRST_PAUSE.multipliedBy(1L << Math.min(failures++, MAX_DOUBLINGS)));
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
