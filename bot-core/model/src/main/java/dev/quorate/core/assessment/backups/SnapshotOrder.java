package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Puts snapshots into the order in which they were taken.
///
/// Neither dates nor revisions are enough: a clock can be wrong, and a cluster can lose data. So snapshots are
/// numbered. Those without a number are placed by their dates as long as these are credible, and otherwise by [Copy].
record SnapshotOrder(Lineage lineage, Instant now) {
    private record DatedSnapshot(Snapshot snapshot, boolean isCredible) {}

    List<Snapshot> newestFirst(List<Snapshot> snapshots) {
        var groups = snapshots.stream()
                .collect(Collectors.groupingBy(this::groupKey, LinkedHashMap::new, Collectors.toList()));
        var merged = groups.values().stream().map(this::sortGroup).reduce(List.of(), this::mergeSorted);
        return merged.stream().map(DatedSnapshot::snapshot).toList();
    }

    /// Snapshots without a number have only their dates, which compare among those of one kind.
    private String groupKey(Snapshot one) {
        return one.provenance()
                .sequence()
                .map(_ -> "numbered")
                .orElseGet(() -> one.isOfAnotherTool() + "/" + one.isDatedAfter(now));
    }

    private List<DatedSnapshot> sortGroup(List<Snapshot> ofOneKind) {
        var oldestFirst = Comparator.comparingLong(Snapshot::sequenceNumber).thenComparing(Snapshot::at);
        var sorted = ofOneKind.stream().sorted(oldestFirst.reversed()).toList();
        return IntStream.range(0, sorted.size())
                .mapToObj(at -> new DatedSnapshot(sorted.get(at), hasCredibleDate(sorted, at)))
                .toList();
    }

    private boolean hasCredibleDate(List<Snapshot> ofOneKind, int at) {
        var one = ofOneKind.get(at);
        return !one.isDatedAfter(now)
                && (at == 0 || !one.isDatedAfter(ofOneKind.get(at - 1).at()))
                && (at == ofOneKind.size() - 1 || !ofOneKind.get(at + 1).isDatedAfter(one.at()));
    }

    private List<DatedSnapshot> mergeSorted(List<DatedSnapshot> first, List<DatedSnapshot> second) {
        var left = new ArrayDeque<>(first);
        var right = new ArrayDeque<>(second);
        var merged = new ArrayList<DatedSnapshot>();
        while (!left.isEmpty() && !right.isEmpty()) {
            merged.add((isLater(right.getFirst(), left.getFirst()) ? right : left).removeFirst());
        }
        merged.addAll(left);
        merged.addAll(right);
        return merged;
    }

    private boolean isLater(DatedSnapshot one, DatedSnapshot other) {
        var byDate = one.snapshot.at().isAfter(other.snapshot.at());
        // The date of another tool's file is only the latest at which it can have been taken.
        if (one.isCredible && other.isCredible && !(byDate ? one : other).snapshot.isOfAnotherTool()) {
            return byDate;
        }
        var ours = Copy.of(one.snapshot, lineage);
        var theirs = Copy.of(other.snapshot, lineage);
        return ours.isAheadOf(theirs)
                || (!theirs.isAheadOf(ours) && (one.isCredible == other.isCredible ? byDate : one.isCredible));
    }
}
