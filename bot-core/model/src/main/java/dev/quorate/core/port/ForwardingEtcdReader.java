package dev.quorate.core.port;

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
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Passes every read on, for a wrapper that changes only a few. Acts are left out on purpose: a wrapper that guards
/// them stops compiling when one is added.
public interface ForwardingEtcdReader extends EtcdReader {
    /// Returns the wrapped reader.
    EtcdReader etcd();

    @Override
    default EndpointView observe(Url endpoint, Duration deadline) {
        return etcd().observe(endpoint, deadline);
    }

    @Override
    default EndpointView poll(Url endpoint, Duration deadline) {
        return etcd().poll(endpoint, deadline);
    }

    @Override
    default void onDisconnect(Runnable listener) {
        etcd().onDisconnect(listener);
    }

    @Override
    default DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        return etcd().readV2Hash(endpoint, upToIndex, deadline);
    }

    @Override
    default DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return etcd().readHash(endpoint, revision, deadline);
    }

    @Override
    default <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return etcd().readKeys(endpoint, deadline, reading);
    }

    @Override
    default Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return etcd().readLastChange(snapshot);
    }

    @Override
    default StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return etcd().readStoredMembers(endpoint, deadline);
    }

    @Override
    default Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return etcd().probeAdminRights(endpoint, deadline);
    }

    @Override
    default Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return etcd().readVitals(endpoint, parts, deadline);
    }

    @Override
    default List<Snapshot> listSnapshots() {
        return etcd().listSnapshots();
    }

    @Override
    default Snapshot prepareRestore(Snapshot snapshot, Clients clients) throws IOException {
        return etcd().prepareRestore(snapshot, clients);
    }

    @Override
    default Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return etcd().readLoginRequired(endpoint, deadline);
    }

    @Override
    default boolean isIntact(Snapshot snapshot) {
        return etcd().isIntact(snapshot);
    }

    @Override
    default KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        return etcd().openKeyReader(endpoint, deadline);
    }
}
