package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.Sightings;
import java.util.List;
import java.util.Optional;

/// Remembers how far each cluster's data went, and under which ids. Revisions never decrease on their own, and no
/// earlier id returns: if either happens, the data was lost or replaced.
record FurthestSeen(Sightings store, Lineages lineages) {
    /// Adds the cluster's past to the observation, and stores nothing.
    ClusterState recall(ClusterState seen, Inventory cluster) {
        var runs = lineages.runs(seen.name());
        var recorded = Lineages.of(runs, cluster.id());
        var before = before(store.last(seen.name()), runs, recorded);
        var lineage = before.map(recorded::with).orElse(recorded);
        return seen.with(before)
                .with(store.highest(seen.name())
                        .map(lineage::with)
                        .orElse(lineage)
                        .withFoundersIn(seen));
    }

    /// Like `addPast`. If the observation goes further, it becomes the stored sighting.
    ClusterState in(ClusterState seen, Inventory cluster) {
        var known = recall(seen, cluster);
        if (seen.health() instanceof ClusterHealth.Clear health && goesFurther(known, health)) {
            var index = seen.answered().stream()
                    .mapToLong(view -> view.status().raftIndex())
                    .max()
                    .orElse(0);
            store.keep(seen.name(), new Sighting(health.id(), health.revision(), index, seen.at()));
        }
        return known;
    }

    /// Neither a stranger, an older observation nor a cluster that has lost data may replace what is known.
    private static boolean goesFurther(ClusterState seen, ClusterHealth.Clear health) {
        var isOlder = seen.before()
                .filter(then -> then.cluster().equals(health.id()) && then.revision() > health.revision())
                .isPresent();
        return seen.lineage().accepts(health.id())
                && !isOlder
                && new Copies(seen, health).lost().isEmpty();
    }

    /// After a recovery or a restore, earlier sightings are void. A restore is a sighting itself: it has proven its id
    /// and its revision.
    private static Optional<Sighting> before(Optional<Sighting> stored, List<PastRun> runs, Lineage lineage) {
        var latest = runs.reversed().stream().filter(PastRun::startsOver).findFirst();
        return stored.filter(
                        then -> latest.filter(run -> voids(run, then, lineage)).isEmpty())
                .or(() -> latest.filter(run -> run.kind() == PastRun.Kind.RESTORE)
                        .map(run -> new Sighting(run.id(), run.revision(), 0, run.at())));
    }

    private static boolean voids(PastRun run, Sighting then, Lineage lineage) {
        var isEarlier = run.at().isAfter(then.at());
        return run.kind() == PastRun.Kind.RESTORE
                ? !run.id().equals(then.cluster()) && (isEarlier || lineage.supersedes(run.id(), then.cluster()))
                : isEarlier;
    }
}
