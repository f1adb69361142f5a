package dev.quorate.store.table;

import dev.quorate.core.run.AuditCheckpoint;
import java.util.Optional;

/// The result of verifying a record against its own hashes and against a checkpoint kept elsewhere.
public sealed interface RecordVerification {
    /// The record is intact and ends at `last`.
    record Intact(AuditCheckpoint last) implements RecordVerification {}

    /// `first` describes the first mismatch in one sentence.
    record Broken(String first) implements RecordVerification {}

    /// Checks one event against the one before it. `before` is empty for the first available event. The events of a
    /// single run have gaps. After a gap, an event is checked against the previous head that it names.
    static Optional<String> findMismatch(Optional<SealedEvent> before, SealedEvent event) {
        return explainMismatch(event, before).map(why -> event.describe() + " " + why);
    }

    private static Optional<String> explainMismatch(SealedEvent event, Optional<SealedEvent> before) {
        if (event.body().isEmpty()) {
            return Optional.of("is gone: only its seal is left.");
        }
        if (before.isPresent() && event.position() <= before.get().position()) {
            return Optional.of("is out of order.");
        }
        if (before.isPresent()
                && event.position() == before.get().position() + 1
                && !event.previous().equals(before.get().head())) {
            return Optional.of("does not follow from the one before it: an event was removed, inserted or changed.");
        }
        return event.isIntact() ? Optional.empty() : Optional.of("was changed after it was written.");
    }
}
