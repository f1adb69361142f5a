package dev.quorate.deploy.serve;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.intake.RecordContinuity;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Utc;
import dev.quorate.deploy.store.StoreRollbackCheck;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.file.RecordBookmark;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Recovers a starting engine from the audit record, and warns if the store was rolled back to an older copy.
record AuditRecordTakeover(SqlAuditRecord audit, RecordBookmark bookmark, ReloadTracker reloads)
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditRecordTakeover.class);

    /// Nobody is at a console while the bot starts, so `status` repeats the news.
    private static final Duration WARNING_LIFETIME = Duration.ofDays(1);

    /// Clears the evidence of a rollback last, so that it is found again after a crash in between.
    void recover(Engine engine, Clock clock) {
        var lost = StoreRollbackCheck.detectRollback(audit, bookmark, reloads.lastEvent());
        if (lost.isPresent()) {
            LOG.warn("the audit record has been rolled back: {}", lost.get());
            engine.announce("My audit record has been rolled back to an older state. " + lost.get()
                    + " Later runs and denials are missing from it. I am closing the plans and runs that are"
                    + " open in it, without changing etcd.\n"
                    + "Say `status`, then `diagnose`.");
            engine.recover(RecordContinuity.WENT_BACK);
            audit.acceptOlderCopy(clock.now());
        } else {
            var isHandedOver = reloads.isReloadHandover(audit.lastCheckpoint());
            engine.recover(isHandedOver ? RecordContinuity.UNBROKEN : RecordContinuity.UNKNOWN);
        }
        audit.attachBookmark(bookmark);
        var noticed = audit.olderCopyAcceptedAt();
        engine.addStatusWarning(() -> noticed.filter(at -> clock.now().isBefore(at.plus(WARNING_LIFETIME)))
                .map(at -> "My audit record has been rolled back to an older state. I noticed that at " + Utc.day(at)
                        + ". It may lack runs and denials from before then."));
    }

    @Override
    public void close() {
        bookmark.lastSaved().ifPresent(reloads::recordLastEvent);
    }
}
