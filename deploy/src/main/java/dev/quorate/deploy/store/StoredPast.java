package dev.quorate.deploy.store;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.recording.LineageReader;
import dev.quorate.core.recording.RevisionTracker;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.RunProgress;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.store.file.RevisionFiles;
import java.nio.file.Files;
import java.util.Set;

/// Reads from the store what a bot knows of a cluster: its open plans, and whether it has lost data. That works with
/// or without a running bot, and writes nothing.
public record StoredPast(StoreSettings store, Clock clock) {
    /// False if no bot has ever made this store.
    public static boolean mayExist(StoreSettings store) {
        return !(store instanceof StoreSettings.Sqlite(var file) && Files.notExists(file));
    }

    /// Throws a `StoreException` if the store cannot be read.
    public ClusterState addTo(ClusterState seen, Inventory cluster) {
        try (var audit = OpenStore.openReadOnly(store)) {
            var runs = audit.openRuns().stream()
                    .map(run -> RunProgress.of(audit.entries(run)))
                    .filter(run -> run.plan().ask().cluster().equals(cluster.name()))
                    // Only a running bot closes a plan that has expired.
                    .filter(run -> run.state().isUnderWay() || run.request().isOpen(clock.now()))
                    .map(StoredPast::toOpenRun)
                    .toList();
            var readOnly = new Store(
                    audit,
                    audit.outbox(),
                    audit.inbox(),
                    Disk.UNLIMITED,
                    HostOutputSpool.NONE,
                    RevisionFiles.inFolder(store.folder()),
                    IncidentRecord.NONE);
            var lineage = new RevisionTracker(readOnly, new LineageReader(audit), clock).readLineage(cluster);
            return seen.withExam(seen.exam().withRuns(runs)).withLineage(lineage.withFoundersIn(seen.hosts()));
        }
    }

    /// Leaves out what only the advice on a halted run needs.
    private static OpenRun toOpenRun(RunProgress run) {
        var state = switch (run.state()) {
            case WAITING, DONE, FAILED, DENIED, EXPIRED, VOID -> OpenRun.State.WAITING;
            case RUNNING, PAUSED -> OpenRun.State.RUNNING;
            case STOPPED -> OpenRun.State.STOPPED;
            case NEEDS_PERSON -> OpenRun.State.HALTED;
        };
        var where = "step " + run.mark().step() + " of " + run.stepCount();
        return new OpenRun(
                run.digest().brief(),
                run.plan().title(),
                state,
                where,
                run.updated(),
                Set.of(),
                "",
                Set.of(),
                "",
                false);
    }
}
