package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.NoticedDeletion;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.remedy.BotCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Most keys of a cluster that serves were deleted, and have not come back. [DeletionRules] decides that.
///
/// - `isAbrupt`: it is worth a warning, because the keys did not go as those of a queue do
public record KeyLoss(
        ClusterState seen, ClusterHealth.Clear health, KeyHistory history, KeyFall fall, boolean isAbrupt) {
    private static final Duration MAX_NEWS_AGE = Duration.ofDays(1);
    static final Duration MAX_AGE = Duration.ofDays(7);

    /// Returns the loss to deal with first.
    public static Optional<KeyLoss> in(ClusterState seen) {
        return listIn(seen).stream().findFirst();
    }

    /// A cluster whose revision went back, or that lacks a stopped member's data, has lost its keys in another way.
    public static List<KeyLoss> listIn(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        var losses = history(seen)
                .map(history -> new DeletionRules(seen, health, history).listLosses())
                .orElse(List.of());
        var copies = new Copies(seen, health);
        return losses.isEmpty() || (copies.lost().isEmpty() && copies.unique().isEmpty()) ? losses : List.of();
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
                .max(Comparator.comparing(KeyFall::isInBulk));
    }

    /// Returns the deletion that the cluster shows now, or that the bot reported before this span's history ended.
    static Optional<KeyFall> findAbruptFall(ChangeLogState.Span span, ClusterState seen) {
        var isNewest = span.equals(seen.schedule().changeLog().spans().getLast());
        return in(seen).filter(loss ->
                        isNewest && loss.isAbrupt() && loss.health().id().equals(span.cluster()))
                .map(KeyLoss::fall)
                .or(() -> findReported(
                        span.cluster(),
                        at -> at.isAfter(span.first().at())
                                && (isNewest || at.isBefore(span.last().at())),
                        seen));
    }

    /// For a cluster that cannot be asked: returns the last snapshot from before a deletion that the bot has reported
    /// during the last day.
    static Optional<Snapshot> findBeforeReportedDeletion(ClusterId cluster, ClusterState seen) {
        var settled = seen.lineage().snapshots().settled().orElse(Instant.MIN);
        return findReported(cluster, at -> at.plus(MAX_NEWS_AGE).isAfter(seen.at()) && !at.isBefore(settled), seen)
                .flatMap(fall -> SnapshotCatalog.of(seen)
                        .undamaged()
                        .filter(one -> !one.isReplayed() && mayBeOfCluster(one, cluster))
                        .filter(one -> one.revision() <= fall.before().revision())
                        .findFirst());
    }

    private static Optional<KeyFall> findReported(ClusterId cluster, Predicate<Instant> when, ClusterState seen) {
        var intended = new IntendedDeletions(seen.lineage());
        return listNoticed(cluster, seen).reversed().stream()
                .filter(note -> when.test(note.at()))
                .map(NoticedDeletion::fall)
                .flatMap(fall -> intended
                        .findSuspectPart(
                                fall,
                                new KeyHistory(
                                        fall.after(), 0, Optional.empty(), false, Optional.empty(), Optional.empty()),
                                cluster)
                        .stream())
                .findFirst();
    }

    /// Returns the reported deletions of this history that are neither undone nor accepted, the oldest first.
    public static List<NoticedDeletion> listNoticed(ClusterId cluster, ClusterState seen) {
        var intended = new IntendedDeletions(seen.lineage());
        return seen.lineage().snapshots().noticed().stream()
                .filter(note -> !intended.includes(note))
                .filter(note -> note.returned().isEmpty()
                        && isInHistoryOf(
                                cluster,
                                note.cluster(),
                                note.at(),
                                note.fall().after().revision(),
                                seen))
                .toList();
    }

    /// Like the next, for a revision of that time. The cluster may have left that history since.
    static boolean isInHistoryOf(ClusterId cluster, ClusterId then, Instant at, long revision, ClusterState seen) {
        return isInHistoryOf(cluster, then, revision, seen)
                && !seen.lineage().snapshots().isGivenUp(at, revision)
                && !seen.lineage().trail().isInGap(at);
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
                ? seen.lineage().snapshots().restored().flatMap(SnapshotCatalog.of(seen)::findByName)
                : Optional.empty();
    }

    /// The sound snapshots that may be of this cluster's history, the newest first.
    static Stream<Snapshot> listOwnSnapshots(ClusterState seen, ClusterId cluster) {
        var restoredAt = findRestoreSource(cluster, seen).map(Snapshot::at).orElse(Instant.MIN);
        var trail = seen.lineage().trail();
        return SnapshotCatalog.of(seen)
                .undamaged()
                .filter(one -> mayBeOfCluster(one, cluster)
                        || (!one.isOfAnotherTool()
                                && (!one.at().isAfter(restoredAt) || trail.isBeforeNewId(one.at()))
                                && isInHistoryOf(
                                        cluster, one.provenance().cluster().orElseThrow(), one.revision(), seen)))
                .filter(one -> !seen.lineage().snapshots().isGivenUp(one.at(), one.revision()));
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

    /// Returns the first snapshot after the last revision with the keys, unless it is known to lack etcd's history of
    /// that revision. `restore keys` reads them from there.
    public Optional<Snapshot> findSnapshotWithHistory() {
        var revision = before().revision();
        return listOwnSnapshots(seen, health.id())
                .filter(one -> one.revision() >= revision && mayBeOfCluster(one, health.id()) && !one.isReplayed())
                .reduce((_, older) -> older)
                .filter(one ->
                        one.revision() > revision && SnapshotCatalog.of(seen).isOnDisk(one))
                .filter(one -> one.provenance().hash().stream().allMatch(hash -> hash.compactRevision() <= revision));
    }

    /// Returns the command that brings the keys back, unless it has done so already.
    public Optional<BotCommand> restoreKeys() {
        return wasRestoredInPart() ? Optional.empty() : findRestoreOfKeys();
    }

    /// Whether the best source was restored since the report, and the keys are still not all back.
    public boolean wasRestoredInPart() {
        return findRestoreOfKeys()
                .map(command -> seen.lineage().snapshots().keySources().get(command.clause()))
                .filter(done -> listNoticed(health.id(), seen).stream()
                        .anyMatch(note ->
                                note.fall().after().revision() == fall.after().revision()
                                        && !note.at().isAfter(done)))
                .isPresent();
    }

    /// The change log knows best where the deletion began.
    private Optional<BotCommand> findRestoreOfKeys() {
        var reach = RestoreReach.before(this);
        return (isInHistory() || findSnapshotWithHistory().isPresent())
                        && reach.filter(RestoreReach::endsAtDeletion).isEmpty()
                ? Optional.of(BotCommand.restoreKeys(KeyPattern.ALL, Long.toString(before().revision())))
                : reach.map(RestoreReach::restoreKeys);
    }

    /// Returns `120 of 127 keys were deleted after revision 49`. Other keys may have taken their place since.
    public String describe() {
        var had = before().keys();
        var left = Math.min(fall.after().keys(), history.now().keys());
        return (left == 0 ? "All " + had : had - left + " of " + had) + " keys were deleted after revision "
                + before().revision();
    }

    /// Whether this snapshot was saved after the deletion.
    public boolean isBefore(Snapshot snapshot) {
        return snapshot.revision() >= fall.after().revision() && mayBeOfCluster(snapshot, health.id());
    }

    /// Returns the newest snapshot from before the deletion that is not known to lack the keys.
    public Optional<Snapshot> snapshot() {
        return listOwnSnapshots(seen, health.id())
                .filter(one -> one.revision() <= before().revision())
                .map(SnapshotCatalog.of(seen)::findBeforeFirstLoss)
                .filter(this::mayHaveLostKeys)
                .findFirst();
    }

    private boolean mayHaveLostKeys(Snapshot one) {
        return one.keyCount()
                .map(count -> count.isHalvedAt(fall.after()) || count.isHalvedAt(history.now()))
                .orElse(true);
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

    /// Whether people are warned of it. A loss that was already old when the bot first saw it is only a note.
    public boolean isNews() {
        return isAbrupt && (wasReported() || !isOlderThan(MAX_NEWS_AGE));
    }

    boolean isForgotten() {
        return !wasReported() && isOlderThan(MAX_AGE);
    }

    private boolean wasReported() {
        return listNoticed(health.id(), seen).stream()
                .anyMatch(note -> note.fall().overlaps(fall));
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
        var noted = seen.exam()
                .past()
                .deletion()
                .filter(then -> then.fall().after().revision() >= fall.after().revision())
                .map(Past.Deletion::at);
        return Stream.of(saved, noted.stream(), written.stream())
                .flatMap(times -> times)
                .anyMatch(seen.at().minus(age)::isAfter);
    }
}
