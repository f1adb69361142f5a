package dev.quorate.core.assessment.backups;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Duration;
import java.util.Optional;

/// Which restore has the most data, as far as the snapshots and the change log show. The survey weighs it against
/// the other copies.
///
/// - `best`: the newest data, or the last from before a loss that is still open
/// - `afterLoss`: the newest data, if that is from after such a loss
/// - `isInDoubt`: only a person can choose between the two, because the loss may have been intended, or the cluster
///   has gone far since
public record RestoreChoice(RestoreReach best, Optional<RestoreReach> afterLoss, boolean isInDoubt) {

    /// After this time, what clients have written since a loss may matter more than what was lost.
    private static final Duration MAX_CERTAIN_AGE = Duration.ofDays(1);

    /// Empty if there is nothing to restore.
    public static Optional<RestoreChoice> of(ClusterState seen) {
        var catalog = SnapshotCatalog.of(seen);
        var newest = catalog.latest()
                .map(one -> catalog.findLatestSpan(seen.schedule().changeLog(), seen.lineage())
                        .map(span -> RestoreReach.toEndOf(span, one, seen))
                        .orElseGet(() -> RestoreReach.withoutLog(one)));
        return catalog.bestToRestore().map(snapshot -> {
            var best = findBest(snapshot, newest.filter(one -> one.snapshot().equals(snapshot)), seen);
            var afterLoss = newest.filter(one -> !one.command().equals(best.command()));
            return new RestoreChoice(
                    best,
                    afterLoss,
                    afterLoss
                            .filter(other -> !isClearlyBetter(best, other, seen))
                            .isPresent());
        });
    }

    /// `newest` is present if the snapshots show no loss. The cluster itself may still show one.
    private static RestoreReach findBest(Snapshot snapshot, Optional<RestoreReach> newest, ClusterState seen) {
        if (newest.isEmpty()) {
            return RestoreReach.of(snapshot, seen);
        }
        var beforeDeletion = ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? KeyLoss.in(seen).filter(KeyLoss::isNews).flatMap(RestoreReach::before)
                : snapshot.provenance()
                        .cluster()
                        .or(seen.lineage()::current)
                        .flatMap(id -> KeyLoss.findBeforeReportedDeletion(id, seen))
                        .map(one -> RestoreReach.of(one, seen));
        return beforeDeletion.orElseGet(() -> newest.get().usesLog() ? RestoreReach.of(snapshot, seen) : newest.get());
    }

    private static boolean isClearlyBetter(RestoreReach best, RestoreReach other, ClusterState seen) {
        return best.toCopy(seen.lineage()).timeline() == HistoryBreak.Timeline.LOST
                && best.revision() > other.revision()
                && !best.endsAtDeletion()
                && best.snapshot().provenance().keysLost().isEmpty()
                && seen.lineage()
                        .continuity()
                        .openBreak()
                        .filter(open -> open.found().at().plus(MAX_CERTAIN_AGE).isAfter(seen.at()))
                        .isPresent();
    }

    /// Returns the end of the history in which `best` stops before a deletion. That restore loses no write, because
    /// `restore keys` can follow it. It is empty if `best` stops at no deletion, if the later state is of no use,
    /// or if the cluster serves that state.
    public Optional<RestoreReach> findBeyondDeletion(ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && seen.lineage().continuity().openBreak().isEmpty()) {
            return Optional.empty();
        }
        var log = seen.schedule().changeLog();
        return SnapshotCatalog.of(seen)
                .bestAcrossDeletions()
                .flatMap(one -> SnapshotCatalog.of(seen).latest().equals(Optional.of(one))
                        ? afterLoss
                        : Optional.of(log.findSpanOf(one)
                                .map(span -> RestoreReach.toEndOf(span, one, seen))
                                .orElseGet(() -> RestoreReach.withoutLog(one))))
                .filter(later -> !later.command().equals(best.command()))
                .filter(later -> !wasKubernetesWiped(seen) && !endsWithDeletion(later, log));
    }

    /// Controllers act on missing objects at once, and make new ones that stand in the way of the deleted ones. Only
    /// the keys of Kubernetes go with a namespace.
    private boolean wasKubernetesWiped(ClusterState seen) {
        return seen.lineage().clients().kubernetes()
                || best.snapshot()
                        .keyCount()
                        .filter(had -> had.permanent().orElse(Long.MAX_VALUE)
                                < had.unleased().orElse(0))
                        .isPresent();
    }

    /// Whether a deletion in bulk is all that the later data adds.
    private boolean endsWithDeletion(RestoreReach later, ChangeLogState log) {
        return log.findSpanOf(later.snapshot()).stream()
                .flatMap(log::deletionsIn)
                .anyMatch(one -> one.isInBulk() && one.before() == best.revision() && one.last() == later.revision());
    }

    /// Returns the sentences that tell the two restores apart. There must be two.
    public String describeLoss() {
        var newest = afterLoss.orElseThrow();
        var known = best.snapshot().provenance();
        var loss = best.endsAtDeletion()
                        || known.keysLost().isPresent()
                        || known.held().isEmpty()
                ? "most keys were deleted"
                : "the cluster lost data";
        return "My newest data, " + newest.describe() + ", is from after " + loss
                + ". The last data from before that is " + best.describe() + ".";
    }
}
