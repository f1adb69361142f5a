package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.SnapshotFolder;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A bot's disk with snapshots of [ModelData]. A checksum stands for the data.
final class ModelFolder implements SnapshotFolder {
    private final Map<String, ModelData> contents = new HashMap<>();
    private final Map<String, Long> compactions = new HashMap<>();
    private MemoryFolder notes = new MemoryFolder();
    private Path path;

    ModelFolder(Path parent) {
        path = parent.resolve("disk");
    }

    void replaceDisk() {
        notes = new MemoryFolder();
        path = Path.of(path + "-new");
    }

    /// Returns the checksum.
    String register(String name, ModelData data) {
        var sum = Sha256.of(name);
        contents.put(sum, data);
        return sum;
    }

    ModelData dataOf(String sha256) {
        return Objects.requireNonNull(contents.get(sha256));
    }

    /// The file of this name will have etcd's history from that revision on. Any other has no history.
    void noteCompaction(String name, long revision) {
        compactions.put(name, revision);
    }

    long compactRevisionOf(Snapshot snapshot) {
        return compactions.getOrDefault(snapshot.fileName(), dataOf(snapshot.sha256()).revision);
    }

    /// Keeps what a member has sent, with the notes that the adapter writes.
    Snapshot save(String name, ModelData data, ClusterId cluster, long bytes, Instant now) {
        var sum = register(name, data);
        var sequence = Provenance.Sequence.next(snapshots(), now, sum);
        var saved = Snapshot.of(now, path + "/" + name, bytes, sum, data.revision)
                .withProvenance(Provenance.OF_A_PLAN.from(cluster).withSequence(sequence));
        add(saved);
        return saved;
    }

    private void add(Snapshot snapshot) {
        try {
            Files.write(
                    Files.createDirectories(path).resolve(snapshot.fileName()),
                    ModelDatabase.of(dataOf(snapshot.sha256()), compactRevisionOf(snapshot)));
            writeMetadata(snapshot);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public List<Snapshot> snapshots() {
        return notes.snapshots().stream()
                .map(one -> one.withPath(path + "/" + one.fileName())
                        .withAlarms(List.of())
                        .withProvenance(Provenance.OF_A_PLAN)
                        .withLogin(new SnapshotLogin.Unknown())
                        .withProvenance(one.provenance()))
                .toList();
    }

    @Override
    public Disk.Space space() {
        return notes.space();
    }

    @Override
    public void writeMetadata(Snapshot snapshot) throws IOException {
        notes.writeMetadata(snapshot);
    }

    @Override
    public void delete(Snapshot snapshot) throws IOException {
        notes.delete(snapshot);
        Files.delete(path.resolve(snapshot.fileName()));
    }

    @Override
    public void deleteLeftovers(String prefix) {}

    @Override
    public boolean hasChanged(Snapshot snapshot) {
        return false;
    }

    @Override
    public List<String> listResized() {
        return List.of();
    }

    @Override
    public Optional<StoredChange> lastChange(Snapshot snapshot) {
        return dataOf(snapshot.sha256())
                .lastWrite()
                .map(last -> KeyValueFields.toChange(last.changes.getLast().stored(), last.revision));
    }

    @Override
    public void receive(Snapshot described, InputStream bytes, Cancellation cancel) {
        add(described);
    }

    @Override
    public boolean importFile(String fileName, Instant now) {
        return false;
    }

    @Override
    public Set<String> readStateFile(StateFile stateFile) {
        return notes.readStateFile(stateFile);
    }

    @Override
    public void writeStateFile(StateFile stateFile, Set<String> lines) {
        notes.writeStateFile(stateFile, lines);
    }
}
