package dev.quorate.chat.discord.inbound;

import com.google.common.collect.Comparators;
import dev.quorate.chat.discord.api.SessionStartLimit;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Limits new gateway sessions to five at once, then one every twelve minutes. Discord revokes the token after a
/// thousand a day. A bot in a loop stays far below that, and one that was disconnected five times still reconnects.
final class SessionStartLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStartLimiter.class);
    private static final int MAX_BURST = 5;
    private static final Duration REFILL_INTERVAL = Duration.ofMinutes(12);

    /// Discord accepts one new session every five seconds.
    private static final Duration MIN_START_GAP = Duration.ofMillis(5_500);

    private final Supplier<Optional<SessionStartLimit>> reportedLimit;
    private final Clock clock;
    private final RateLimiter startBudget = new RateLimiter(REFILL_INTERVAL, MAX_BURST);
    private final RateLimiter spacing = new RateLimiter(MIN_START_GAP, 1);

    /// `reportedLimit` returns how many session starts Discord still allows, or empty if Discord does not report it.
    SessionStartLimiter(Supplier<Optional<SessionStartLimit>> reportedLimit, Clock clock) {
        this.reportedLimit = reportedLimit;
        this.clock = clock.monotonic();
    }

    /// Waits until a session may begin, and counts it.
    void awaitTurn() throws InterruptedException {
        while (true) {
            var pause = takeOrDelay();
            if (pause.isZero()) {
                return;
            }
            if (pause.compareTo(MIN_START_GAP) > 0) {
                LOG.error(
                        "Discord: too many reconnections; the next attempt is in {} s. Look above for why"
                                + " they ended",
                        pause.toSeconds());
            }
            clock.pause(pause);
        }
    }

    /// Refunds a session start that did not happen because the connection failed first.
    void refund() {
        startBudget.refundToken();
    }

    private Duration takeOrDelay() {
        var left = reportedLimit.get().filter(limit -> limit.remaining() <= 0).map(SessionStartLimit::resetAfter);
        if (left.isPresent()) {
            return Comparators.max(left.get(), Duration.ofSeconds(1));
        }
        synchronized (this) {
            var now = clock.now();
            var ours = Comparators.max(
                    Duration.between(now, spacing.nextAllowedAt(now)),
                    Duration.between(now, startBudget.nextAllowedAt(now)));
            if (ours.isZero()) {
                startBudget.tryTakeToken(now);
                spacing.tryTakeToken(now);
            }
            return ours;
        }
    }
}
