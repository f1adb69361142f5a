package dev.quorate.core.intake;

import java.time.Duration;

/// How many messages one person may send, over all chats: a burst of `atOnce`, then one per `each`.
public record RateLimit(int atOnce, Duration each) {
    public RateLimit {
        if (atOnce < 1 || each.isNegative() || each.isZero()) {
            throw new IllegalArgumentException("an allowance is at least one thing, and some time");
        }
    }

    /// Returns a limit above what anybody types or clicks, and below what would keep others waiting.
    public static RateLimit standard() {
        return new RateLimit(60, Duration.ofSeconds(2));
    }
}
