package dev.quorate.core.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Most keys of a cluster that serves were deleted, and have not come back. etcd's history shows that until it is
/// compacted. After that, the watch remembers it, or a snapshot's restore test has counted the keys.
///
/// A deletion that people meant is none, as [IntendedDeletions] decides. A restore of later data does not end it.
///
/// - `isAbrupt`: the keys went in bulk, or were permanent and had been there for long. A queue is neither
public record KeyLoss(
        ClusterState seen, ClusterHealth.Clear health, KeyHistory history, KeyFall fall, boolean isAbrupt) {
    private static final Duration MAX_NEWS_AGE = Duration.ofDays(1);
    static final Duration MAX_AGE = Duration.ofDays(7);

    /// A cluster whose revision went back, or that lacks a stopped member's data, has lost its keys in another way.
    public static Optional<KeyLoss> in(ClusterState seen) {
        if (!(seen.health() instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        var copies = new Copies(seen, health);
        var recorded = findRecordedDeletion(seen, health.id()).map(Past.Deletion::fall);
        return history(seen)
                .flatMap(history -> Stream.of(history.fall(), recorded, history.earlier())
                        .flatMap(Optional::stream)
                        .flatMap(fall -> findSuspectPart(fall, history, health.id(), seen).stream())
                        .filter(fall -> fall.before().isHalvedAt(history.now()))
                        .max(Comparator.comparing(KeyFall::isInBulk))
                        .map(fall -> new KeyLoss(seen, health, history, fall, fall.isInBulk()))
                        .or(() -> findInSnapshots(seen, health, history)))
                .filter(loss -> !loss.isOlderThan(MAX_AGE))
                .filter(_ -> copies.lost().isEmpty() && copies.unique().isEmpty());
    }

    /// Returns what the observation knows of the number of keys: from a search of the history, or else from the
    /// metrics.
    public static Optional<KeyHistory> history(ClusterState seen) {
        var serving = seen.servingEndpoints().stream()
                .flatMap(view -> seen.exam().of(view.endpoint()).stream())
                .toList();
        return serving.stream()
                .flatMap(vitals -> vitals.contents().keys().stream())
                .findFirst()
                .or(() -> serving.stream()
                        .flatMap(vitals -> vitals.latest().flatMap(KeyHistory::of).stream())
                        .max(Comparator.comparingLong(one -> one.now().revision())));
    }

    /// Returns what is worth remembering of a fall between two samples of the metrics, once the history was searched.
    /// The metrics alone cannot tell the range of one Kubernetes namespace from any other.
    public static Optional<KeyFall> confirmFall(KeyFall byMetrics, ClusterState searched) {
        var history = history(searched);
        var byRange = Optional.of(byMetrics)
                .filter(fall -> fall.isInBulk()
                        && history.filter(KeyHistory::hasNamespaces).isEmpty());
        return Stream.concat(history.flatMap(KeyHistory::fall).stream(), byRange.stream())
                .flatMap(fall -> dropIntended(fall, searched).stream())
                .max(Comparator.comparing(KeyFall::isInBulk));
    }

    /// An intended deletion must not replace the note of an earlier one. And only the history tells where a deletion
    /// began that has followed it. Any other fall keeps its counts, because readers subtract the planned keys.
    private static Optional<KeyFall> dropIntended(KeyFall fall, ClusterState searched) {
        var history = history(searched);
        if (history.isEmpty() || !(searched.health() instanceof ClusterHealth.Clear health)) {
            return Optional.of(fall);
        }
        return findSuspectPart(fall, history.get(), health.id(), searched)
                .map(part -> part.before().revision() > fall.before().revision()
                        ? part
                        : new KeyFall(fall.before(), part.after(), part.isInBulk()));
    }

    /// Returns the deletion that the cluster shows now, or that the watch saw before this span's history ended.
    static Optional<KeyFall> findAbruptFall(ChangeLogState.Span span, ClusterState seen) {
        var isNewest = span.equals(seen.schedule().changeLog().spans().getLast());
        return in(seen).filter(loss ->
                        isNewest && loss.isAbrupt() && loss.health().id().equals(span.cluster()))
                .map(KeyLoss::fall)
                .or(() -> findRecordedDeletion(seen, span.cluster())
                        .filter(then -> then.fall().isInBulk()
                                && then.at().isAfter(span.first().at())
                                && (isNewest || then.at().isBefore(span.last().at())))
                        .flatMap(then -> findSuspectPart(then, seen))
                        .filter(fall -> !isNewest || !isUndone(fall, span.cluster(), seen)));
    }

    /// The watch keeps its note for a while after the keys are back.
    private static boolean isUndone(KeyFall fall, ClusterId cluster, ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear health
                && health.id().equals(cluster)
                && history(seen)
                        .map(KeyHistory::now)
                        .filter(now -> now.revision() > fall.after().revision()
                                && !fall.before().isHalvedAt(now))
                        .isPresent();
    }

    /// For a cluster that cannot be asked: returns the last snapshot from before a deletion that the watch was
    /// reporting.
    static Optional<Snapshot> findBeforeReportedDeletion(ClusterId cluster, ClusterState seen) {
        var reported = findRecordedDeletion(seen, cluster)
                .filter(then ->
                        then.fall().isInBulk() && then.at().plus(MAX_NEWS_AGE).isAfter(seen.at()))
                .filter(then -> seen.lineage()
                        .snapshots()
                        .settled()
                        .filter(then.at()::isBefore)
                        .isEmpty())
                .flatMap(then -> findSuspectPart(then, seen));
        return reported.flatMap(fall -> seen.catalog()
                .undamaged()
                .filter(one -> !one.isReplayed() && mayBeOfCluster(one, cluster))
                .filter(one -> one.revision() <= fall.before().revision())
                .findFirst());
    }

    private static Optional<Past.Deletion> findRecordedDeletion(ClusterState seen, ClusterId cluster) {
        return seen.exam()
                .past()
                .deletion()
                .filter(then -> isInHistoryOf(
                                cluster, then.cluster(), then.fall().after().revision(), seen)
                        && !seen.lineage().snapshots().isBeforeAcceptedLoss(then.at()));
    }

    private static Optional<KeyFall> findSuspectPart(Past.Deletion then, ClusterState seen) {
        var history = new KeyHistory(then.fall().after(), 0, Optional.empty());
        return findSuspectPart(then.fall(), history, then.cluster(), seen);
    }

    private static Optional<KeyFall> findSuspectPart(
            KeyFall fall, KeyHistory history, ClusterId cluster, ClusterState seen) {
        return new IntendedDeletions(seen.lineage()).findSuspectPart(fall, history, cluster, seen.catalog());
    }

    /// Whether a cluster has the writes that one with the id `then` had at this revision. That is the same cluster, or
    /// one from whose later data it was restored, by a plan or by hand, in one step or in several.
    static boolean isInHistoryOf(ClusterId cluster, ClusterId then, long revision, ClusterState seen) {
        return cluster.equals(then)
                || seen.lineage().trail().continues(cluster, then)
                || findRestoreSource(cluster, seen)
                        .filter(source -> revision <= source.revision())
                        .flatMap(source -> source.provenance().cluster())
                        .filter(last -> last.equals(then) || seen.lineage().supersedes(last, then))
                        .isPresent();
    }

    private static Optional<Snapshot> findRestoreSource(ClusterId cluster, ClusterState seen) {
        return seen.lineage().current().equals(Optional.of(cluster))
                ? seen.lineage().snapshots().restored().flatMap(seen.catalog()::findByName)
                : Optional.empty();
    }

    private static Optional<KeyLoss> findInSnapshots(
            ClusterState seen, ClusterHealth.Clear health, KeyHistory history) {
        var now = history.now();
        var intended = new IntendedDeletions(seen.lineage());
        var counted = listOwnSnapshots(seen, health.id())
                .filter(one -> one.keyCount().isPresent() && one.revision() <= now.revision())
                .toList();
        var counts = counted.stream()
                .map(one -> intended.subtractFrom(one).keyCount().orElseThrow())
                .toList();
        for (var at = 0; at < counts.size(); at++) {
            var before = counts.get(at);
            var after = at == 0 ? now : counts.get(at - 1);
            var neverReturned = counts.subList(0, at).stream().allMatch(before::isHalvedAt);
            if (isLost(before, now, seen)
                    || (neverReturned && before.isMostlyGoneAt(now) && isLost(before, after, seen))) {
                var earlier = findNewestOfOneHistory(counts.subList(at + 1, counts.size()));
                var hadLasted = earlier.isEmpty() || earlier.get().isHalvedAt(now);
                var isAbrupt = wentInBulk(before, after, seen)
                        || (hadLasted && before.permanent().isPresent() && !wentOneByOne(before, after, seen));
                return isLost(before, after, seen)
                        ? findSuspectPart(
                                        new KeyFall(counted.get(at).keyCount().orElseThrow(), after),
                                        history,
                                        health.id(),
                                        seen)
                                .map(fall -> new KeyLoss(seen, health, history, fall, isAbrupt))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /// Two counts cannot tell a deletion in bulk among many other writes. The change log can.
    private static boolean isLost(KeyCount before, KeyCount after, ClusterState seen) {
        return before.isLostAt(after) || (before.isMostlyGoneAt(after) && wentInBulk(before, after, seen));
    }

    /// Whether the change log shows that most keys went at once.
    private static boolean wentInBulk(KeyCount before, KeyCount after, ClusterState seen) {
        return before.permanent().isPresent()
                && listLoggedInBulk(before, after, seen).anyMatch(one -> 2 * one.keys() > before.keys());
    }

    /// Whether the change log has all revisions between the two counts, and no deletion in bulk among them.
    private static boolean wentOneByOne(KeyCount before, KeyCount after, ClusterState seen) {
        return !before.fellInBulkTo(after)
                && seen.schedule().changeLog().findSpansWith(new RestorePoint.AtRevision(before.revision())).stream()
                        .anyMatch(span -> span.last().revision() >= after.revision())
                && listLoggedInBulk(before, after, seen).findAny().isEmpty();
    }

    private static Stream<ChangeLogState.Deletion> listLoggedInBulk(
            KeyCount before, KeyCount after, ClusterState seen) {
        var intended = new IntendedDeletions(seen.lineage());
        return seen.schedule().changeLog().deletions().stream()
                .filter(one -> one.last() > before.revision() && one.before() < after.revision())
                .filter(one -> one.isInBulk() && !intended.isPlanned(one));
    }

    /// A count at a lower revision than an older one is from a time when the cluster had lost its data.
    private static Optional<KeyCount> findNewestOfOneHistory(List<KeyCount> newestFirst) {
        return newestFirst.stream().max(Comparator.comparingLong(KeyCount::revision));
    }

    /// The sound snapshots that may be of this cluster's history, the newest first.
    private static Stream<Snapshot> listOwnSnapshots(ClusterState seen, ClusterId cluster) {
        var restoredAt = findRestoreSource(cluster, seen).map(Snapshot::at).orElse(Instant.MIN);
        var trail = seen.lineage().trail();
        return seen.catalog()
                .undamaged()
                .filter(one -> mayBeOfCluster(one, cluster)
                        || (!one.isOfAnotherTool()
                                && (!one.at().isAfter(restoredAt) || trail.isBeforeNewId(one.at()))
                                && isInHistoryOf(
                                        cluster, one.provenance().cluster().orElseThrow(), one.revision(), seen)))
                .filter(one -> !seen.lineage().snapshots().isBeforeAcceptedLoss(one.at()));
    }

    private static boolean mayBeOfCluster(Snapshot one, ClusterId cluster) {
        return !one.isOfAnotherTool()
                && one.provenance().cluster().orElse(cluster).equals(cluster);
    }

    /// The last count that is known to have the keys.
    public KeyCount before() {
        return fall.before();
    }

    public boolean isInHistory() {
        return history.compacted() <= before().revision();
    }

    /// Whether this snapshot was saved after the deletion.
    public boolean isBefore(Snapshot snapshot) {
        return snapshot.revision() >= fall.after().revision() && mayBeOfCluster(snapshot, health.id());
    }

    /// Returns the newest snapshot from before the deletion, unless it is known to be from before the keys too.
    public Optional<Snapshot> snapshot() {
        return listOwnSnapshots(seen, health.id())
                .filter(one -> one.revision() <= before().revision())
                .findFirst()
                .map(seen.catalog()::findBeforeFirstLoss)
                .filter(this::mayHaveLostKeys);
    }

    private boolean mayHaveLostKeys(Snapshot one) {
        return one.keyCount().map(count -> count.isHalvedAt(history.now())).orElse(true);
    }

    /// Whether this snapshot is from the last revision with the keys, or its restore test has counted as many.
    public boolean likelyHasLostKeys(Snapshot snapshot) {
        return snapshot.revision() == before().revision()
                || snapshot.keyCount()
                        .filter(count -> !before().isHalvedAt(count))
                        .isPresent();
    }

    /// Whether this restore ends right before the deletion, or its snapshot likely has the keys.
    public boolean likelyHasLostKeys(RestoreReach reach) {
        return reach.endsAtDeletion() || likelyHasLostKeys(reach.snapshot());
    }

    /// Whether the loss is recent, and so may be unnoticed.
    public boolean isNews() {
        return isAbrupt && !isOlderThan(MAX_NEWS_AGE);
    }

    /// etcd's history has no times. But the deletion is older than any later snapshot, than the watch's note of it,
    /// and than the last write to the members' logs.
    private boolean isOlderThan(Duration age) {
        var written = seen.hosts().stream()
                .flatMap(host -> host.data().flatMap(HostView.DataDirectory::times).stream()
                        .filter(_ -> health.healthyVoters().stream().anyMatch(voter -> voter.isAt(host.address()))))
                .map(DataTimes::written)
                .max(Instant::compareTo);
        var saved = listOwnSnapshots(seen, health.id())
                .filter(one -> one.revision() >= fall.after().revision())
                .map(Snapshot::at);
        var noted = findRecordedDeletion(seen, health.id())
                .filter(then -> then.fall().after().revision() >= fall.after().revision())
                .map(Past.Deletion::at);
        return Stream.of(saved, noted.stream(), written.stream())
                .flatMap(times -> times)
                .anyMatch(seen.at().minus(age)::isAfter);
    }

    /// Returns the command that reads all keys as they were before the deletion.
    public String reading() {
        return "etcdctl --endpoints="
                + seen.servingEndpoints().getFirst().endpoint()
                + " get \"\" --from-key --rev=" + before().revision();
    }
}
