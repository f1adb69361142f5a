package dev.quorate.deploy.serve;

import dev.quorate.core.port.Clock;
import dev.quorate.store.SqlAuditRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks for rows that no bot wrote. Each case is logged. The rooms are notified at most once an hour, so that a
/// forger cannot flood them.
final class ForgeryMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ForgeryMonitor.class);
    private static final Duration REPORT_INTERVAL = Duration.ofHours(1);

    private final SqlAuditRecord audit;
    private final Consumer<String> postToRooms;
    private final Clock clock;
    private Optional<Duration> lastReported = Optional.empty();

    /// - `postToRooms`: posts to all rooms
    ForgeryMonitor(SqlAuditRecord audit, Consumer<String> postToRooms, Clock clock) {
        this.audit = audit;
        this.postToRooms = postToRooms;
        this.clock = clock;
    }

    void checkForgedMessages() {
        audit.reportForgedMessages()
                .forEach(found -> reportForgery(
                        found,
                        "It counts as nobody's. See who can write the database; if it is one of our bots, give all of"
                                + " them the same store-key-file."));
    }

    void checkForgedEvents() {
        audit.findForgedEvent()
                .ifPresent(found -> reportForgery(
                        found,
                        "It counts for nothing, and nothing runs until it is taken out: `quorate record verify` names"
                                + " it. See who can write the database."));
    }

    private synchronized void reportForgery(String found, String advice) {
        LOG.error("somebody wrote into the database past the bots: {}", found);
        var now = clock.elapsed();
        if (lastReported
                .filter(last -> now.minus(last).compareTo(REPORT_INTERVAL) < 0)
                .isEmpty()) {
            lastReported = Optional.of(now);
            postToRooms.accept("Somebody wrote into my database past the bots. " + found + " " + advice);
        }
    }
}
