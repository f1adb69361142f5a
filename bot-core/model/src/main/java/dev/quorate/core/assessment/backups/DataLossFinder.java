package dev.quorate.core.assessment.backups;

import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds where a cluster has lost data, from its snapshots and its change log.
///
/// A cluster that has lost its data is snapshotted like any other, and would push out the snapshots that matter. So
/// the last one before a loss is held for good. Its revision and its keys are not enough: new data may overtake them.
final class DataLossFinder {
    /// A cluster that drains this often is a queue, and a hold for each time would fill the disk.
    private static final int MAX_GRADUAL_LOSSES = 5;

    private final Map<String, Snapshot> heldByName = new HashMap<>();
    private final List<KeyCountTrend> endedTrends = new ArrayList<>();
    private final Set<Provenance.KeysLost> lossesSinceBreak = new HashSet<>();
    private final List<Snapshot> beforeBacklogs = new ArrayList<>();
    private final Instant now;
    private Optional<KeyCountTrend> currentTrend = Optional.empty();
    private Optional<Snapshot> lastCounted = Optional.empty();

    DataLossFinder(List<Snapshot> oldestFirst, ChangeLogState log, Instant now) {
        this.now = now;
        for (var at = 0; at < oldestFirst.size(); at++) {
            var one = oldestFirst.get(at);
            if (at > 0) {
                recordDiscontinuity(oldestFirst.get(at - 1), one, log);
                recordBacklog(oldestFirst.get(at - 1), one, oldestFirst.getLast());
            }
            one.keyCount().ifPresent(count -> recordKeyCount(one, count));
            if (one.provenance().held().isPresent()) {
                one.provenance().keysLost().ifPresent(lost -> holdEarlierPeaks(one, lost));
                endTrend();
                one.provenance().keysLost().ifPresentOrElse(lossesSinceBreak::add, lossesSinceBreak::clear);
            }
        }
    }

    /// Returns the snapshot with the hold that was found for it, if any.
    Snapshot withHold(Snapshot one) {
        var held = heldByName.get(one.fileName());
        return held == null ? one : one.withProvenance(one.provenance().fillGapsFrom(held.provenance()));
    }

    /// The file names of those that stay until the number of keys has recovered. A peak stays for good if some
    /// keys had already gone before the snapshot that is held.
    Set<String> namesToKeep() {
        var unmatched = endedTrends.stream()
                .filter(one ->
                        one.hasShrunk() || !KeyCountTrend.hasPercentOfKeys(lastCounted.orElseThrow(), 100, one.peak()))
                .map(KeyCountTrend::peak);
        return Stream.of(
                        unmatched,
                        currentTrend.stream().flatMap(KeyCountTrend::snapshotsToKeep),
                        beforeBacklogs.stream())
                .flatMap(some -> some)
                .map(Snapshot::fileName)
                .collect(Collectors.toSet());
    }

    /// A snapshot with far fewer keys than the held one after it shows that those keys were only a backlog. It stays
    /// for as long as their loss would be reported.
    private void recordBacklog(Snapshot before, Snapshot held, Snapshot newest) {
        var lostAt = held.provenance().keysLost().map(Provenance.KeysLost::at).orElse(held.at());
        if (held.provenance().held().isPresent()
                && lostAt.plus(KeyLoss.MAX_AGE).isAfter(newest.at())
                && KeyCountTrend.isBacklog(held, before)) {
            beforeBacklogs.add(before);
        }
    }

    private void recordDiscontinuity(Snapshot before, Snapshot after, ChangeLogState log) {
        var ids = Stream.of(before, after).flatMap(one -> one.provenance().cluster().stream());
        var known = before.provenance();
        Optional<Provenance> held;
        if (ids.distinct().count() > 1) {
            // Every restore does that, so it takes missing data to make it a loss.
            held = Optional.of(known.heldBecause(findBreak(before, after, log).orElse("the cluster id changed")));
        } else {
            held = findBreak(before, after, log).map(known::heldBeforeBreak);
        }
        if (held.isEmpty() && after.hasCorruptAlarm() && !before.hasCorruptAlarm()) {
            held = Optional.of(known.heldBecause("a CORRUPT alarm was raised"));
        }
        if (held.isPresent()) {
            if (known.purpose() != Provenance.Purpose.BEFORE_RESTORE) {
                heldByName.put(before.fileName(), before.withProvenance(known.fillGapsFrom(held.get())));
            }
            endTrend();
            lossesSinceBreak.clear();
        }
    }

    private Optional<String> findBreak(Snapshot before, Snapshot after, ChangeLogState log) {
        if (after.revision() < before.revision()) {
            return Optional.of("the revision fell from " + before.revision() + " to " + after.revision());
        }
        return log.findBreakBetween(before, after, now)
                .map(end -> "the cluster left the history that I had logged up to revision " + end.revision());
    }

    private void recordKeyCount(Snapshot one, KeyCount count) {
        var isInBulk = lastCounted
                .flatMap(Snapshot::keyCount)
                .filter(before -> before.fellInBulkTo(count))
                .isPresent();
        lastCounted = Optional.of(one);
        // One from the middle of a loss is not the start of another.
        if (lossesSinceBreak.stream().anyMatch(lost -> one.revision() < lost.revision())) {
            return;
        }
        var toHold = currentTrend
                .filter(_ -> isInBulk || lossesSinceBreak.size() < MAX_GRADUAL_LOSSES)
                .map(known -> known.findSnapshotsToHold(count))
                .orElse(List.of());
        var lost = new Provenance.KeysLost(one.revision(), one.at());
        for (var good : toHold) {
            var had = good.keyCount().orElseThrow().keys();
            holdSnapshot(good, "the number of keys fell from " + had + " to " + count.keys(), lost);
            lossesSinceBreak.add(lost);
            endTrend();
        }
        currentTrend.ifPresentOrElse(
                known -> known.addSnapshot(one), () -> currentTrend = Optional.of(new KeyCountTrend(one)));
    }

    /// A new bot that could not see the off-site storage may have held only the end of a loss.
    private void holdEarlierPeaks(Snapshot one, Provenance.KeysLost lost) {
        var peaks = currentTrend.map(known -> known.findEarlierPeak(one, lost.revision()));
        for (var good : peaks.orElse(List.of())) {
            var had = good.keyCount().orElseThrow().describe();
            holdSnapshot(good, "most of its " + had + " were deleted", lost);
        }
    }

    private void holdSnapshot(Snapshot one, String why, Provenance.KeysLost lost) {
        if (one.provenance().held().isEmpty()) {
            heldByName.put(one.fileName(), one.withProvenance(one.provenance().heldBecause(why, Optional.of(lost))));
        }
    }

    private void endTrend() {
        currentTrend.ifPresent(endedTrends::add);
        currentTrend = Optional.empty();
    }
}
