package dev.quorate.core.cluster;

import dev.quorate.core.cluster.ChangeLogState.Deletion;
import dev.quorate.core.cluster.ChangeLogState.Span;
import java.time.Instant;
import java.util.Optional;

/// How far a restore gets that starts from a snapshot, and the command for that. All advice to restore asks here.
/// With a change log it goes on to the end of the snapshot's span, but never across a mass deletion.
///
/// - `at`: when the cluster had `revision`, if that is known
/// - `endsAtDeletion`: the log goes on, with a mass deletion
public record RestoreReach(
        Snapshot snapshot, long revision, Optional<Instant> at, BotCommand command, boolean endsAtDeletion) {

    /// The last revision that has the keys, and when their deletion began.
    private record Stop(long revision, Optional<Instant> at) {
        static Stop before(Deletion deletion) {
            return new Stop(deletion.before(), Optional.of(deletion.at().minusMillis(1)));
        }
    }

    public static RestoreReach of(Snapshot snapshot, ClusterState seen) {
        var span = seen.schedule().changeLog().findSpanOf(snapshot);
        if (span.isEmpty()) {
            return withoutLog(snapshot);
        }
        var stop = KeyLoss.in(seen)
                .filter(loss -> loss.health().id().equals(span.get().cluster()) && !loss.isBefore(snapshot))
                .map(RestoreReach::findStop)
                .or(() -> findStop(snapshot, span.get(), seen))
                .filter(found -> found.revision() < span.get().last().revision());
        return along(span.get(), snapshot, stop, seen);
    }

    /// Returns the restore that brings the deleted keys back, and loses the least.
    public static Optional<RestoreReach> before(KeyLoss loss) {
        var stop = findStop(loss);
        var point = new RestorePoint.AtRevision(stop.revision());
        return loss.seen().schedule().changeLog().findSpansWith(point).stream()
                .filter(span -> span.cluster().equals(loss.health().id()))
                .findFirst()
                .map(span -> along(span, span.findBase(point), Optional.of(stop), loss.seen()))
                .or(() -> loss.snapshot().map(snapshot -> of(snapshot, loss.seen())));
    }

    private static RestoreReach withoutLog(Snapshot snapshot) {
        return new RestoreReach(
                snapshot, snapshot.revision(), Optional.of(snapshot.at()), BotCommand.restore(snapshot), false);
    }

    private static RestoreReach along(Span span, Snapshot snapshot, Optional<Stop> stop, ClusterState seen) {
        var log = seen.schedule().changeLog();
        var end = stop.orElseGet(
                () -> new Stop(span.last().revision(), Optional.of(span.last().at())));
        if (end.revision() <= snapshot.revision()) {
            return new RestoreReach(
                    snapshot,
                    snapshot.revision(),
                    Optional.of(snapshot.at()),
                    BotCommand.restore(snapshot),
                    stop.isPresent());
        }
        RestorePoint point = new RestorePoint.AtRevision(end.revision());
        // After a rollback, only the time tells the two histories apart.
        if (log.findSpansWith(point).size() > 1 && end.at().isPresent()) {
            point = new RestorePoint.AtTime(end.at().get());
        }
        var isLatest = stop.isEmpty()
                && log.findLatestSpan(seen.catalog(), seen.lineage()).equals(Optional.of(span));
        var command = isLatest ? BotCommand.RESTORE_LATEST : BotCommand.restore(point);
        return new RestoreReach(snapshot, end.revision(), end.at(), command, stop.isPresent());
    }

    /// The counts only tell between which revisions the keys went. The log knows where that began.
    private static Stop findStop(KeyLoss loss) {
        var fall = loss.fall();
        var lost = fall.before().keys() - fall.after().keys();
        return loss.seen().schedule().changeLog().deletions().stream()
                .filter(one -> one.cluster().equals(loss.health().id())
                        && one.last() > fall.before().revision()
                        && one.before() < fall.after().revision()
                        && 10 * one.keys() >= lost)
                .findFirst()
                .map(Stop::before)
                .orElseGet(() -> new Stop(fall.before().revision(), Optional.empty()));
    }

    /// For a cluster that cannot be asked: a later snapshot has shown a loss, or one deletion took most of the keys.
    private static Optional<Stop> findStop(Snapshot snapshot, Span span, ClusterState seen) {
        var catalog = seen.catalog();
        var known = span.snapshots().reversed().stream()
                .filter(one -> one.revision() >= snapshot.revision())
                .map(one -> catalog.findByName(one.fileName()).orElse(one))
                .toList();
        var held = known.stream()
                .filter(one -> one.provenance().keysLost().isPresent())
                .findFirst();
        var base = held.orElse(snapshot);
        var until =
                base.provenance().keysLost().map(Provenance.KeysLost::revision).orElse(Long.MAX_VALUE);
        return base.keyCount()
                .flatMap(had -> seen.schedule().changeLog().deletions().stream()
                        .filter(one -> one.cluster().equals(span.cluster())
                                && one.last() > base.revision()
                                && one.before() < until)
                        .filter(one -> held.isPresent()
                                ? 10 * one.keys() >= had.keys()
                                : had.isHalvedAt(new KeyCount(one.last(), had.keys() - one.keys())))
                        .findFirst())
                .map(Stop::before)
                .or(() -> held.map(one -> new Stop(one.revision(), Optional.of(one.at()))));
    }

    /// Whether the change log adds anything to the snapshot.
    public boolean usesLog() {
        return revision > snapshot.revision();
    }

    /// The restored data, for comparisons. It lies on the same side of a break as its snapshot's history.
    public Copy toCopy(Lineage lineage) {
        var further = new Snapshot(snapshot.at(), snapshot.path(), snapshot.bytes(), snapshot.sha256(), revision);
        return Copy.of(further.with(snapshot.provenance()), lineage);
    }

    /// Returns `revision 1234 (2026-12-30 03:02:11 UTC)`, and says if a mass deletion follows.
    public String describe() {
        return "revision " + revision
                + at.map(time -> " (" + Utc.day(time) + ")").orElse("")
                + (endsAtDeletion ? ", just before a mass deletion" : "");
    }

    /// Returns a sentence on how new the restored data would be.
    public String describeSource() {
        return usesLog()
                ? "My change log can restore the data up to " + describe() + "."
                : "My newest good snapshot is from " + Utc.day(snapshot.at()) + ".";
    }
}
