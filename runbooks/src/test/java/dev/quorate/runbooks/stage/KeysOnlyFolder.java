package dev.quorate.runbooks.stage;

import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.port.SnapshotFolder;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.snapshot.SnapshotSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A folder without snapshots, in which a test bot keeps the files of `restore keys`.
public record KeysOnlyFolder(Path path) implements SnapshotFolder, RestoreTester {
    public void attachTo(Engine engine, List<TestCluster> clusters, Clock clock) {
        var ports = clusters.stream().map(this::toPorts).toList();
        engine.attachSnapshots(context -> new SnapshotScheduler(ports, context, () -> true, clock, Runnable::run));
    }

    private SnapshotPorts toPorts(TestCluster cluster) {
        var source = new SnapshotSource(cluster.etcd(), cluster.inventory()::endpoints);
        return new SnapshotPorts(
                cluster.inventory().name(), Optional.empty(), source, this, this, Optional.empty(), Optional.empty());
    }

    @Override
    public List<Snapshot> snapshots() {
        return List.of();
    }

    @Override
    public Disk.Space space() {
        return new Disk.Space(path.toString(), 50L << 30, 100L << 30);
    }

    @Override
    public void writeMetadata(Snapshot snapshot) throws IOException {
        throw refuse();
    }

    @Override
    public void delete(Snapshot snapshot) throws IOException {
        throw refuse();
    }

    @Override
    public void deleteLeftovers(String prefix) {}

    @Override
    public boolean hasChanged(Snapshot snapshot) throws IOException {
        throw refuse();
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
    public void receive(Snapshot described, InputStream bytes, Cancellation cancel) throws IOException {
        throw refuse();
    }

    @Override
    public boolean importFile(String fileName, Instant now) {
        return false;
    }

    @Override
    public Set<String> readStateFile(StateFile stateFile) {
        return Set.of();
    }

    @Override
    public void writeStateFile(StateFile stateFile, Set<String> lines) {}

    @Override
    public Optional<String> findDamage(Snapshot snapshot, Cancellation cancel) throws IOException {
        throw refuse();
    }

    @Override
    public Optional<KeyCount> countKeys(Snapshot snapshot, Cancellation cancel) throws IOException {
        throw refuse();
    }

    @Override
    public Result restore(Snapshot snapshot, long hashAt, Cancellation cancel) throws IOException {
        throw refuse();
    }

    private static IOException refuse() {
        return new IOException("this folder holds no snapshots");
    }
}
