package dev.quorate.core.runner;

import dev.quorate.core.gate.ClusterPorts;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;

/// One cluster of a bot. Everybody may use its `reader`, and its `ports` act only with a permit.
public record ManagedCluster(ReadOnlyCluster reader, ClusterPorts ports) {
    /// For a cluster whose inventory has the members' names already.
    public static ManagedCluster of(Inventory inventory, EtcdPort etcd, HostPort hosts) {
        return of(new ReadOnlyCluster(inventory, etcd, hosts), etcd, hosts);
    }

    /// For a configured cluster, whose ports dial the configured names.
    public static ManagedCluster of(Inventory configured, EtcdPort etcd, HostPort hosts, DnsResolver resolver) {
        return of(ReadOnlyCluster.of(configured, etcd, hosts, resolver), etcd, hosts);
    }

    private static ManagedCluster of(ReadOnlyCluster reader, EtcdPort etcd, HostPort hosts) {
        var names = reader.names();
        var ports = new ClusterPorts(
                names.configured().name(), etcd, hosts, names::urlToDial, HealthText::explainUnclearHealth);
        return new ManagedCluster(reader, ports);
    }
}
