package dev.quorate.core.snapshot;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogReader;
import dev.quorate.core.changelog.MassDeletionFinder;
import dev.quorate.core.changelog.ReturningKeys;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Deletion;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Span;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds where a loss of keys began, once two counts have shown it, or it has happened twice. The recorder's own list
/// is not enough: etcd reports
/// the end of a lease like any deletion, and a new bot has no such list. While the loss is open, it
/// also looks for the return of those keys.
final class DeletionLocator {

    /// Each reading seals a file of the log. So while clients keep writing, only every twelfth call reads.
    private static final int CALLS_PER_READING = 12;

    private final ChangeLogIndex log;
    private final SnapshotFetcher fetcher;
    private final OffSiteCaller calls;
    private final Cancellation cancel;
    private Optional<KeyFall> lastFall = Optional.empty();
    private Optional<ReturningKeys> returning = Optional.empty();

    /// The calls in a row that have found new changes.
    private int busyCalls;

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
        var base = SnapshotCatalog.of(seen).bestToRestore().orElse(null);
        if (base == null) {
            return;
        }
        var fall = RestoreReach.findCountedFall(base, seen)
                .or(() -> findRepeatedFall(base, seen.schedule().changeLog()));
        var stretch = catalog.stretches().reversed().stream()
                .filter(one -> one.bases().stream().map(Snapshot::fileName).anyMatch(base.fileName()::equals))
                .findFirst();
        if (fall.isEmpty() || stretch.isEmpty()) {
            return;
        }

        var span = stretch.get().toSpan(false).orElseThrow();
        if (!fall.equals(lastFall)) {
            if (!SnapshotCatalog.of(seen).isOnDisk(base)) {
                fetcher.fetch(base, _ -> {});
            }
            begin(base, stretch.get(), fall.get());
        }
        var keys = returning.filter(known -> known.nextRevision() <= span.last().revision());
        var isGrowing = log.state().spans().stream().anyMatch(ChangeLogState.Span::isGrowing);
        busyCalls = keys.isPresent() && isGrowing ? busyCalls + 1 : 0;
        if (keys.isPresent() && (busyCalls < CALLS_PER_READING || busyCalls % CALLS_PER_READING == 0)) {
            follow(keys.get(), stretch.get());
            log.note(new Located(span, fall.get(), keys.get().listDeletions()));
        }
    }

    /// Two deletions that have each taken most keys need no second count. Only a reading tells whether the keys were
    /// back in between, and so which of the two is still to be undone.
    private static Optional<KeyFall> findRepeatedFall(Snapshot base, ChangeLogState state) {
        var had = base.keyCount().orElse(null);
        var span = state.findSpanOf(base).orElse(null);
        if (had == null || span == null) {
            return Optional.empty();
        }
        var large = state.deletions().stream()
                .filter(one -> span.contains(one) && one.before() >= base.revision() && 2 * one.keys() > had.keys())
                .toList();
        return large.size() < 2
                ? Optional.empty()
                : Optional.of(KeyFall.between(had, KeyCount.of(large.getLast().last(), 0)));
    }

    private void begin(Snapshot base, ChangeLogCatalog.Stretch stretch, KeyFall fall) throws IOException {
        var file = log.snapshots().ports().folder().path().resolve(base.fileName());
        var leased = LeasedKeys.in(file);
        var span = stretch.toSpan(false).orElseThrow();
        var first = base.revision() + 1;
        var last = fall.after().revision();
        var found = new ArrayList<Deletion>();
        read(
                stretch,
                first,
                last,
                changes -> found.addAll(MassDeletionFinder.findUnleased(changes, last, leased, span.cluster())));
        log.note(new Located(span, fall, found));
        lastFall = Optional.of(fall);
        returning = Optional.empty();

        if (!found.isEmpty()) {
            var keys = new ReturningKeys(found, base.revision());
            read(stretch, first, last, changes -> {
                for (var next = changes.nextChange(); next.isPresent(); next = changes.nextChange()) {
                    keys.noteDeleted(next.get().change(), leased);
                }
            });
            keys.readValuesIn(file);
            returning = Optional.of(keys);
        }
    }

    /// It does no harm to read a part of a revision twice, as after a failure.
    private void follow(ReturningKeys keys, ChangeLogCatalog.Stretch stretch) throws IOException {
        read(stretch, keys.nextRevision(), Long.MAX_VALUE, changes -> {
            for (var next = changes.nextChange(); next.isPresent(); next = changes.nextChange()) {
                keys.follow(next.get().change());
            }
        });
    }

    private interface Scan {
        void run(ChangeLogReader changes) throws IOException;
    }

    private void read(ChangeLogCatalog.Stretch stretch, long first, long last, Scan scan) throws IOException {
        try (var reading = new ChangeLogReading(log, calls, cancel)) {
            // Only the reading's own catalog has the file that it has just sealed.
            scan.run(reading.run(catalog -> {
                var files = catalog.stretches().stream()
                        .filter(one -> one.timeline().equals(stretch.timeline())
                                && one.start().revision() < first)
                        .flatMap(one -> one.listFiles(first, last).stream());
                return reading.open(files.distinct().toList(), first);
            }));
        }
    }
}
