package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.SnapshotReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Takes endpoints under the members' names, and dials the configured ones.
public record AliasingEtcdPort(SnapshotReader etcd, HostNames names) implements SnapshotReader {
    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return withEndpoint(endpoint, etcd.observe(names.urlToDial(endpoint), deadline));
    }

    private EndpointView withEndpoint(Url endpoint, EndpointView dialed) {
        return switch (dialed) {
            case EndpointView.Answered view -> {
                var answer = new EndpointView.Answered(endpoint, view.evidence(), view.status(), view.reading());
                names.rememberMember(answer);
                yield answer;
            }
            case EndpointView.Silent view ->
                new EndpointView.Silent(
                        endpoint, view.evidence(), view.kind(), view.why(), names.lastMemberAt(endpoint));
        };
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return withEndpoint(endpoint, etcd.poll(names.urlToDial(endpoint), deadline));
    }

    @Override
    public void onDisconnect(Runnable listener) {
        etcd.onDisconnect(listener);
    }

    @Override
    public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        return etcd.readV2Hash(names.urlToDial(endpoint), upToIndex, deadline);
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return etcd.readHash(names.urlToDial(endpoint), revision, deadline);
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return etcd.readKeys(names.urlToDial(endpoint), deadline, reading);
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return etcd.readLastChange(snapshot);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return etcd.readStoredMembers(names.urlToDial(endpoint), deadline);
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return etcd.probeAdminRights(names.urlToDial(endpoint), deadline);
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return etcd.readVitals(names.urlToDial(endpoint), parts, deadline);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return etcd.save(call, names.urlToDial(via), still, transfer);
    }

    @Override
    public Snapshot prepareRestore(Snapshot snapshot, Clients clients) throws IOException {
        return etcd.prepareRestore(snapshot, clients);
    }

    @Override
    public Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return etcd.readLoginRequired(names.urlToDial(endpoint), deadline);
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return etcd.isIntact(snapshot);
    }

    @Override
    public List<Snapshot> listSnapshots() {
        return etcd.listSnapshots();
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd.openChangeWatch(names.urlToDial(endpoint));
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        return etcd.openKeyReader(names.urlToDial(endpoint), deadline);
    }
}
