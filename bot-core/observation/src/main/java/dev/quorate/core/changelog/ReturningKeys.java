package dev.quorate.core.changelog;

import dev.quorate.core.cluster.snapshots.ChangeLogState.Deletion;
import dev.quorate.core.database.KeyTable;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.database.StoredKeys;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Follows the keys of a mass deletion through the later changes, to see whether they come back. A key is back once
/// anybody writes it with a value that it had before, so neither other keys nor defaults make up for it.
///
/// It first needs the deletions, then the earlier snapshot, and then all changes since that snapshot.
public final class ReturningKeys {
    private static final int BACK_PERCENT = 97;
    private static final int GONE_PERCENT = 50;

    private final List<Deletion> deletions;
    private final long lastDeletion;
    private final KeyNameSet names = new KeyNameSet();
    private final KeyNameSet values = new KeyNameSet();
    private final KeyTable back = new KeyTable();
    /// Only the waves that were followed so far count, because a later one may take keys that were never missing
    /// before.
    private final KeyTable deleted = new KeyTable();

    private long lastBack;
    private long nextRevision;

    /// `deletions` are the waves of one loss. There is at least one.
    public ReturningKeys(List<Deletion> deletions, long snapshotRevision) {
        this.deletions = List.copyOf(deletions);
        lastDeletion = deletions.stream().mapToLong(Deletion::last).max().orElseThrow();
        nextRevision = snapshotRevision + 1;
    }

    public long nextRevision() {
        return nextRevision;
    }

    /// Notes the key if this change is a part of the loss.
    public void noteDeleted(KeyChange change, LeasedKeys leased) throws IOException {
        var fields = KeyValueFields.of(change.stored());
        if (change.isDeletion() && isInWave(change) && !leased.note(fields)) {
            var _ = names.add(fields.name());
        }
    }

    private boolean isInWave(KeyChange change) {
        return deletions.stream().anyMatch(one -> one.before() < change.revision() && change.revision() <= one.last());
    }

    public void readValuesIn(Path snapshot) throws IOException {
        StoredKeys.scan(snapshot, nextRevision - 1, names::contains, stored -> values.add(stored.nameAndValue()));
    }

    public void follow(KeyChange change) throws IOException {
        var fields = KeyValueFields.of(change.stored());
        if (names.contains(fields.name())) {
            var name = KeyNameSet.hash(fields.name());
            if (change.isDeletion()) {
                back.remove(name);
                if (isInWave(change)) {
                    deleted.put(name, change.revision());
                }
            } else if (deleted.contains(name) && values.contains(fields.nameAndValue())) {
                back.put(name, change.revision());
            } else if (change.revision() < lastDeletion) {
                values.add(fields.nameAndValue());
            }
        }
        if (change.endsRevision()) {
            nextRevision = change.revision() + 1;
            lastBack = deleted.size() > 0 && 100L * back.size() >= (long) BACK_PERCENT * deleted.size()
                    ? change.revision()
                    : lastBack;
        }
    }

    /// Returns the deletions, each with the revision until which its keys were back.
    public List<Deletion> listDeletions() {
        var until = lastBack > 0 && 100L * back.size() >= (long) GONE_PERCENT * deleted.size()
                ? Deletion.STILL_UNDONE
                : lastBack;
        return deletions.stream()
                .map(one -> new Deletion(
                        one.cluster(), one.before(), one.last(), one.keys(), one.at(), until > one.last() ? until : 0))
                .toList();
    }
}
