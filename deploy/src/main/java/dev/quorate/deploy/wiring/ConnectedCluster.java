package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterPorts;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import java.time.Duration;

/// A cluster and the connections to it, under its configured names.
public record ConnectedCluster(Inventory inventory, EtcdPort etcd, HostPort hosts) {
    /// Reads each endpoint once, under its configured name.
    public ClusterState testEndpoints(Clock clock, Duration deadline) throws InterruptedException {
        return new Observer(clock)
                .observe(new ClusterPorts(inventory, etcd, hosts), new Purpose.ConnectionTest(deadline));
    }

    /// The cluster under its members' names, as the engine observes it.
    public ClusterPorts toPorts(DnsResolver resolver) {
        return ClusterPorts.of(inventory, etcd, hosts, resolver);
    }
}
