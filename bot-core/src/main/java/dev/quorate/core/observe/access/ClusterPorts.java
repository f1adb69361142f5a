package dev.quorate.core.observe.access;

import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import java.util.Optional;

/// One cluster with the ports that read and change it. Whoever only reads takes it as a [ClusterReader].
public record ClusterPorts(HostNames names, EtcdPort etcd, HostPort hosts, RecentTimeouts silences)
        implements ClusterReader {
    public ClusterPorts(HostNames names, EtcdPort etcd, HostPort hosts) {
        this(names, etcd, hosts, new RecentTimeouts());
    }

    /// For a cluster whose inventory has the members' names already.
    public ClusterPorts(Inventory inventory, EtcdPort etcd, HostPort hosts) {
        this(new HostNames(inventory, hosts, Optional.empty()), etcd, hosts);
    }

    /// For a configured cluster, whose ports dial the configured names.
    public static ClusterPorts of(Inventory configured, EtcdPort etcd, HostPort hosts, DnsResolver resolver) {
        var names = new HostNames(configured, hosts, Optional.of(resolver));
        return new ClusterPorts(names, new AliasingEtcdPort(etcd, names), hosts);
    }
}
