package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Deletion;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which falls in the number of keys are losses. A fall takes more than half of at least 20 keys. It shows in
/// etcd's history, in the watch's metrics, or between two counts of snapshots. The first row that fits decides:
///
/// | The keys                                                            | Verdict   |
/// |---------------------------------------------------------------------|-----------|
/// | went with a lease or a Kubernetes namespace                         | nothing   |
/// | were deleted with approval, as [IntendedDeletions] tells            | nothing   |
/// | are back                                                            | nothing   |
/// | went in bulk, which is ten or more for each revision                | a warning |
/// | were seen to go one by one, or had only just come                   | a note    |
/// | went unseen, and nine tenths are gone                               | a warning |
/// | went unseen                                                         | a note    |
///
/// A smaller fall is a note if the change log shows one bulk that took a quarter of a snapshot's permanent keys.
///
/// A warning is stored once it was reported, and then stays until one of the first three rows fits. Anything else is
/// forgotten after a week.
record DeletionRules(ClusterState seen, ClusterHealth.Clear health, KeyHistory history) {
    private static final Duration ONE_SITTING = Duration.ofMinutes(1);
    private static final long MIN_QUARTER = 20;

    /// The keys that the cluster had at one time. `left` is that count without the intended deletions.
    private record Count(Instant at, KeyCount all, KeyCount left) {}

    /// The warnings come first, and a bulk before a queue. Of two sources for one deletion, the more exact one counts.
    List<KeyLoss> listLosses() {
        var watched = seen.exam().past().deletion().stream()
                .filter(then ->
                        isOwn(then.cluster(), then.at(), then.fall().after().revision()))
                .map(Past.Deletion::fall);
        var observed = Stream.concat(
                        Stream.of(history.fall(), history.earlier()).flatMap(Optional::stream), watched)
                .filter(fall -> !hasReturned(fall))
                .flatMap(fall -> findSuspectPart(fall).stream())
                .filter(fall -> fall.before().isHalvedAt(history.now()))
                .toList();
        var noticed = KeyLoss.listNoticed(health.id(), seen).reversed().stream()
                .flatMap(note -> findSuspectPart(note.fall()).stream());
        var losses = new ArrayList<KeyLoss>();
        Stream.concat(
                        Stream.concat(observed.stream(), noticed).map(fall -> toLoss(fall, fall.isInBulk())),
                        listCounted(observed).stream())
                .filter(loss -> !loss.isForgotten())
                .sorted(Comparator.comparing((KeyLoss loss) -> !loss.isAbrupt())
                        .thenComparing(loss -> !loss.isAbrupt() && !loss.fall().isInBulk()))
                .forEachOrdered(loss -> {
                    if (losses.stream().noneMatch(known -> known.fall().overlaps(loss.fall()))) {
                        losses.add(loss);
                    }
                });
        return losses;
    }

    /// Returns the falls between the counts whose keys were never there again, the newest first.
    private List<KeyLoss> listCounted(List<KeyFall> observed) {
        var now = history.now();
        var counts = listCounts();
        var losses = new ArrayList<KeyLoss>();
        var next = now;
        for (var at = 0; at < counts.size(); at++) {
            var had = counts.get(at).left();
            var neverReturned = counts.subList(0, at).stream().allMatch(one -> had.isHalvedAt(one.left()));
            if (had.isMostlyGoneAt(now) && (neverReturned || losses.isEmpty())) {
                var after = had.isMostlyGoneAt(next) && next.revision() > had.revision() ? next : now;
                losses.addAll(judge(counts.get(at), after, counts.subList(at + 1, counts.size()), observed));
            }
            next = had;
        }
        counts.stream()
                .flatMap(count -> findSmallerFall(count.left()).stream())
                .findFirst()
                .ifPresent(losses::add);
        return losses;
    }

    private Optional<KeyLoss> findSmallerFall(KeyCount had) {
        var now = history.now();
        var quarter = had.permanent().orElse(0) / 4;
        if (quarter < MIN_QUARTER || now.keys() > 3 * quarter || had.isMostlyGoneAt(now)) {
            return Optional.empty();
        }
        return listOwnBulks(had, now)
                .filter(one -> one.keys() >= quarter)
                .findFirst()
                .map(one -> KeyFall.between(
                        KeyCount.of(one.before(), now.keys() + one.keys()), KeyCount.of(one.last(), now.keys())))
                .map(fall -> toLoss(fall, false));
    }

    /// The last four rows of the table. Keys that had only just come may be a queue, so unless they went in bulk, only
    /// as many as the count before had can be worth a warning.
    private List<KeyLoss> judge(Count count, KeyCount after, List<Count> older, List<KeyFall> observed) {
        var had = count.left();
        var whole = KeyFall.between(count.all(), after);
        var lasting = older.stream()
                .map(Count::left)
                .filter(earlier -> earlier.revision() <= had.revision())
                .max(Comparator.comparingLong(KeyCount::revision))
                .filter(earlier -> had.isHalvedAt(earlier) && !isLoggedInBulk(had, after))
                .map(earlier -> new KeyCount(had.revision(), earlier.keys(), earlier.unleased(), earlier.permanent()));
        var before = lasting.orElse(had);
        var isAbrupt = before.permanent().isPresent()
                && before.isMostlyGoneAt(history.now())
                && (isLoggedInBulk(before, after)
                        || (before.isLostAt(after) && !wentOneByOne(before, after, observed)));
        var fall = isAbrupt && lasting.isPresent() ? KeyFall.between(before, after) : whole;
        return findSuspectPart(fall).map(part -> toLoss(part, isAbrupt)).stream()
                .toList();
    }

