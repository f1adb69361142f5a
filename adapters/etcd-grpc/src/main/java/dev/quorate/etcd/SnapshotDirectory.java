package dev.quorate.etcd;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of one cluster's snapshots. `NAME` appears only once it is complete, verified and on disk, and after
/// its `NAME.properties`. `NAME.part` is being written, or was left by a crash.
final class SnapshotDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}");

    private final Path directory;
    private final SnapshotAlarms alarms = new SnapshotAlarms();

    SnapshotDirectory(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    static boolean isName(String fileName) {
        return NAME.matcher(fileName).matches()
                && !fileName.endsWith(PartialSnapshot.ENDING)
                && !fileName.endsWith(SnapshotMetadata.ENDING);
    }

    boolean has(String fileName) {
        return Files.exists(directory.resolve(fileName));
    }

    PartialSnapshot begin(String fileName) throws IOException {
        var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        Files.createDirectories(directory, owner);
        return PartialSnapshot.open(directory.resolve(fileName), () -> isLeft(room()));
    }

    /// Returns the complete snapshots, newest first by the time in their notes.
    List<Snapshot> snapshots() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> isName(file.getFileName().toString()))
                    .map(SnapshotMetadata::of)
                    .flatMap(Optional::stream)
                    .map(alarms::added)
                    .sorted(Comparator.comparing(Snapshot::at).reversed())
                    .toList();
        } catch (IOException e) {
            LOG.warn("cannot list the snapshots in {}", directory, e);
            return List.of();
        }
    }

    /// Why a write failed, as far as one can tell afterwards.
    String cannotWrite() {
        try {
            var room = room();
            return isLeft(room)
                    ? "I cannot write in " + directory
                    : "The disk is too full for a snapshot: " + room.text() + ", and the record needs them";
        } catch (IOException _) {
            return "I cannot use the directory " + directory;
        }
    }

    /// The record on the same disk has priority, because no run continues without it. A run starts only if enough
    /// space is free, and a snapshot may take half of that space.
    static boolean isLeft(Disk.Room room) {
        return room.freeBytes() >= room.neededBytes() / 2;
    }

    private Disk.Room room() throws IOException {
        var disk = Files.getFileStore(directory);
        return new Disk.Room(directory.toString(), disk.getUsableSpace(), disk.getTotalSpace());
    }

    /// Where and when a snapshot was taken, and what the store's revision was just before.
    record Origin(Instant at, Url endpoint, long revision, ClusterId cluster) {}
}
