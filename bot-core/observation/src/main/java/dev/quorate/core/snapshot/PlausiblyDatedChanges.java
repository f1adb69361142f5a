package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeCounter;
import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeRecord;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// Gives a change whose date cannot be right the date of the change before it. A deletion that was logged while the
/// clock was wrong would otherwise be missing from every answer.
final class PlausiblyDatedChanges implements ChangeCounter.Changes {
    private final ChangeCounter.Changes logged;
    private final Instant from;
    private final Instant now;
    private Optional<Instant> previous = Optional.empty();

    /// `from` is for such a change that comes first.
    PlausiblyDatedChanges(ChangeCounter.Changes logged, Instant from, Instant now) {
        this.logged = logged;
        this.from = from;
        this.now = now;
    }

    @Override
    public Optional<ChangeRecord.Received> next() throws IOException {
        return logged.next().map(this::correct);
    }

    private ChangeRecord.Received correct(ChangeRecord.Received change) {
        var before = previous.orElse(from);
        var isFarBehind = previous.isPresent() && change.at().isBefore(before.minus(ChangeLogCatalog.MAX_AGE));
        if (isFarBehind || Snapshot.isInFuture(change.at(), now)) {
            return new ChangeRecord.Received(change.change(), before, change.isLate());
        }
        previous = Optional.of(change.at());
        return change;
    }
}
