package dev.quorate.journal;

import dev.quorate.core.run.AuditCheckpoint;
import java.util.Optional;

/// The result of verifying a record against its own hashes and against a checkpoint kept elsewhere.
public sealed interface Verification {
    /// The record is intact and ends at `last`.
    record Whole(AuditCheckpoint last) implements Verification {}

    /// `first` describes the first mismatch in one sentence.
    record Broken(String first) implements Verification {}

    /// Checks one event against the one before it. `before` is empty for the first available event. The events of a
    /// single run have gaps. After a gap, an event is checked against the previous head that it names.
    static Optional<String> mismatch(Optional<SealedEvent> before, SealedEvent event) {
        return why(event, before).map(why -> event.where() + " " + why);
    }

    private static Optional<String> why(SealedEvent event, Optional<SealedEvent> before) {
        if (event.body().isEmpty()) {
            return Optional.of("is gone: only its seal is left.");
        }
        if (before.isPresent() && event.position() <= before.get().position()) {
            return Optional.of("is out of order.");
        }
        if (before.isPresent()
                && event.position() == before.get().position() + 1
                && !event.previous().equals(before.get().head())) {
            return Optional.of("does not follow from the one before it: something was taken out, put in or changed.");
        }
        return event.isIntact() ? Optional.empty() : Optional.of("was changed after it was written.");
    }
}
