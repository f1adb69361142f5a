package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.RestoreDrill;
import dev.quorate.core.port.SecondPlace;
import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.util.Optional;

/// One cluster's snapshots, and the ports that work on them. A cluster without a schedule has only its folder used.
public record SnapshotPorts(
        ClusterName cluster,
        Optional<SnapshotSchedule> schedule,
        SnapshotSource source,
        SnapshotFolder folder,
        RestoreDrill tester,
        Optional<SecondPlace> offSiteStorage) {

    /// Begins the names of scheduled snapshots.
    String scheduledPrefix() {
        return cluster + "-scheduled-";
    }

    Optional<Snapshot> findSnapshot(String fileName) {
        return folder.snapshots().stream()
                .filter(one -> one.fileName().equals(fileName))
                .findFirst();
    }

    /// Only for a cluster that has off-site storage.
    SecondPlace storage() {
        return offSiteStorage.orElseThrow();
    }

    /// Throws unless the disk can take these bytes, and a run could still start afterwards.
    void requireSpace(long bytes) throws IOException {
        var room = folder.room();
        if (room.freeBytes() - bytes < room.neededBytes()) {
            throw new IOException(
                    "only " + room.text() + ", and I need " + Math.ceilDiv(bytes + room.neededBytes(), 1 << 20)
                            + " MiB there so that a repair can still start");
        }
    }

    /// Also breaks off when the disk gets short of `bytes`, because others write to it too.
    Brake cancelIfDiskLow(long bytes, Brake cancel) {
        return () -> {
            cancel.check();
            requireSpace(bytes);
        };
    }
}
