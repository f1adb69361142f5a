package dev.quorate.runbooks.stage;

import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.runner.ManagedCluster;
import java.util.Optional;

/// A cluster of a test bot. Unlike [ManagedCluster] it shows its ports, so that a test can wrap them.
public record TestCluster(Inventory inventory, EtcdPort etcd, HostPort hosts, Optional<DnsResolver> resolver) {
    public TestCluster(Inventory inventory, EtcdPort etcd, HostPort hosts) {
        this(inventory, etcd, hosts, Optional.empty());
    }

    public ReadOnlyCluster reader() {
        return toPorts(etcd, hosts).reader();
    }

    ManagedCluster auditedBy(PermitAudit audit) {
        return toPorts(audit.wrap(inventory.name(), etcd), audit.wrap(inventory.name(), hosts));
    }

    private ManagedCluster toPorts(EtcdPort etcdPort, HostPort hostPort) {
        return resolver.map(names -> ManagedCluster.of(inventory, etcdPort, hostPort, names))
                .orElseGet(() -> ManagedCluster.of(inventory, etcdPort, hostPort));
    }
}
