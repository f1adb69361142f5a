package dev.quorate.core.snapshot;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes one cluster's expired snapshots from the bot's disk.
record SnapshotPruner(SnapshotIndex index, Supplier<Set<String>> snapshotsInUse) {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPruner.class);

    /// Writes down what the catalog has found, before the snapshots that show it are deleted.
    void recordHolds(Consumer<Snapshot> report) throws IOException {
        var catalog = index.catalog();
        var losses = new HashSet<Provenance.KeysLost>();
        for (var file : index.files().reversed()) {
            var found = catalog.findByName(file.fileName()).orElse(file);
            if (file.provenance().fillGapsFrom(found.provenance()).equals(file.provenance())) {
                continue;
            }
            index.updateMetadata(file, noted -> noted.fillGapsFrom(found.provenance()));
            var isNewHold = file.provenance().held().isEmpty()
                    && found.provenance().held().isPresent();
            var keysLost = found.provenance().keysLost();
            if (isNewHold && keysLost.map(losses::add).orElse(file.provenance().maker() != Provenance.Maker.PLAN)) {
                report.accept(found);
            }
        }
    }

    /// `report` gets each snapshot that is newly held.
    void prune(Consumer<Snapshot> report, Cancellation cancel) throws IOException {
        var expired = listOldestFirst(
                (finder, known) -> finder.findExpired(known, index.ports().schedule()));
        if (!expired.isEmpty()) {
            recordHolds(report);
        }
        for (var file : expired) {
            cancel.throwIfCanceled();
            index.delete(file);
            LOG.info("deleted {}", file.path());
        }
    }

    /// What the off-site storage says can keep a file here, but never make it go.
    List<Snapshot> listOldestFirst(BiFunction<ExpiredSnapshotFinder, ClusterState, Set<String>> rule) {
        var alone = index.filesAlone();
        var onDisk = SnapshotCatalog.of(alone);
        var series = Provenance.Sequence.findSeries(onDisk.all());
        var finder = new ExpiredSnapshotFinder(
                one -> onDisk.isOnDisk(one)
                        && (one.isScheduled()
                                || one.provenance().sequence().isEmpty()
                                || one.provenance()
                                        .sequence()
                                        .map(Provenance.Sequence::series)
                                        .equals(series)),
                Snapshot::isScheduled,
                snapshotsInUse.get(),
                index.clock().retentionTime());
        var here = rule.apply(finder, alone);
        var everywhere = here.isEmpty() ? here : rule.apply(finder, index.withoutObservation());
        return onDisk.all().reversed().stream()
                .filter(file -> here.contains(file.fileName()) && everywhere.contains(file.fileName()))
                .toList();
    }
}
