package dev.quorate.runbooks.stage;

import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.runner.ClusterPorts;
import java.util.Optional;

/// A cluster of a test bot. Unlike [ClusterPorts] it shows its ports, so that a test can wrap them.
public record TestCluster(Inventory inventory, EtcdPort etcd, HostPort hosts, Optional<DnsResolver> resolver) {
    public TestCluster(Inventory inventory, EtcdPort etcd, HostPort hosts) {
        this(inventory, etcd, hosts, Optional.empty());
    }

    public ReadOnlyCluster reader() {
        return toPorts(etcd, hosts).reader();
    }

    ClusterPorts auditedBy(PermitAudit audit) {
        return toPorts(audit.wrap(inventory.name(), etcd), audit.wrap(inventory.name(), hosts));
    }

    private ClusterPorts toPorts(EtcdPort etcdPort, HostPort hostPort) {
        return resolver.map(names -> new ClusterPorts(inventory, etcdPort, hostPort, names))
                .orElseGet(() -> new ClusterPorts(inventory, etcdPort, hostPort));
    }
}
