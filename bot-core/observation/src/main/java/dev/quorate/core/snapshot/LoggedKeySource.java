package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.database.KeyTable;
import dev.quorate.core.database.StoredKeys;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import java.io.IOException;
import java.nio.file.Path;

/// Reads past keys from a snapshot and the changes after it. That is a replay of the selected keys only, which needs
/// no copy of the database.
record LoggedKeySource(
        ChangeLogReading reading, ChangeLogCatalog.Stretch stretch, Path base, long baseRevision, long revision)
        implements PastKeys.Source {

    @Override
    public void scan(KeySelection selection, PastKeys.Collector collector) throws IOException {
        var lastChanges = findLastChanges(selection);

        var changes = reading.supply(stretch, baseRevision, lastChanges.size() == 0 ? baseRevision : revision);
        changes.forEach(change -> {
            var stored = KeyValueFields.of(change.stored());
            if (!change.isDeletion()
                    && selection.matches(stored.name())
                    && lastChanges.get(KeyNameSet.hash(stored.name())) == change.revision()) {
                collector.offerWithValue(stored);
            }
        });
        StoredKeys.scan(
                base,
                baseRevision,
                key -> selection.matches(key) && !lastChanges.contains(KeyNameSet.hash(key)),
                collector::offerWithValue);
    }

    @Override
    public void scanLaterDeletions(KeySelection selection, KeyValueFields.Visitor deleted) throws IOException {
        var changes = reading.supply(stretch, revision, stretch.end().revision());
        changes.forEach(change -> {
            var stored = KeyValueFields.of(change.stored());
            if (change.isDeletion() && selection.matches(stored.name())) {
                deleted.visit(stored);
            }
        });
    }

    /// Returns the revision of each selected key's last change, by the hash of its name. A first pass for that spares
    /// holding any value.
    private KeyTable findLastChanges(KeySelection selection) throws IOException {
        var revisions = new KeyTable();
        var changes = reading.supply(stretch, baseRevision, revision);

        changes.forEach(change -> {
            var key = KeyValueFields.of(change.stored()).name();
            if (selection.matches(key)) {
                revisions.put(KeyNameSet.hash(key), change.revision());
            }
        });
        return revisions;
    }
}
