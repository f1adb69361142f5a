package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeLogStorage;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.port.SnapshotFolder;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// One cluster's snapshots, and the ports that work on them. A cluster without a schedule has only its folder used.
public record SnapshotPorts(
        ClusterName cluster,
        Optional<SnapshotSchedule> schedule,
        SnapshotSource source,
        SnapshotFolder folder,
        RestoreTester tester,
        Optional<OffSiteStorage> offSiteStorage,
        Optional<ChangeLogPorts> changeLog) {

    /// `folder` has the bot's own log, and `fetched` the off-site copies that it is reading.
    public record ChangeLogPorts(
            ChangeLogFolder folder,
            ChangeLogFolder fetched,
            ChangeReplayer replayer,
            Optional<ChangeLogStorage> offSiteStorage) {}

    /// Begins the names of scheduled snapshots.
    String scheduledPrefix() {
        return cluster + "-scheduled-";
    }

    Optional<Snapshot> findSnapshot(String fileName) {
        return folder.snapshots().stream()
                .filter(one -> one.fileName().equals(fileName))
                .findFirst();
    }

    /// A changed copy stays for an hour, because somebody may restore it by hand.
    void deleteUnusedRestoreCopies(Supplier<Set<String>> pathsInUse, Instant now) throws IOException {
        if (!Files.isDirectory(folder.path())) {
            return;
        }
        try (var copies = Files.newDirectoryStream(folder.path(), Snapshot.RESTORE_COPY_PREFIX + "*")) {
            for (var copy : copies) {
                if (Files.getLastModifiedTime(copy).toInstant().isBefore(now.minus(Duration.ofHours(1)))
                        && pathsInUse.get().stream()
                                .noneMatch(path -> Path.of(path).startsWith(copy))) {
                    try (var files = Files.newDirectoryStream(copy)) {
                        for (var file : files) {
                            Files.delete(file);
                        }
                    }
                    Files.delete(copy);
                }
            }
        }
    }

    /// Only for a cluster that has off-site storage.
    OffSiteStorage storage() {
        return offSiteStorage.orElseThrow();
    }

    /// Throws unless the disk can take these bytes, and a run could still start afterwards.
    void requireSpace(long bytes) throws IOException {
        var space = folder.space();
        if (space.freeBytes() - bytes < space.neededBytes()) {
            throw new IOException("only " + space.describeFree() + ", and I need "
                    + Amounts.bytes(bytes + space.neededBytes()) + " there so that a repair can still start");
        }
    }

    /// Also breaks off when the disk gets short of `bytes`, because others write to it too.
    Cancellation cancelIfDiskLow(long bytes, Cancellation cancel) {
        return () -> {
            cancel.throwIfCanceled();
            requireSpace(bytes);
        };
    }
}
