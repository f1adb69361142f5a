package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.RecordedSnapshotUses;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.Journal;
import dev.quorate.core.run.RunId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Derives a cluster's lineage from its runs. Nothing is stored for it, so it is there for every record, whichever
/// version wrote that.
public final class Lineages {
    private static final Logger LOG = LoggerFactory.getLogger(Lineages.class);

    private final Journal journal;

    /// A run that is over never changes, so it is read once.
    private final Map<RunId, PastRun> over = new ConcurrentHashMap<>();

    public Lineages(Journal journal) {
        this.journal = journal;
    }

    /// Tells which ids belong to this cluster, by its audit record and its pinned id. Only reads.
    public Lineage of(Inventory cluster) {
        return of(runs(cluster.name()), cluster.id());
    }

    /// Oldest first. An older run that cannot be read must not keep a cluster from being repaired.
    List<PastRun> runs(ClusterName cluster) {
        var found = new ArrayList<PastRun>();
        for (var run : journal.runs(cluster)) {
            try {
                Optional.of(read(run)).filter(PastRun::sawTheCluster).ifPresent(found::add);
            } catch (Journal.JournalException e) {
                if (found.isEmpty()) {
                    throw e;
                }
                LOG.warn("run {} cannot be read, so its cluster id and revision do not count", run, e);
            }
        }
        return found.reversed();
    }

    private PastRun read(RunId run) {
        var past = Optional.ofNullable(over.get(run)).orElseGet(() -> PastRun.of(journal.entries(run)));
        if (past.state().over()) {
            over.put(run, past);
        }
        return past;
    }

    static Lineage of(List<PastRun> runs, Optional<ClusterId> pinned) {
        var fold = new Fold();
        runs.forEach(fold::add);
        pinned.ifPresent(fold::meet);
        return new Lineage(
                fold.had,
                fold.own,
                fold.reached,
                fold.heldDown,
                fold.setAside,
                new RecordedSnapshotUses(fold.saved, fold.restored));
    }

    private static final class Fold {
        private final List<ClusterId> had = new ArrayList<>();
        private final Set<Address> heldDown = new HashSet<>();
        private final Map<String, ClusterId> setAside = new HashMap<>();

        /// The groups of ids that restores connect; `own` is the one that the cluster was last seen in.
        private final List<Set<ClusterId>> families = new ArrayList<>();

        private Set<ClusterId> own = new HashSet<>();
        private long reached;
        private final Map<String, Provenance.Purpose> saved = new HashMap<>();
        private Optional<String> restored = Optional.empty();

        void add(PastRun run) {
            switch (run.kind()) {
                case ORDINARY, RECOVERY -> serves(run.id());
                case RESTORE, SPLIT_RECOVERY -> restored(run);
            }
            if (run.kind() == PastRun.Kind.RECOVERY && run.isDone()) {
                goOnAs(run.id());
            }
            if (run.isDone()) {
                heldDown.removeAll(run.hosts());
            }
            heldDown.addAll(run.heldDown());
            saved.putAll(run.snapshots().saved());
            reached = Math.max(reached, run.revision());
        }

        private void restored(PastRun run) {
            run.replaced().ifPresent(this::serves);
            if (!families.contains(own)) {
                families.add(own);
            }
            if (run.touched()) {
                own.add(run.id());
            }
            if (run.served()) {
                restored = run.snapshots().restored();
                run.replaced().ifPresent(old -> run.suffix().ifPresent(suffix -> setAside.put(suffix, old)));
                goOnAs(run.id());
            }
        }

        /// A plan for an id that has come back does not make it the current one again.
        private void serves(ClusterId id) {
            meet(id);
            if (!had.contains(id)) {
                had.add(id);
            }
        }

        /// Only the configuration leads from one family to another.
        void meet(ClusterId id) {
            if (own.contains(id)) {
                return;
            }
            own = families.stream()
                    .filter(family -> family.contains(id))
                    .findFirst()
                    .orElseGet(() -> new HashSet<>(Set.of(id)));
            if (!families.contains(own)) {
                families.add(own);
            }
            goOnAs(had.reversed().stream().filter(own::contains).findFirst().orElse(id));
        }

        private void goOnAs(ClusterId id) {
            if (had.isEmpty() || !had.getLast().equals(id)) {
                had.add(id);
            }
        }
    }
}
