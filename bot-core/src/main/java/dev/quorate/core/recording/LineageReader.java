package dev.quorate.core.recording;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.RecordedSnapshotUses;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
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
public final class LineageReader {
    private static final Logger LOG = LoggerFactory.getLogger(LineageReader.class);

    private final AuditRecord audit;

    /// A run that is over never changes, so it is read once.
    private final Map<RunId, PastRun> over = new ConcurrentHashMap<>();

    public LineageReader(AuditRecord audit) {
        this.audit = audit;
    }

    /// Tells which ids belong to this cluster, by its audit record and its pinned id. Only reads.
    public Lineage read(Inventory cluster) {
        return derive(readPastRuns(cluster.name()), cluster.id());
    }

    /// Oldest first. An older run that cannot be read must not keep a cluster from being repaired.
    List<PastRun> readPastRuns(ClusterName cluster) {
        var found = new ArrayList<PastRun>();
        for (var run : audit.runs(cluster)) {
            try {
                Optional.of(readRun(run)).filter(PastRun::hasClusterId).ifPresent(found::add);
            } catch (AuditRecord.StoreException e) {
                if (found.isEmpty()) {
                    throw e;
                }
                LOG.warn("run {} cannot be read, so its cluster id and revision do not count", run, e);
            }
        }
        return found.reversed();
    }

    private PastRun readRun(RunId run) {
        var past = Optional.ofNullable(over.get(run)).orElseGet(() -> PastRun.of(audit.entries(run)));
        if (past.state().isOver()) {
            over.put(run, past);
        }
        return past;
    }

    static Lineage derive(List<PastRun> runs, Optional<ClusterId> pinned) {
        var builder = new LineageBuilder();
        runs.forEach(builder::add);
        pinned.ifPresent(builder::switchFamily);
        return new Lineage(
                builder.had,
                builder.own,
                builder.reached,
                builder.heldDown,
                builder.setAside,
                new RecordedSnapshotUses(builder.saved, builder.restored));
    }

    private static final class LineageBuilder {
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
                case ORDINARY, RECOVERY -> addServingId(run.id());
                case RESTORE, SPLIT_RECOVERY -> addRestore(run);
            }
            if (run.kind() == PastRun.Kind.RECOVERY && run.isDone()) {
                continueAs(run.id());
            }
            if (run.isDone()) {
                heldDown.removeAll(run.hosts());
            }
            heldDown.addAll(run.hostsHeldDown());
            saved.putAll(run.snapshots().saved());
            reached = Math.max(reached, run.revision());
        }

        private void addRestore(PastRun run) {
            run.replaced().ifPresent(this::addServingId);
            if (!families.contains(own)) {
                families.add(own);
            }
            if (run.touched()) {
                own.add(run.id());
            }
            if (run.served()) {
                restored = run.snapshots().restored();
                run.replaced().ifPresent(old -> run.suffix().ifPresent(suffix -> setAside.put(suffix, old)));
                continueAs(run.id());
            }
        }

        /// A plan for an id that has come back does not make it the current one again.
        private void addServingId(ClusterId id) {
            switchFamily(id);
            if (!had.contains(id)) {
                had.add(id);
            }
        }

        /// Only the configuration leads from one family to another.
        void switchFamily(ClusterId id) {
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
            continueAs(had.reversed().stream().filter(own::contains).findFirst().orElse(id));
        }

        private void continueAs(ClusterId id) {
            if (had.isEmpty() || !had.getLast().equals(id)) {
                had.add(id);
            }
        }
    }
}
