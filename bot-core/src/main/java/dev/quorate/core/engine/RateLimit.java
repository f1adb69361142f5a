package dev.quorate.core.engine;

import java.time.Duration;

/// How much one person is heard, in whatever chats: so many things at once, and after that one for each `each`.
public record RateLimit(int atOnce, Duration each) {
    public RateLimit {
        if (atOnce < 1 || each.isNegative() || each.isZero()) {
            throw new IllegalArgumentException("an allowance is at least one thing, and some time");
        }
    }

    /// More than anybody types or presses, and less than would keep others waiting.
    public static RateLimit standard() {
        return new RateLimit(60, Duration.ofSeconds(2));
    }
}
