package dev.quorate.core.recording;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.PlannedStop;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.ApprovedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.GivenUpHistory;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Derives a cluster's lineage from its runs, so it is there for every record, whichever version wrote that. Only what
/// happened without a plan is stored for it.
public final class LineageReader {
    private record Facts(
            List<PastRun> runs, Optional<ClusterId> pinned, Optional<Instant> returned, StoredTrail trail) {}

    private record Derived(Facts facts, Lineage lineage) {}

    private final AuditRecord audit;
    private final Map<ClusterName, RunSummaries> summaries = new ConcurrentHashMap<>();

    /// Each poll of the watch asks for the lineage, and its facts rarely change.
    private final Map<ClusterName, Derived> lastDerived = new ConcurrentHashMap<>();

    public LineageReader(AuditRecord audit) {
        this.audit = audit;
    }

    /// Tells which ids belong to this cluster, by its audit record and its pinned id.
    public Lineage read(Inventory cluster, Outbox outbox) {
        var trail = HistoryMarks.readTrail(outbox, cluster.name());
        return read(cluster, readPastRuns(cluster.name()), Optional.empty(), trail);
    }

    Lineage read(Inventory cluster, List<PastRun> runs, Optional<Instant> returned, StoredTrail trail) {
        var facts = new Facts(runs, cluster.id(), returned, trail);
        var last = lastDerived.get(cluster.name());
        if (last == null || !last.facts().equals(facts)) {
            last = new Derived(facts, derive(runs, cluster.id(), returned, trail));
            lastDerived.put(cluster.name(), last);
        }
        return last.lineage();
    }

    /// Oldest first.
    List<PastRun> readPastRuns(ClusterName cluster) {
        return summaries
                .computeIfAbsent(cluster, _ -> new RunSummaries(audit, cluster))
                .list();
    }

    /// `returned` is when lost data came back without a run.
    static Lineage derive(
            List<PastRun> runs, Optional<ClusterId> pinned, Optional<Instant> returned, StoredTrail stored) {
        var builder = new LineageBuilder();
        var newIds = new ArrayDeque<>(stored.newIds());
        for (var run : runs.stream().filter(PastRun::hasClusterId).toList()) {
            while (!newIds.isEmpty() && newIds.getFirst().at().isBefore(run.at())) {
                builder.add(newIds.removeFirst());
            }
            builder.add(run);
        }
        newIds.forEach(builder::add);
        pinned.ifPresent(builder::switchIdFamily);
        var lineage = Lineage.UNKNOWN
                .withHad(builder.idHistory)
                .withOwn(builder.currentFamily)
                .withReached(builder.highestRevision)
                .withHeldDown(builder.heldDownHosts)
                .withSetAside(builder.setAsideIds)
                .withSnapshots(new RecordedSnapshotUses(
                        builder.savedSnapshots,
                        builder.restoredSnapshot,
                        builder.givenUp,
                        Stream.concat(builder.settled.stream(), returned.stream())
                                .max(Instant::compareTo),
                        builder.deletions,
                        List.of(),
                        builder.restoredRevision,
                        builder.keySources));
        return lineage.withStops(findStops(runs)).withTrail(stored.trail(findRetirements(runs)));
    }

    private static Map<Address, PlannedStop> findStops(List<PastRun> runs) {
        var stops = new HashMap<Address, PlannedStop>();
        for (var run : runs) {
            stops.keySet().removeAll(run.stops().ended());
            stops.putAll(run.stops().begun());
        }
        return stops;
    }

    private static Map<Address, DataTrail.Retirement> findRetirements(List<PastRun> runs) {
        var retirements = new HashMap<Address, DataTrail.Retirement>();
        for (var run : runs) {
            retirements.keySet().removeAll(run.stops().started());
            retirements.putAll(run.stops().retired());
        }
        return retirements;
    }

    private static final class LineageBuilder {
        private final List<ClusterId> idHistory = new ArrayList<>();
        private final Set<Address> heldDownHosts = new HashSet<>();
        private final Map<String, ClusterId> setAsideIds = new HashMap<>();

        /// The groups of ids that restores connect; `currentFamily` is the one that the cluster was last seen in.
        private final List<Set<ClusterId>> idFamilies = new ArrayList<>();

