package dev.quorate.core.port;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Set;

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
    default EndpointView glance(Url endpoint, Duration deadline) {
        return etcd().glance(endpoint, deadline);
    }

    @Override
    default void onDisconnect(Runnable listener) {
        etcd().onDisconnect(listener);
    }

    @Override
    default DataHash hash(Url endpoint, long revision, Duration deadline) {
        return etcd().hash(endpoint, revision, deadline);
    }

    @Override
    default Shared has(StoredChange change, Url endpoint, Duration deadline) {
        return etcd().has(change, endpoint, deadline);
    }

    @Override
    default StoredMembers members(Url endpoint, Duration deadline) {
        return etcd().members(endpoint, deadline);
    }

    @Override
    default Probe.Result mayAdminister(Url endpoint, Duration deadline) {
        return etcd().mayAdminister(endpoint, deadline);
    }

    @Override
    default Vitals vitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return etcd().vitals(endpoint, parts, deadline);
    }

    @Override
    default List<Snapshot> snapshots() {
        return etcd().snapshots();
    }

    @Override
    default boolean isIntact(Snapshot snapshot) {
        return etcd().isIntact(snapshot);
    }
}
