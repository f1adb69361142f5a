package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.chat.DeadMansSwitch;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Feeds a dead man's switch for as long as the watch would notice an outage.
final class HeartbeatSender {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    /// Healthchecks.io drops what exceeds five requests a minute, so faster retries would keep up that failure.
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(20);

    private final DeadMansSwitch receiver;
    private final Collection<ClusterWatch> watches;
    private final Predicate<ClusterName> isLateFor;
    private final Watch.SharedParts sharedParts;
    private volatile Optional<String> lastFailure = Optional.empty();

    HeartbeatSender(
            DeadMansSwitch receiver,
            Collection<ClusterWatch> watches,
            Predicate<ClusterName> isLateFor,
            Watch.SharedParts sharedParts) {
        this.receiver = receiver;
        this.watches = watches;
        this.isLateFor = isLateFor;
        this.sharedParts = sharedParts;
    }

    /// Why the last heartbeat was not sent, as a clause. Any thread may ask.
    Optional<String> lastFailure() {
        return lastFailure;
    }

    /// Returns how soon the next round is due.
    Duration runRound() throws InterruptedException {
        var withheld = whyNotObserving();
        var failure = withheld.isPresent() ? withheld : send();
        if (!failure.equals(lastFailure)) {
            failure.ifPresentOrElse(
                    why -> LOG.atLevel(withheld.isPresent() ? Level.INFO : Level.WARN)
                            .log("no heartbeat is sent: {}", why),
                    () -> LOG.info("heartbeats are sent"));
        }
        lastFailure = failure;
        var retry = withheld.isPresent() ? sharedParts.pollInterval() : RETRY_INTERVAL;
        return failure.isPresent() ? Comparators.min(retry, receiver.interval()) : receiver.interval();
    }

    private Optional<String> send() throws InterruptedException {
        try {
            receiver.sendHeartbeat();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Returns why the watch might miss an outage now. One cluster that cannot be reached has its own call, so that
    /// counts only if none can.
    private Optional<String> whyNotObserving() {
        var watched = watches.stream()
                .filter(watch -> sharedParts.settings().notifiesAbout(watch.name()))
                .toList();
        if (!sharedParts.isLeadingBot()) {
            return Optional.of("I am not the active bot");
        }
        if (watched.isEmpty()) {
            return Optional.of("no cluster has `watch: true`");
        }
        if (watched.stream().anyMatch(watch -> !watch.hasObserved() || isLateFor.test(watch.name()))) {
            return Optional.of("I have not observed every cluster in time");
        }
        return watched.stream().anyMatch(ClusterWatch::seesCluster)
                        || watched.stream().allMatch(ClusterWatch::isQuiet)
                ? Optional.empty()
                : Optional.of("I cannot see any cluster");
    }
}
