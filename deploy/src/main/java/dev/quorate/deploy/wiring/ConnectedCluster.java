package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.SnapshotReader;
import java.time.Duration;

/// A cluster and the connections that read it, under its configured names.
public record ConnectedCluster(Inventory inventory, SnapshotReader etcd, HostReader hosts) {
    /// Reads each endpoint once, under its configured name.
    public ClusterState testEndpoints(Clock clock, Duration deadline) throws InterruptedException {
        return new Observer(clock)
                .observe(new ReadOnlyCluster(inventory, etcd, hosts), new Purpose.ConnectionTest(deadline));
    }

    /// The cluster under its members' names, as the engine observes it.
    public ReadOnlyCluster toPorts(DnsResolver resolver) {
        return ReadOnlyCluster.of(inventory, etcd, hosts, resolver);
    }
}
