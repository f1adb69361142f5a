package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A cluster that serves [ModelData].
final class ModelEtcd implements SnapshotReader, ForwardingEtcdReader {
    ModelData data = new ModelData();
    ClusterId id = Scene.CLUSTER;
    boolean isUp = true;

    /// A change watch does not hear the current revision yet.
    boolean isSlow;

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
    public Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return Optional.of(false);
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
        folder.save(name, data, id, members.bytes, clock.now());
        saved.add(starts);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        var process = starts;
        var watch = new ModelWatch(id, () -> Optional.of(data).filter(_ -> isUp && process == starts), (_, _) -> {});
        watch.isSlow = () -> isSlow;
        return watch;
    }
}
