package dev.quorate.deploy.store;

import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.text.Utc;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.file.RecordBookmark;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds evidence that the store was rolled back to an older copy.
public final class StoreRollbackCheck {
    private StoreRollbackCheck() {}

    public static RecordBookmark bookmarkFor(StoreSettings store) {
        return RecordBookmark.inFolder(
                store.folder(),
                switch (store) {
                    case StoreSettings.Sqlite(var file) -> String.valueOf(file.getFileName());
                    case StoreSettings.Postgresql shared -> shared.address().database();
                });
    }

    /// Returns the evidence as whole sentences.
    ///
    /// - `lastWritten`: the last event that this process wrote
    public static Optional<String> detectRollback(
            SqlAuditRecord audit, RecordBookmark bookmark, Optional<AuditCheckpoint> lastWritten) {
        var restored = audit.backedUpAt().map(at -> "It is a backup from " + Utc.day(at) + ".");
        var missing = Stream.concat(lastWritten.stream(), bookmark.read().stream())
                .filter(last -> !audit.contains(last))
                .findFirst()
                // Another bot may have dealt with the loss since this one last led.
                .filter(_ -> audit.olderCopyAcceptedAt()
                        .filter(bookmark::isOlderThan)
                        .isEmpty())
                .map(last -> "It lacks event " + last.position() + ", which was written from this machine.");
        return Stream.concat(restored.stream(), missing.stream()).reduce((one, other) -> one + " " + other);
    }
}
