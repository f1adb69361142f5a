package dev.quorate.core.recording;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.RevisionStore;
import java.util.List;
import java.util.Optional;

/// Remembers how far each cluster's data went, and under which ids. Revisions never decrease on their own, and no
/// earlier id returns: if either happens, the data was lost or replaced.
public record RevisionTracker(RevisionStore store, LineageReader lineages) {
    /// Adds the cluster's past to the observation, and stores nothing.
    public ClusterState addClusterHistory(ClusterState seen, Inventory cluster) {
        var runs = lineages.readPastRuns(seen.name());
        var recorded = LineageReader.derive(runs, cluster.id());
        var before = findValidHighMark(store.last(seen.name()), runs, recorded);
        var lineage = before.map(recorded::with).orElse(recorded);
        var withHighest = store.highest(seen.name()).map(lineage::with).orElse(lineage);
        return seen.with(before).with(withHighest.withFoundersIn(seen));
    }

    /// Like `addClusterHistory`. If the observation goes further, it becomes the stored high mark.
    public ClusterState addHistoryAndSave(ClusterState seen, Inventory cluster) {
        var known = addClusterHistory(seen, cluster);
        if (seen.health() instanceof ClusterHealth.Clear health && isNewHighMark(known, health)) {
            var index = seen.answered().stream()
                    .mapToLong(view -> view.status().raftIndex())
                    .max()
                    .orElse(0);
            store.save(seen.name(), new Sighting(health.id(), health.revision(), index, seen.at()));
        }
        return known;
    }

    /// Neither a stranger, an older observation nor a cluster that has lost data may replace what is known.
    private static boolean isNewHighMark(ClusterState seen, ClusterHealth.Clear health) {
        var isOlder = seen.before()
                .filter(then -> then.cluster().equals(health.id()) && then.revision() > health.revision())
                .isPresent();
        return seen.lineage().accepts(health.id())
                && !isOlder
                && new Copies(seen, health).lost().isEmpty();
    }

    /// After a recovery or a restore, earlier high marks are void. A restore sets one itself: it has proven its id
    /// and its revision.
    private static Optional<Sighting> findValidHighMark(
            Optional<Sighting> stored, List<PastRun> runs, Lineage lineage) {
        var latest = runs.reversed().stream().filter(PastRun::replacesHistory).findFirst();
        return stored.filter(then -> latest.filter(run -> invalidatesHighMark(run, then, lineage))
                        .isEmpty())
                .or(() -> latest.filter(run -> run.kind() == PastRun.Kind.RESTORE)
                        .map(run -> new Sighting(run.id(), run.revision(), 0, run.at())));
    }

    private static boolean invalidatesHighMark(PastRun run, Sighting then, Lineage lineage) {
        var isEarlier = run.at().isAfter(then.at());
        return run.kind() == PastRun.Kind.RESTORE
                ? !run.id().equals(then.cluster()) && (isEarlier || lineage.supersedes(run.id(), then.cluster()))
                : isEarlier;
    }
}
