package dev.quorate.core.assessment.backups;

import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Follows the number of keys through a run of snapshots, and knows those that would matter if it kept falling. Its
/// answers stay the same when the others are deleted, so a loss cannot escape by being slow.
final class KeyCountTrend {
    /// Percent of the peak. For each, the last snapshot that had as many keys is remembered.
    private static final List<Integer> LEVEL_PERCENTS = List.of(100, 97, 90, 75, 50);
    private static final int NEARLY_ALL_PERCENT = LEVEL_PERCENTS.get(1);
    private static final int MOST_KEYS_PERCENT = 75;
    /// In lengths of the last fall.
    private static final int MAX_GAP_FACTOR = 10;
    /// A cluster that has lived so long with fewer keys does not seem to miss them.
    private static final Duration MAX_PEAK_AGE = Duration.ofDays(7);

    private final List<Snapshot> lastAtLevel;
    private Snapshot newest;
    /// Since this one, each snapshot has had fewer keys than the one before.
    private Snapshot fallStart;
    /// Shows that the fall began no earlier.
    private Snapshot beforeFallStart;

    /// All snapshots must have a count.
    KeyCountTrend(Snapshot first) {
        lastAtLevel = new ArrayList<>(Collections.nCopies(LEVEL_PERCENTS.size(), first));
        newest = first;
        fallStart = first;
        beforeFallStart = first;
    }

    void addSnapshot(Snapshot next) {
        var peak = peak();
        for (var at = 0; at < LEVEL_PERCENTS.size(); at++) {
            if (hasPercentOfKeys(next, LEVEL_PERCENTS.get(at), peak)) {
                lastAtLevel.set(at, next);
            }
        }
        if (hasPercentOfKeys(next, 100, newest)) {
            beforeFallStart = newest;
            fallStart = next;
        }
        newest = next;
    }

    Snapshot peak() {
        return lastAtLevel.getFirst();
    }

    Stream<Snapshot> snapshotsToKeep() {
        return Stream.of(
                        lastAtLevel,
                        List.of(fallStart, newest),
                        (fallStart.equals(newest) || fallStart.equals(peak()))
                                ? List.<Snapshot>of()
                                : List.of(beforeFallStart))
                .flatMap(List::stream);
    }

    /// Returns the snapshots to hold if the next one has this count, the fullest first. None unless that is a loss.
    List<Snapshot> findSnapshotsToHold(KeyCount next) {
        var fromLast = keyCountOf(newest).isMassDeletedAt(next);
        if (fromLast || keyCountOf(fallStart).isMassDeletedAt(next)) {
            var top = (fromLast && hasPercentOfKeys(newest, NEARLY_ALL_PERCENT, fallStart)) ? newest : fallStart;

            return Stream.concat(
                            findEarlierPeak(top, next.revision()).stream(), Stream.of(top, fromLast ? newest : top))
                    .distinct()
                    .toList();
        }
        return keyCountOf(peak()).isMassDeletedAt(next) ? fullestSnapshots() : List.of();
    }

    /// Returns the fullest snapshots, if the fall from `top` to this revision only continues an earlier one. Revisions
    /// tell that too, in case the clock has jumped.
    List<Snapshot> findEarlierPeak(Snapshot top, long end) {
        var began = lastAtLevel.get(1);
        var isClose = isWithin(began, MAX_PEAK_AGE, top)
                || top.revision() - began.revision() <= MAX_GAP_FACTOR * (end - top.revision());
        return (isClose
                        && !hasPercentOfKeys(newest, MOST_KEYS_PERCENT, peak())
                        && !hasPercentOfKeys(top, NEARLY_ALL_PERCENT, peak()))
                ? fullestSnapshots()
                : List.of();
    }

    /// The peak may be from a busy day long ago, so a stale one comes with the last snapshot that had nearly as many
    /// keys.
    private List<Snapshot> fullestSnapshots() {
        return isWithin(peak(), MAX_PEAK_AGE, lastAtLevel.get(1))
                ? List.of(peak())
                : List.of(peak(), lastAtLevel.get(1));
    }

    /// Whether more than a few keys have gone since the peak.
    boolean hasShrunk() {
        return !hasPercentOfKeys(newest, NEARLY_ALL_PERCENT, peak());
    }

    /// Of the snapshots that are held for one loss, returns the newest that has nearly as many keys as any.
    static Snapshot pickNewestFull(List<Snapshot> newestFirst) {
        return newestFirst.stream()
                .filter(one -> newestFirst.stream().allMatch(other -> hasPercentOfKeys(one, NEARLY_ALL_PERCENT, other)))
                .findFirst()
                .orElseThrow();
    }

    /// Whether most keys of a snapshot had only just come, as the one before it shows.
    static boolean isBacklog(Snapshot one, Snapshot before) {
        return before.keyCount().isPresent() && !hasPercentOfKeys(before, 50, one);
    }

    static boolean hasPercentOfKeys(Snapshot one, int percent, Snapshot of) {
        return 100 * countUnleasedKeys(one) >= percent * countUnleasedKeys(of);
    }

    /// Keys with a lease come and go.
    static long countUnleasedKeys(Snapshot one) {
        return one.keyCount()
                .map(count -> count.unleased().orElse(count.keys()))
                .orElse(0L);
    }

    private static KeyCount keyCountOf(Snapshot one) {
        return one.keyCount().orElseThrow();
    }

    private static boolean isWithin(Snapshot earlier, Duration time, Snapshot later) {
        return Duration.between(earlier.at(), later.at()).abs().compareTo(time) <= 0;
    }
}