    /// Two counts alone cannot tell a deletion in bulk among many other writes.
    private boolean isLoggedInBulk(KeyCount before, KeyCount after) {
        return listOwnBulks(before, after).anyMatch(one -> 2 * one.keys() > before.keys());
    }

    private Stream<Deletion> listOwnBulks(KeyCount before, KeyCount after) {
        var own = seen.schedule().changeLog().deletions().stream()
                .filter(one -> isOwn(one.cluster(), one.at(), one.last()));
        return listLogged(KeyFall.between(before, after), own, seen.lineage()).stream()
                .filter(Deletion::isInBulk);
    }

    private boolean wentOneByOne(KeyCount before, KeyCount after, List<KeyFall> observed) {
        var isInHistory = history.compacted() <= before.revision();
        return isLoggedOneByOne(KeyFall.between(before, after), seen.schedule().changeLog(), seen.lineage())
                || observed.stream()
                        .anyMatch(one -> !one.isInBulk() && (isInHistory || !before.isHalvedAt(one.before())));
    }

    /// Whether the change log has all revisions of the fall, and no deletion in bulk among them.
    static boolean isLoggedOneByOne(KeyFall fall, ChangeLogState log, Lineage lineage) {
        return !fall.isInBulk()
                && log.findSpansWith(new RestorePoint.AtRevision(fall.before().revision())).stream()
                        .anyMatch(span -> span.last().revision() >= fall.after().revision()
                                && listLogged(fall, log.deletionsIn(span), lineage).stream()
                                        .noneMatch(Deletion::isInBulk));
    }

    /// The count stays low after the return if many of the deleted keys had a lease.
    private boolean hasReturned(KeyFall fall) {
        return seen.lineage().snapshots().noticed().stream()
                .filter(note -> note.returned()
                        .filter(back -> isOwn(note.cluster(), note.at(), back.revision()))
                        .isPresent())
                .anyMatch(note -> note.fall().after().revision() == fall.after().revision());
    }

    private boolean isOwn(ClusterId cluster, Instant at, long revision) {
        return KeyLoss.isInHistoryOf(health.id(), cluster, at, revision, seen);
    }

    /// The newest comes first. Keys that have come back count too, because they may go again before the next snapshot.
    private List<Count> listCounts() {
        var intended = new IntendedDeletions(seen.lineage());
        var counts = new ArrayList<Count>();
        KeyLoss.listOwnSnapshots(seen, health.id())
                .forEach(one -> one.keyCount()
                        .ifPresent(all -> counts.add(new Count(
                                one.at(),
                                all,
                                intended.subtractFrom(all, one.provenance().cluster())))));
        for (var note : seen.lineage().snapshots().noticed()) {
            var all = note.returned().orElse(null);
            if (all != null && isOwn(note.cluster(), note.at(), all.revision())) {
                var newer = counts.stream().takeWhile(one -> one.at().isAfter(note.at()));
                counts.add(
                        (int) newer.count(),
                        new Count(note.at(), all, intended.subtractFrom(all, Optional.of(note.cluster()))));
            }
        }
        counts.removeIf(one -> one.all().revision() > history.now().revision()
                || seen.lineage().trail().isInGap(one.at()));
        return counts;
    }

    private Optional<KeyFall> findSuspectPart(KeyFall fall) {
        return new IntendedDeletions(seen.lineage()).findSuspectPart(fall, history, health.id());
    }

    private KeyLoss toLoss(KeyFall fall, boolean isAbrupt) {
        return new KeyLoss(seen, health, history, fall, isAbrupt);
    }

    /// Returns the logged deletion with which a fall began:
    ///
    /// 1. If one bulk has taken most keys, those that went one by one were a queue, and are left out.
    /// 2. So is each that has less than a tenth of the keys, unless it is a bulk and more follow within a minute.
    /// 3. Of the rest it is the first that was never undone, or else the last.
    static Optional<Deletion> findStart(KeyFall fall, ChangeLogState.Span span, ClusterState seen) {
        var all = listLogged(fall, seen.schedule().changeLog().deletionsIn(span), seen.lineage());
        var hasBulk = all.stream()
                .anyMatch(one -> one.isInBulk() && one.keys() > fall.after().keys());
        var parts = all.stream().filter(one -> one.isInBulk() || !hasBulk).toList();
        var had = fall.before();
        var lost = hasBulk
                ? parts.stream().mapToLong(Deletion::keys).max().orElseThrow()
                : Math.min(had.keys() - fall.after().keys(), had.unleased().orElse(had.keys()));
        var large = parts.stream()
                .filter(one -> 10 * countSitting(one, parts) >= lost)
                .toList();
        return large.stream()
                .filter(one -> one.undoneUntil() == 0)
                .findFirst()
                .or(() -> large.reversed().stream().findFirst());
    }

    private static long countSitting(Deletion first, List<Deletion> all) {
        return all.stream()
                .filter(one -> one.equals(first)
                        || (first.isInBulk()
                                && one.before() > first.before()
                                && one.at().isBefore(first.at().plus(ONE_SITTING))))
                .mapToLong(Deletion::keys)
                .sum();
    }

    private static List<Deletion> listLogged(KeyFall fall, Stream<Deletion> logged, Lineage lineage) {
        var intended = new IntendedDeletions(lineage);
        return logged.filter(one -> one.last() > fall.before().revision()
                        && one.before() < fall.after().revision())
                .filter(one -> !intended.includes(one))
                .toList();
    }
}
