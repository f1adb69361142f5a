package dev.quorate.core.watch;

import dev.quorate.core.port.DeadMansSwitch;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Feeds a dead man's switch for as long as the watch would notice an outage.
final class HeartbeatFeed {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatFeed.class);

    private final DeadMansSwitch receiver;
    private final Supplier<Optional<String>> whyNotObserving;
    private final Duration retry;
    private volatile Optional<String> obstacle = Optional.empty();

    HeartbeatFeed(DeadMansSwitch receiver, Supplier<Optional<String>> whyNotObserving, Duration retry) {
        this.receiver = receiver;
        this.whyNotObserving = whyNotObserving;
        this.retry = Collections.min(List.of(retry, receiver.interval()));
    }

    /// Why the last heartbeat was not sent, as a clause. Any thread may ask.
    Optional<String> obstacle() {
        return obstacle;
    }

    /// Returns how soon the next round is due.
    Duration round() throws InterruptedException {
        var now = whyNotObserving.get();
        if (now.isEmpty()) {
            try {
                receiver.feed();
            } catch (IOException e) {
                now = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        if (!now.equals(obstacle)) {
            now.ifPresentOrElse(
                    why -> LOG.info("no heartbeat is sent: {}", why), () -> LOG.info("heartbeats are sent"));
        }
        obstacle = now;
        return now.isPresent() ? retry : receiver.interval();
    }
}
