package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.Backoff;
import dev.quorate.core.delivery.chat.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks whether one channel's sender can reach the chat, and how long to back off when it cannot.
final class ChannelBackoff {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelBackoff.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));
    private static final Duration REFUSAL_PAUSE = Duration.ofMinutes(1);

    /// An outage lasts from the first call that failed to the first that did not, by the wall clock.
    record Outage(Instant from, Instant to) {}

    private final String chat;
    private final String channel;
    private Instant pausedUntil = Instant.MIN;
    private int failures;
    private Optional<Instant> downSince = Optional.empty();
    private Optional<Outage> lastOutage = Optional.empty();

    ChannelBackoff(String chat, String channel) {
        this.chat = chat;
        this.channel = channel;
    }

    Instant pausedUntil() {
        return pausedUntil;
    }

    boolean isDown() {
        return downSince.isPresent();
    }

    /// An outage that is not over lasts until `wallTime`.
    Optional<Outage> lastOutage(Instant wallTime) {
        return downSince.map(since -> new Outage(since, wallTime)).or(() -> lastOutage);
    }

    void onChatResponse(Instant wallTime) {
        downSince.ifPresent(since -> lastOutage = Optional.of(new Outage(since, wallTime)));
        downSince = Optional.empty();
        failures = 0;
    }

    /// When to try again.
    Instant onFailure(Instant now, Instant wallTime, String why) {
        if (downSince.isEmpty()) {
            downSince = Optional.of(wallTime);
            LOG.warn("{} was not reached for {}: {}; what is to be told waits", chat, channel, why);
        }
        return pauseFor(now, BACKOFF.pauseAfter(++failures));
    }

    /// Returns when to retry after a refusal that only a person can fix.
    Instant onRefusal(Instant now, Result.Refused<?> refusal) {
        LOG.error("{} refuses everything for {}: {}. {}", chat, channel, refusal.error(), refusal.whatToDo());
        return pauseFor(now, REFUSAL_PAUSE);
    }

    Instant pauseFor(Instant now, Duration pause) {
        pausedUntil = now.plus(pause);
        return pausedUntil;
    }

    void endPause() {
        pausedUntil = Instant.MIN;
    }
}
