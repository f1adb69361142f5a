package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogReader;
import dev.quorate.core.changelog.MassDeletionFinder;
import dev.quorate.core.changelog.ReturningKeys;
import dev.quorate.core.cluster.ChangeLogState.Deletion;
import dev.quorate.core.cluster.ChangeLogState.Span;
import dev.quorate.core.cluster.KeyFall;
import dev.quorate.core.cluster.RestoreReach;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds where a loss of keys began, once two counts have shown it. The recorder's own list is not enough: etcd reports
/// the end of a lease like any deletion, and a new bot has no such list. While the loss is open, it
/// also looks for the return of those keys.
final class DeletionLocator {

    private final ChangeLogIndex log;
    private final SnapshotFetcher fetcher;
    private final OffSiteCaller calls;
    private final Cancellation cancel;
    private Optional<KeyFall> lastFall = Optional.empty();
    private Optional<ReturningKeys> returning = Optional.empty();

    /// `deletions` are those of keys without a lease, between the two counts of `fall`.
    record Located(Span span, KeyFall fall, List<Deletion> deletions) {

        /// The oldest comes first.
        List<Deletion> replaceIn(List<Deletion> recorded) {
            var others = recorded.stream()
                    .filter(one -> !span.contains(one)
                            || one.before() < fall.before().revision()
                            || one.before() >= fall.after().revision());
            return Stream.concat(others, deletions.stream())
                    .sorted(Comparator.comparing(Deletion::at).thenComparingLong(Deletion::before))
                    .toList();
        }
    }

    DeletionLocator(ChangeLogIndex log, SnapshotFetcher fetcher, OffSiteCaller calls, Cancellation cancel) {
        this.log = log;
        this.fetcher = fetcher;
        this.calls = calls;
        this.cancel = cancel;
    }

    /// Reads each part of the log once for each loss.
    void locate(ChangeLogCatalog catalog) throws IOException {
        var seen = log.snapshots().withoutObservation();
        var base = seen.catalog().bestToRestore().orElse(null);
        if (base == null) {
            return;
        }
        var fall = RestoreReach.findCountedFall(base, seen);
        var stretch = catalog.stretches().reversed().stream()
                .filter(one -> one.bases().stream().map(Snapshot::fileName).anyMatch(base.fileName()::equals))
                .findFirst();
        if (fall.isEmpty() || stretch.isEmpty()) {
            return;
        }

        var span = stretch.get().toSpan(false).orElseThrow();
        if (!fall.equals(lastFall)) {
            if (!seen.catalog().isOnDisk(base)) {
                fetcher.fetch(base, _ -> {});
            }
            var leased = LeasedKeys.in(log.snapshots().ports().folder().path().resolve(base.fileName()));
            var last = fall.get().after().revision();
            var found = read(
                    stretch.get(),
                    base.revision() + 1,
                    last,
                    changes -> MassDeletionFinder.findUnleased(changes, last, leased, span.cluster()));
            log.note(new Located(span, fall.get(), found));
            lastFall = fall;
            returning = found.isEmpty() ? Optional.empty() : Optional.of(new ReturningKeys(found, leased));
        }
        if (returning.isPresent()
                && returning.get().nextRevision() <= span.last().revision()) {
            log.note(new Located(span, fall.get(), follow(returning.get(), stretch.get())));
        }
    }

    private List<Deletion> follow(ReturningKeys keys, ChangeLogCatalog.Stretch stretch) throws IOException {
        try {
            return read(stretch, keys.nextRevision(), Long.MAX_VALUE, changes -> {
                keys.follow(changes);
                return keys.listDeletions();
            });
        } catch (IOException e) {
            // It may have counted a part of a revision. More keys than it can hold would only fail again.
            lastFall = e instanceof KeyNameSet.TooManyKeys ? lastFall : Optional.empty();
            returning = Optional.empty();
            throw e;
        }
    }

    private interface Scan {
        List<Deletion> run(ChangeLogReader changes) throws IOException;
    }

    private List<Deletion> read(ChangeLogCatalog.Stretch stretch, long first, long last, Scan scan) throws IOException {
        try (var reading = new ChangeLogReading(log, calls, cancel)) {
            // Only the reading's own catalog has the file that it has just sealed.
            return reading.run(catalog -> {
                var files = catalog.stretches().stream()
                        .filter(one -> one.timeline().equals(stretch.timeline())
                                && one.start().revision() < first)
                        .flatMap(one -> one.listFiles(first, last).stream());
                return scan.run(reading.open(files.distinct().toList(), first));
            });
        }
    }
}
