package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.snapshot.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A snapshot's metadata, in a small file beside it, for the bot and for the person who restores it.
final class SnapshotMetadataFile {
    static final String FILE_SUFFIX = ".properties";

    private SnapshotMetadataFile() {}

    static Path pathFor(Path snapshot) {
        return snapshot.resolveSibling(snapshot.getFileName() + FILE_SUFFIX);
    }

    static void write(Snapshot snapshot, Optional<String> endpoint) throws IOException {
        PrivateFiles.replace(
                pathFor(Path.of(snapshot.path())),
                SnapshotMetadata.of(snapshot, endpoint).toBytes());
    }

    /// Replaces the metadata of a snapshot, and keeps its endpoint.
    static void rewrite(Snapshot snapshot) throws IOException {
        write(snapshot, load(Path.of(snapshot.path())).endpoint());
    }

    /// Returns what the metadata says of the file at this path, whatever has become of the file.
    static Optional<Snapshot> read(Path snapshot) {
        if (!Files.isRegularFile(pathFor(snapshot)) || !Files.isRegularFile(snapshot)) {
            return Optional.empty();
        }
        try {
            return load(snapshot).toSnapshot(snapshot.toString(), Provenance.Maker.PLAN);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static SnapshotMetadata load(Path snapshot) throws IOException {
        return SnapshotMetadata.parse(Files.readAllBytes(pathFor(snapshot)));
    }
}
