package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.port.SnapshotFolder;
import dev.quorate.core.snapshot.SnapshotMetadata;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A bot's disk. The content of a snapshot is its name, and notes pass through their real text.
final class MemoryFolder implements SnapshotFolder {
    final Map<String, Snapshot> files = new ConcurrentHashMap<>();
    volatile boolean isFull;
    /// What the snapshots may take before the disk is low.
    volatile long room = 1L << 36;
    private final Map<StateFile, Set<String>> memos = new ConcurrentHashMap<>();

    @Override
    public Path path() {
        return Path.of("/snapshots");
    }

    @Override
    public List<Snapshot> snapshots() {
        return files.values().stream()
                .sorted(Comparator.comparing(Snapshot::at).reversed())
                .toList();
    }

    @Override
    public Disk.Space space() {
        var taken = files.values().stream().mapToLong(Snapshot::bytes).sum();
        return new Disk.Space("/snapshots", isFull ? 1 << 20 : (4L << 30) + room - taken, 1L << 37);
    }

    @Override
    public void writeMetadata(Snapshot snapshot) throws IOException {
        files.put(
                snapshot.fileName(),
                SnapshotMetadata.parse(
                                SnapshotMetadata.of(snapshot, Optional.empty()).toBytes())
                        .toSnapshot("/snapshots/" + snapshot.fileName(), Provenance.Maker.PLAN)
                        .orElseThrow());
    }

    @Override
    public void delete(Snapshot snapshot) {
        files.remove(snapshot.fileName());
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
        return Optional.empty();
    }

    @Override
    public void receive(Snapshot described, InputStream bytes, Cancellation cancellation) throws IOException {
        if (!Sha256.of(new String(bytes.readAllBytes(), StandardCharsets.UTF_8)).equals(described.sha256())) {
            throw new OffSiteStorage.DamagedCopy("it does not match its checksum");
        }
        writeMetadata(described);
    }

    @Override
    public boolean importFile(String fileName, Instant now) {
        return false;
    }

    @Override
    public Set<String> readStateFile(StateFile stateFile) {
        return memos.getOrDefault(stateFile, Set.of());
    }

    @Override
    public void writeStateFile(StateFile stateFile, Set<String> lines) {
        memos.put(stateFile, Set.copyOf(lines));
    }
}
