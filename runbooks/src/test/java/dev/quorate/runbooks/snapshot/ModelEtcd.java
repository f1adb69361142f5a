package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.KeyCount;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.rehearsal.SettableClock;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// A cluster that serves [ModelData], and the etcd programs that test and replay its snapshots.
final class ModelEtcd implements SnapshotReader, ForwardingEtcdReader, RestoreTester, ChangeReplayer {
    ModelData data = new ModelData();
    ClusterId id = Scene.CLUSTER;
    boolean isUp = true;
    final ModelFolder folder;
    int starts;
    /// For each snapshot that the cluster has sent, how often it had started by then.
    final List<Integer> saved = new ArrayList<>();

    private final CountingCluster members;
    private final SettableClock clock;

    ModelEtcd(SettableClock clock, ModelFolder folder) {
        this.clock = clock;
        this.folder = folder;
        members = new CountingCluster(clock);
    }

    void startWith(ModelData found) {
        data = found;
        isUp = true;
        starts++;
    }

    @Override
    public EtcdReader etcd() {
        throw new AssertionError("the schedule needs no other read");
    }

    @Override
    public synchronized EndpointView observe(Url endpoint, Duration deadline) {
        members.id = id;
        members.revision = data.revision;
        members.down.clear();
        if (!isUp) {
            members.down.add(endpoint);
        }
        return members.observe(endpoint, deadline);
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return Vitals.NONE;
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return data.hash();
    }

    @Override
    public Shared hasChange(StoredChange change, Url endpoint, Duration deadline) {
        return data.allChanges()
                        .map(one -> KeyValueFields.toChange(one.stored(), one.revision()))
                        .anyMatch(change::equals)
                ? Shared.YES
                : Shared.NO;
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        save(call.fileName());
        return new CallOutcome.Done(List.of());
    }

    void save(String name) {
        var sum = folder.register(name, data);
        var sequence = Provenance.Sequence.next(folder.snapshots(), clock.now(), sum);
        folder.add(new Snapshot(clock.now(), name, members.bytes, sum, data.revision)
                .with(Provenance.OF_A_PLAN.from(id).withSequence(sequence)));
        saved.add(starts);
    }

    @Override
    public Optional<String> findDamage(Snapshot snapshot, Cancellation cancel) {
        return Optional.empty();
    }

    @Override
    public Optional<KeyCount> countKeys(Snapshot snapshot, Cancellation cancel) {
        return Optional.of(folder.dataOf(snapshot.sha256()).count());
    }

    @Override
    public Result restore(Snapshot snapshot, long hashAt, Cancellation cancel) {
        var held = folder.dataOf(snapshot.sha256());
        return new Restored(
                new Version(3, 6, 7), held.revision, OptionalLong.of(held.keys.size()), Optional.of(held.hash()));
    }

    @Override
    public int replay(Snapshot base, ChangeSupply changes, SnapshotReceiver receiver, Cancellation cancel)
            throws IOException {
        var made = folder.dataOf(base.sha256()).replay(changes);
        receiver.receive(
                base.bytes(), folder.register(base.fileName() + made.hash(), made), InputStream.nullInputStream());
        return 0;
    }

    @Override
    public DataHash.Hashed hash(Snapshot base, ChangeSupply changes, long compactRevision, Cancellation cancel)
            throws IOException {
        return folder.dataOf(base.sha256()).replay(changes).hash();
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        var watch = new Watch();
        watch.requireConnection();
        return watch;
    }

    private final class Watch implements ChangeWatch {
        private final int process = starts;
        private final long openedAt = data.revision;
        private long next;

        void requireConnection() throws IOException {
            if (!isUp || process != starts) {
                throw new IOException("connection refused");
            }
        }

        @Override
        public ClusterId cluster() {
            return id;
        }

        @Override
        public long revision() {
            return openedAt;
        }

        @Override
        public Shared compareWith(KeyChange change) {
            return data.allChanges().anyMatch(change::equals) ? Shared.YES : Shared.NO;
        }

        @Override
        public void start(long revision) {
            next = revision;
        }

        @Override
        public List<KeyChange> poll() throws IOException {
            requireConnection();
            var arrived =
                    data.allChanges().filter(one -> one.revision() >= next).toList();
            next = data.revision + 1;
            return arrived;
        }

        @Override
        public OptionalLong pollRevision() throws IOException {
            requireConnection();
            return OptionalLong.of(data.revision);
        }

        @Override
        public Future<Long> readLeaseTtl(long lease) {
            return CompletableFuture.completedFuture(60L);
        }

        @Override
        public void close() {}
    }
}
