package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeCounter;
import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.StoredKeys;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// Chooses the files and the snapshots that tell what has changed in a span of time, and what has become of it.
record ChangeLogSummarizer(SnapshotIndex index, ChangeLogReading reading, Instant from, Instant to) {

    /// The reading begins at a snapshot from before `from`, which has the earlier values and leases. The changes
    /// between `to` and the newest snapshot are skipped, because that snapshot has their result. The
    /// changes up to a stretch's oldest snapshot get no entry, because the log has no earlier values for them.
    ChangeSummary summarize(ChangeLogCatalog catalog, ChangeQuery query) throws IOException {
        var counter = new ChangeCounter(query, from, to);
        var now = index.clock().now();

        for (var stretch : catalog.stretches()) {
            var isLast = stretch.equals(catalog.stretches().getLast());
            var later = stretch.bases().stream()
                    .findFirst()
                    .filter(newest -> isLast && newest.at().isAfter(to) && !newest.isDatedAfter(now));
            var oldest =
                    stretch.toSpan(false).map(span -> span.first().revision()).orElse(0L);
            if (!stretch.end().at().isBefore(from) && !stretch.start().at().isAfter(to)) {
                var base = stretch.toSpan(false).map(span -> span.findBase(new RestorePoint.AtTime(from)));
                var baseRevision = base.map(Snapshot::revision).orElse(0L);
                var end = isLast && later.isEmpty() ? Instant.MAX : to;
                var first = stretch.start().revision() + 1;
                var files = stretch.listFiles(first, stretch.end().revision()).stream()
                        .dropWhile(file -> file.last() <= baseRevision
                                && (file.to().isBefore(from) || Snapshot.isInFuture(file.from(), now)))
                        .filter(file -> !file.from().isAfter(end));
                var changes = new PlausiblyDatedChanges(reading.open(files.toList(), first)::nextChange, from, now);
                count(counter, readUntil(end, changes), base, oldest);
            }
            if (later.isPresent()) {
                var first = later.get().revision() + 1;
                var files = stretch.listFiles(first, stretch.end().revision());
                count(counter, reading.open(files, first)::nextChange, later, oldest);
            }
        }
        return counter.toSummary(reading.problems().isEmpty());
    }

    /// The answer must not depend on where a file ends, which a merge changes.
    private static ChangeCounter.Changes readUntil(Instant end, ChangeCounter.Changes changes) {
        return () -> {
            var next = changes.next();
            while (next.isPresent() && next.get().at().isAfter(end)) {
                next = changes.next();
            }
            return next;
        };
    }

    private void count(ChangeCounter counter, ChangeCounter.Changes changes, Optional<Snapshot> base, long oldest)
            throws IOException {
        var onDisk = base.filter(index.catalogWithoutRecord()::isOnDisk);
        counter.count(changes, onDisk.map(this::toBase), () -> index.readLeasedKeys(base), oldest);
    }

    private ChangeCounter.Base toBase(Snapshot snapshot) {
        var path = index.ports().folder().path().resolve(snapshot.fileName());
        return new ChangeCounter.Base(snapshot.revision(), snapshot.at(), (isWanted, visitor) -> {
            try {
                StoredKeys.scan(path, snapshot.revision(), isWanted, visitor);
            } catch (IOException _) {
                // A write of the same value may then be listed. A plan still leaves it out.
            }
        });
    }
}
