package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.snapshots.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the metadata of snapshots. Every observation lists all snapshots, so each version of a note is read once.
final class SnapshotMetadataCache {
    private volatile Map<Path, Note> notes = Map.of();

    private record Note(List<Object> version, Snapshot snapshot) {}

    /// Leaves out the files without readable metadata, and forgets all that are not among these.
    List<Snapshot> read(List<Path> files) {
        var found = new HashMap<Path, Note>();
        var snapshots = new ArrayList<Snapshot>();
        for (var file : files) {
            read(file).ifPresent(note -> {
                found.put(file, note);
                snapshots.add(note.snapshot());
            });
        }
        notes = found;
        return snapshots;
    }

    private Optional<Note> read(Path file) {
        try {
            var stat = Files.readAttributes(SnapshotMetadataFile.pathFor(file), BasicFileAttributes.class);
            var version = List.<Object>of(stat.lastModifiedTime(), stat.size(), Optional.ofNullable(stat.fileKey()));
            return Optional.ofNullable(notes.get(file))
                    .filter(known -> known.version().equals(version))
                    .or(() -> SnapshotMetadataFile.read(file).map(snapshot -> new Note(version, snapshot)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
