package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks whether one channel's sender can reach the chat, and how long to back off when it cannot.
final class ChannelBackoff {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelBackoff.class);
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(15);
    private static final Duration SOMEBODY_MUST_ACT = Duration.ofMinutes(1);

    /// An outage lasts from the first call that failed to the first that did not, by the wall clock.
    record Outage(Instant from, Instant to) {}

    private final String chat;
    private final String channel;
    private Instant restingUntil = Instant.MIN;
    private int failures;
    private Optional<Instant> downSince = Optional.empty();
    private Optional<Outage> last = Optional.empty();

    ChannelBackoff(String chat, String channel) {
        this.chat = chat;
        this.channel = channel;
    }

    Instant pausedUntil() {
        return restingUntil;
    }

    Optional<Outage> lastOutage() {
        return last;
    }

    void onAnswer(Instant wall) {
        downSince.ifPresent(since -> last = Optional.of(new Outage(since, wall)));
        downSince = Optional.empty();
        failures = 0;
    }

    /// When to try again.
    Instant onFailure(Instant now, Instant wall, String why) {
        if (downSince.isEmpty()) {
            downSince = Optional.of(wall);
            LOG.warn("{} was not reached for {}: {}; what is to be told waits", chat, channel, why);
        }
        var pause = FIRST.multipliedBy(1L << Math.min(failures, 4));
        failures++;
        return pauseFor(now, pause.compareTo(LONGEST) > 0 ? LONGEST : pause);
    }

    /// Returns when to retry after a refusal that only a person can fix.
    Instant onRefusal(Instant now, Result.Refused<?> no) {
        LOG.error("{} refuses everything for {}: {}. {}", chat, channel, no.error(), no.whatToDo());
        return pauseFor(now, SOMEBODY_MUST_ACT);
    }

    Instant pauseFor(Instant now, Duration pause) {
        restingUntil = now.plus(pause);
        return restingUntil;
    }
}
