package dev.quorate.runbooks.snapshot;

import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedContents;
import dev.quorate.core.rehearsal.SimulatedCopy;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.snapshot.SnapshotSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The etcd API of a simulated cluster in which each write stands for a change of [ModelData]. The simulation decides
/// who has which writes, and this class what they mean. Not for use by several threads at once.
public final class ModelCluster implements EtcdPort, ForwardingEtcdReader, SimulatedContents.Keys {
    /// The simulation takes some revisions by itself, as for a change of the members. Each writes this key.
    private static final String FILLER = "/leader";

    private final SimulatedCluster cluster;
    private final SimulatedContents contents;
    private final Clock clock;
    private final ModelFolder folder;
    private final ModelLog log = new ModelLog();
    private final ModelData empty = new ModelData();
    private final Map<Integer, UnaryOperator<ModelData>> meanings = new HashMap<>();
    private final Map<Step, ModelData> results = new HashMap<>();
    /// A copy in whose history each data lies.
    private final Map<ModelData, SimulatedCopy> origins = new HashMap<>();

    private record Step(ModelData before, int write) {}

    /// A moment of the change log. The bot has received it `at` that time.
    public record Logged(Instant at, ModelData data) {}

    /// The bot's files lie below `disk`.
    public ModelCluster(SimulatedCluster cluster, Path disk, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        contents = new SimulatedContents(cluster);
        folder = new ModelFolder(disk);
        contents.show(this);
    }

    /// Returns new ports for one process of the bot.
    public SnapshotPorts openSnapshotPorts(SnapshotSchedule schedule, boolean hasEtcd) {
        var inventory = cluster.inventory(List.of());
        var programs = new ModelPrograms(folder, hasEtcd);
        return new SnapshotPorts(
                inventory.name(),
                Optional.of(schedule),
                new SnapshotSource(this, inventory::endpoints),
                folder,
                programs,
                Optional.empty(),
                schedule.changeLog()
                        .map(_ -> new SnapshotPorts.ChangeLogPorts(
                                new ChangeLogFolder(folder.path().resolve("changes")),
                                new ChangeLogFolder(folder.path().resolve("fetched")),
                                programs,
                                Optional.empty())));
    }

    /// Returns whether there was a leader to commit it.
    public boolean write(UnaryOperator<ModelData> change) {
        return contents.write(number -> meanings.put(number, change));
    }

    public Optional<ModelData> served() {
        return contents.served().map(this::dataOf);
    }

    /// The directories of members and their backups, by host and name. A mix of two histories is no copy of either.
    public Map<String, ModelData> readDisks() {
        var disks = new TreeMap<String, ModelData>();
        contents.disks().forEach((name, copy) -> {
            if (!copy.isMixed()) {
                disks.put(name, dataOf(copy));
            }
        });
        return disks;
    }

    /// The bot's snapshots, by the names of their files.
    public Map<String, ModelData> readSnapshots() {
        var files = new TreeMap<String, ModelData>();
        folder.snapshots().forEach(one -> files.put(one.fileName(), folder.dataOf(one.sha256())));
        return files;
    }

    /// The moments whose changes the bot has been sent, and for which it has a snapshot to start from.
    public List<Logged> readLog() {
        return log.listRestorable(folder);
    }

    private ModelData dataOf(SimulatedCopy copy) {
        var data = empty;
        for (var write : copy.writes()) {
            data = results.computeIfAbsent(new Step(data.bumpTo(write.revision() - 1), write.number()), this::apply);
            origins.putIfAbsent(data, copy);
        }
        data = data.bumpTo(copy.revision());
        origins.putIfAbsent(data, copy);
        return data;
    }

    /// Each write takes a revision, even on top of another history in which it changes nothing.
    private ModelData apply(Step step) {
        var after =
                meanings.getOrDefault(step.write(), UnaryOperator.identity()).apply(step.before());
        return after.equals(step.before()) ? after.put(List.of(FILLER), "term " + step.write()) : after;
    }

    private ModelKeySpace keysOf(SimulatedCopy copy) {
        return new ModelKeySpace(dataOf(copy), copy.compactRevision());
    }

    @Override
    public long count(SimulatedCopy copy) {
        return dataOf(copy).keys.size();
    }

    @Override
    public Optional<StoredChange> findNewest(SimulatedCopy copy) {
        return keysOf(copy).findNewest();
    }

    @Override
    public List<StoredChange> listOldest(SimulatedCopy copy) {
        return keysOf(copy).listOldest();
    }

    @Override
    public EtcdReader etcd() {
        return cluster;
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        var outcome = cluster.call(call, via, deadline);
        if (call instanceof EtcdCall.Save(var name) && outcome instanceof CallOutcome.Done) {
            var held = contents.heldAt(via).orElseThrow();
            var data = dataOf(held);
            folder.noteCompaction(name, held.compactRevision());
            var bytes = cluster.listSnapshots().getFirst().bytes();
            folder.save(name, data, readClusterId(via).orElseThrow(), bytes, clock.now());
        }
        return outcome;
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return call(call, via, still);
    }

    private Optional<ClusterId> readClusterId(Url endpoint) {
        return cluster.observe(endpoint, Duration.ZERO) instanceof EndpointView.Answered answered
                ? Optional.of(answered.status().clusterId())
                : Optional.empty();
    }

    /// A plan can restore only what the bot has listed, so the simulation learns here what each file holds.
    @Override
    public List<Snapshot> listSnapshots() {
        var all = folder.snapshots();
        for (var one : all) {
            var data = folder.dataOf(one.sha256());
            contents.noteSnapshot(
                    one.path(), Objects.requireNonNull(origins.get(data)).at(data.revision));
        }
        return all;
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return folder.lastChange(snapshot);
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        var read = cluster.readHash(endpoint, revision, deadline);
        return read instanceof DataHash.Hashed
                ? new DataHash.Hashed(
                        revision,
                        contents.heldAt(endpoint).orElseThrow().compactRevision(),
                        keysOf(contents.heldAt(endpoint).orElseThrow())
                                .at(revision)
                                .hash()
                                .hash())
                : read;
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return contents.connect(endpoint).read().map(this::keysOf).map(reading);
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) {
        return openKeyWriter(endpoint, deadline);
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) {
        var member = contents.connect(via);
        return new ModelKeyWriter(() -> member.read().map(this::keysOf), this::write);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        var id = readClusterId(endpoint).orElseThrow(() -> new IOException("connection refused"));
        var member = contents.connect(endpoint);
        return new ModelWatch(id, () -> member.read().map(this::dataOf), (first, data) -> {
            if (first < member.read().orElseThrow().compactRevision()) {
                throw new ChangeWatch.Compacted();
            }
            log.noteSent(id, first, data, clock.now());
        });
    }
}