        private Set<ClusterId> currentFamily = new HashSet<>();
        private long highestRevision;
        private long restoredRevision;
        private final Map<String, Instant> keySources = new HashMap<>();
        private final Map<String, Provenance.Purpose> savedSnapshots = new HashMap<>();
        private final List<ApprovedDeletion> deletions = new ArrayList<>();
        private Optional<String> restoredSnapshot = Optional.empty();
        private final List<GivenUpHistory> givenUp = new ArrayList<>();
        private Optional<Instant> settled = Optional.empty();

        void add(PastRun run) {
            switch (run.kind()) {
                case ORDINARY, RECOVERY -> addServingId(run.id());
                case RESTORE, SPLIT_RECOVERY -> addRestore(run);
                case ACCEPTANCE -> addAcceptance(run);
            }
            if (run.kind() == PastRun.Kind.RECOVERY && run.isDone()) {
                setCurrentId(run.id());
            }
            if (run.isDone()) {
                heldDownHosts.removeAll(run.hosts());
            }
            if (run.settlesLosses()) {
                settled = Optional.of(run.at());
            }
            heldDownHosts.addAll(run.hostsHeldDown());
            savedSnapshots.putAll(run.snapshots().saved());
            deletions.addAll(run.snapshots().deletions());
            givenUp.addAll(run.snapshots().givenUp());
            keySources.putAll(run.snapshots().keySources());
            highestRevision = Math.max(highestRevision, run.revision());
        }

        void add(StoredTrail.NewId change) {
            addServingId(change.before());
            currentFamily.add(change.after());
            carryDeletions(change.after(), Long.MAX_VALUE);
            setCurrentId(change.after());
        }

        /// The cluster with the new id has the deletions of the present one, up to the revision from which it goes on.
        private void carryDeletions(ClusterId id, long revision) {
            deletions.replaceAll(one ->
                    one.cluster().equals(idHistory.getLast()) && one.revision() <= revision ? one.carriedTo(id) : one);
        }

        private void addRestore(PastRun run) {
            run.replaced().ifPresent(this::addServingId);
            if (!idFamilies.contains(currentFamily)) {
                idFamilies.add(currentFamily);
            }
            if (run.touched()) {
                currentFamily.add(run.id());
            }
            if (run.served()) {
                restoredSnapshot = run.snapshots().restored();
                restoredRevision = run.revision();
                carryDeletions(run.id(), run.revision());
                run.replaced().ifPresent(old -> run.suffix().ifPresent(suffix -> setAsideIds.put(suffix, old)));
                setCurrentId(run.id());
            }
        }

        /// People have chosen the cluster that answered, so its id belongs to the old ones like that of a restore.
        private void addAcceptance(PastRun run) {
            if (run.isDone()) {
                run.replaced().ifPresent(this::addServingId);
                // The cluster repeats the later revisions, and an intended deletion among them would hide a real one.
                var lastShared = run.snapshots().givenUp().getFirst().lastShared();
                deletions.removeIf(one -> one.revision() > lastShared);
                carryDeletions(run.id(), lastShared);
                currentFamily.add(run.id());
                setCurrentId(run.id());
            }
        }

        /// A plan for an id that has come back does not make it the current one again.
        private void addServingId(ClusterId id) {
            switchIdFamily(id);
            if (!idHistory.contains(id)) {
                idHistory.add(id);
            }
        }

        /// Only the configuration leads from one family to another.
        void switchIdFamily(ClusterId id) {
            if (currentFamily.contains(id)) {
                return;
            }
            currentFamily = idFamilies.stream()
                    .filter(family -> family.contains(id))
                    .findFirst()
                    .orElseGet(() -> new HashSet<>(Set.of(id)));
            if (!idFamilies.contains(currentFamily)) {
                idFamilies.add(currentFamily);
            }
            setCurrentId(idHistory.reversed().stream()
                    .filter(currentFamily::contains)
                    .findFirst()
                    .orElse(id));
        }

        private void setCurrentId(ClusterId id) {
            if (idHistory.isEmpty() || !idHistory.getLast().equals(id)) {
                idHistory.add(id);
            }
        }
    }
}
