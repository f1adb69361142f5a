package dev.quorate.deploy.serve;

import dev.quorate.core.port.Clock;
import dev.quorate.store.RecordScrubber;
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
                        "I ignored it. Check who can write to the database. If another Quorate bot wrote it,"
                                + " give all bots the same store-key-file."));
    }

    void checkForgedEvents() {
        audit.findForgedEvent()
                .ifPresent(found -> reportForgery(
                        found,
                        "I do not trust that event, and run no plan until it is removed. `quorate record"
                                + " verify` names it. Check who can write to the database."));
    }

    /// A mismatch is found only once, so it is always posted.
    void checkOldEvents() {
        new RecordScrubber(audit).verifyNextPart().ifPresent(found -> {
            LOG.error("the record does not match its hashes: {}", found);
            postToRooms.accept("My audit record was changed or damaged. " + found
                    + " I do not trust that event, and will not start again with this record. Keep it as evidence,"
                    + " check who can write to the database, and restore an intact backup.");
        });
    }

    private synchronized void reportForgery(String found, String advice) {
        LOG.error("the database has an entry without a valid signature: {}", found);
        var now = clock.elapsed();
        if (lastReported
                .filter(last -> now.minus(last).compareTo(REPORT_INTERVAL) < 0)
                .isEmpty()) {
            lastReported = Optional.of(now);
            postToRooms.accept("My database has an entry without a valid signature. " + found + " " + advice);
        }
    }
}
