package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Span;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// How far a restore gets that starts from a snapshot, and the command for that. All advice to restore asks here.
/// With a change log it goes on to the end of the snapshot's span, but never across a deletion that a count of the
/// keys has shown to be a loss. The command names a snapshot or a moment, so it means the same later.
///
/// - `at`: when the cluster had `revision`, if that is known
/// - `endsAtDeletion`: the log goes on, with a mass deletion
public record RestoreReach(
        Snapshot snapshot, long revision, Optional<Instant> at, BotCommand command, boolean endsAtDeletion) {

    /// The last revision that has the keys, and when their deletion began.
    private record Stop(long revision, Optional<Instant> at) {}

    public static RestoreReach of(Snapshot snapshot, ClusterState seen) {
        var span = seen.schedule().changeLog().findSpanOf(snapshot);
        if (span.isEmpty()) {
            return withoutLog(snapshot);
        }
        var stop = KeyLoss.findAbruptFall(span.get(), seen)
                .filter(fall -> snapshot.revision() < fall.after().revision())
                .or(() -> findCountedFall(snapshot, seen))
                .flatMap(fall -> findLastingStop(fall, span.get(), seen))
                .filter(found -> found.revision() < span.get().last().revision());
        return along(span.get(), snapshot, stop, seen);
    }

    /// Returns the restore that brings the deleted keys back, and loses the least.
    public static Optional<RestoreReach> before(KeyLoss loss) {
        var seen = loss.seen();
        var id = loss.health().id();
        // The log may go on with writes that a restore has given up since.
        Predicate<RestoreReach> isOfThisHistory = reach -> KeyLoss.isInHistoryOf(
                id, reach.snapshot().provenance().cluster().orElse(id), reach.revision(), seen);
        return seen.schedule().changeLog().spans().reversed().stream()
                .flatMap(span -> before(loss.fall(), span, seen).stream())
                .filter(isOfThisHistory)
                .findFirst()
                .or(() -> loss.snapshot()
                        .map(one -> Optional.of(of(one, seen))
                                .filter(isOfThisHistory)
                                .orElseGet(() -> withoutLog(one))));
    }

    private static Optional<RestoreReach> before(KeyFall fall, Span span, ClusterState seen) {
        return findLastingStop(fall, span, seen).flatMap(stop -> {
            var point = new RestorePoint.AtRevision(stop.revision());
            return span.contains(point)
                    ? Optional.of(along(span, span.findBase(point), Optional.of(stop), seen))
                    : Optional.empty();
        });
    }

    /// Goes to the end of the span, whatever was deleted.
    static RestoreReach toEndOf(Span span, Snapshot snapshot, ClusterState seen) {
        return along(span, snapshot, Optional.empty(), seen);
    }

    static RestoreReach withoutLog(Snapshot snapshot) {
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
        if (!log.findSpansMeantBy(point).equals(List.of(span)) && end.at().isPresent()) {
            point = new RestorePoint.AtTime(end.at().get());
        }

        return new RestoreReach(snapshot, end.revision(), end.at(), BotCommand.restore(point), stop.isPresent());
    }

    /// A loss ends when its keys are back, and begins again if they are deleted once more.
    private static Optional<Stop> findLastingStop(KeyFall fall, Span span, ClusterState seen) {
        long undoneUntil = DeletionRules.findStart(fall, span, seen)
                .map(ChangeLogState.Deletion::undoneUntil)
                .orElse(0L);
        if (undoneUntil == ChangeLogState.Deletion.STILL_UNDONE) {
            return Optional.empty();
        }
        var again = KeyFall.between(
                KeyCount.of(undoneUntil, fall.before().keys()),
                KeyCount.of(undoneUntil + 1, fall.after().keys()));
        return Optional.of(findStop(undoneUntil == 0 ? fall : again, span, seen));
    }

    private static Stop findStop(KeyFall fall, Span span, ClusterState seen) {
        var deletion = DeletionRules.findStart(fall, span, seen).orElse(null);
        if (deletion == null) {
            return new Stop(fall.before().revision(), Optional.empty());
        }
        var start = new IntendedDeletions(seen.lineage()).skip(deletion.before(), deletion.cluster());
        return new Stop(
                start, start == deletion.before() ? Optional.of(deletion.at().minusMillis(1)) : Optional.empty());
    }

    /// Returns the first loss of keys after this snapshot that a later one of its span, or a replay, has shown.
    public static Optional<KeyFall> findCountedFall(Snapshot snapshot, ClusterState seen) {
        var log = seen.schedule().changeLog();
        var span = log.findSpanOf(snapshot);
        var catalog = SnapshotCatalog.of(seen);
        var intended = new IntendedDeletions(seen.lineage());
        var later = catalog.all().reversed().stream()
                .map(intended::subtractFrom)
                .filter(one -> one.revision() >= snapshot.revision()
                        && span.filter(own -> own.has(one)).isPresent())
                .toList();
        for (var one : later) {
            var lost = one.provenance().keysLost();
            if (lost.isPresent()) {
                return one.keyCount()
                        .filter(_ -> !catalog.isExcused(one))
                        .map(had -> KeyFall.between(had, KeyCount.of(lost.get().revision(), 0)));
            }
        }
        // After an earlier moment, the keys may have come back.
        var now = KeyLoss.history(seen).map(KeyHistory::now);
        return intended.subtractFrom(snapshot)
                .keyCount()
                .flatMap(had -> later.stream()
                        .filter(Snapshot::isReplayed)
                        .flatMap(one -> one.keyCount().stream())
                        .filter(had::isLostAt)
                        .filter(has ->
                                has.revision() == span.orElseThrow().last().revision()
                                        || now.filter(had::isHalvedAt).isPresent())
                        .findFirst()
                        .map(has -> KeyFall.between(had, has)));
    }

    /// The command that brings back the keys of this moment which are absent now.
    public BotCommand restoreKeys() {
        return BotCommand.restoreKeys(KeyPattern.ALL, command.object());
    }

    /// Whether the change log adds anything to the snapshot.
    public boolean usesLog() {
        return revision > snapshot.revision();
    }

    /// The restored data, for comparisons. It lies on the same side of a break as its snapshot's history.
    public Copy toCopy(Lineage lineage) {
        return Copy.of(snapshot.withRevision(revision), lineage);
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

    /// Whether the cluster was seen to have all that this restore has of the lost history. Under an earlier id, what
    /// goes beyond the source of the last restore was given up.
    public boolean isSharedAfter(HistoryBreak broken, ClusterState seen) {
        var id = snapshot().provenance().cluster().orElse(broken.lost().cluster());
        if (id.equals(broken.lost().cluster()) || isInHistoryLostAt(broken, seen)) {
            return revision() <= broken.fork().lastShared();
        }
        var source = seen.lineage().snapshots().restored().flatMap(SnapshotCatalog.of(seen)::findByName);
        return seen.lineage().supersedes(broken.lost().cluster(), id)
                && source.filter(one -> one.revision() <= broken.fork().lastShared())
                        .isPresent();
    }

    /// Whether this restore leads to a moment of the lost history, also to one from before a change of its id.
    public boolean isInHistoryLostAt(HistoryBreak broken, ClusterState seen) {
        return snapshot()
                .provenance()
                .cluster()
                .filter(id -> KeyLoss.isInHistoryOf(broken.lost().cluster(), id, revision(), seen))
                .isPresent();
    }
}
