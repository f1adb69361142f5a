package dev.quorate.store;

import dev.quorate.store.table.RecordVerification;
import java.util.Optional;

/// Verifies the audit record for a bot, at a cost that does not grow with the record.
///
/// A record is verified as a whole once. After that, a start verifies its latest events, and that no event is
/// missing. The running bot verifies the older ones a part at a time. No decision depends on how far it has come,
/// because each event is also verified whenever it is read.
public record RecordScrubber(SqlAuditRecord audit) {
    static final int EVENTS_AT_START = 5_000;
    static final int EVENTS_PER_PART = 2_000;

    private static final String SUMMARY = "verified";

    /// - `isIntact`: whether the whole record has passed, and no part has failed since
    /// - `position`: of the event after which the next part begins
    record Progress(boolean isIntact, long position) {}

    /// Describes the first mismatch, if there is one.
    public Optional<String> verifyAtStart() {
        var wasIntact = readProgress().isPresent();
        var found = audit.verifyAfter(wasIntact ? countOlderEvents() : 0, Optional.empty());
        return wasIntact && found instanceof RecordVerification.Intact ? Optional.empty() : save(found, 0);
    }

    /// Describes a mismatch among the next older events. The bot then does not start again with this record.
    public Optional<String> verifyNextPart() {
        var older = countOlderEvents();
        if (older == 0) {
            return Optional.empty();
        }
        return readProgress().flatMap(progress -> {
            var from = progress.position() < older ? progress.position() : 0;
            return save(audit.verifyEvents(from, from + EVENTS_PER_PART), from + EVENTS_PER_PART);
        });
    }

    private long countOlderEvents() {
        return Math.max(0, audit.lastCheckpoint().position() - EVENTS_AT_START);
    }

    private Optional<Progress> readProgress() {
        return audit.readSummary(SUMMARY, Progress.class).filter(Progress::isIntact);
    }

    private Optional<String> save(RecordVerification found, long position) {
        var mismatch = switch (found) {
            case RecordVerification.Intact _ -> Optional.<String>empty();
            case RecordVerification.Broken(var first) -> Optional.of(first);
        };
        audit.saveSummary(SUMMARY, Progress.class, new Progress(mismatch.isEmpty(), position));
        return mismatch;
    }
}
