package dev.quorate.core.changelog;

import dev.quorate.core.cluster.ChangeLogState.Deletion;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.util.List;

/// Follows the keys of a mass deletion through the later changes, to see whether they come back. It goes by their
/// names, so other keys make up for nothing, and it does not matter who writes them.
public final class ReturningKeys {
    private static final int BACK_PERCENT = 90;
    private static final int GONE_PERCENT = 50;

    private final List<Deletion> deletions;
    private final LeasedKeys leased;
    private final KeyNameSet names = new KeyNameSet();
    private long deleted;
    private long present;
    private long lastBack;
    private long nextRevision;

    /// `deletions` are the waves of one loss. There is at least one.
    public ReturningKeys(List<Deletion> deletions, LeasedKeys leased) {
        this.deletions = List.copyOf(deletions);
        this.leased = leased;
        nextRevision = deletions.stream().mapToLong(Deletion::before).min().orElseThrow() + 1;
    }

    public long nextRevision() {
        return nextRevision;
    }

    /// Reads these changes, which begin at `nextRevision`.
    public void follow(ChangeLogReader changes) throws IOException {
        for (var next = changes.nextChange(); next.isPresent(); next = changes.nextChange()) {
            add(next.get().change());
        }
    }

    void add(KeyChange change) throws IOException {
        var fields = KeyValueFields.of(change.stored());
        var revision = change.revision();
        if (names.contains(fields.name())) {
            if (change.isDeletion()) {
                present--;
            } else if (fields.version() == 1) {
                present++;
            }
        } else if (change.isDeletion()
                && deletions.stream().anyMatch(one -> one.before() < revision && revision <= one.last())
                && !leased.note(fields)) {
            names.add(fields.name());
            deleted++;
        }
        if (change.endsRevision()) {
            nextRevision = revision + 1;
            lastBack = deleted > 0 && 100 * present >= BACK_PERCENT * deleted ? revision : lastBack;
        }
    }

    /// Returns the deletions, each with the revision until which its keys were back.
    public List<Deletion> listDeletions() {
        var until = lastBack > 0 && 100 * present >= GONE_PERCENT * deleted ? Deletion.STILL_UNDONE : lastBack;
        return deletions.stream()
                .map(one -> new Deletion(
                        one.cluster(), one.before(), one.last(), one.keys(), one.at(), until > one.last() ? until : 0))
                .toList();
    }
}
