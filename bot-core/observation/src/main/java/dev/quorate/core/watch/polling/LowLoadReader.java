package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.HostNames;
import dev.quorate.core.observe.access.RecentTimeouts;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.List;

/// A reader without the calls that put load on members. Nobody has asked for the watch's observations, so they must
/// be harmless.
record LowLoadReader(ClusterReader cluster, EtcdReader etcd, RecentTimeouts silences) implements ClusterReader {
    /// For an observation that finds causes.
    static ClusterReader forDiagnosis(ClusterReader cluster) {
        return new LowLoadReader(cluster, new Etcd(cluster.etcd(), false), cluster.silences());
    }

    /// For the poll of every few seconds, which keeps its connections and leaves the snapshots' folder alone.
    static ClusterReader forPolling(ClusterReader cluster) {
        return new LowLoadReader(cluster, new Etcd(cluster.etcd(), true), new RecentTimeouts());
    }

    @Override
    public HostNames names() {
        return cluster.names();
    }

    @Override
    public HostReader hosts() {
        return cluster.hosts();
    }

    @Override
    public void noteObservation(ClusterState seen) {
        cluster.noteObservation(seen);
    }

    private record Etcd(EtcdReader etcd, boolean brief) implements ForwardingEtcdReader {
        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            return brief ? etcd.poll(endpoint, deadline) : etcd.observe(endpoint, deadline);
        }

        @Override
        public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
            return new DataHash.Unable("writes wait while a member lists its v2 keys");
        }

        @Override
        public DataHash readHash(Url endpoint, long revision, Duration deadline) {
            return new DataHash.Unable("writes wait while a member hashes its data");
        }

        @Override
        public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
            return new StoredMembers.Unread("that would read the whole database");
        }

        @Override
        public List<Snapshot> listSnapshots() {
            return brief ? List.of() : etcd.listSnapshots();
        }
    }
}
