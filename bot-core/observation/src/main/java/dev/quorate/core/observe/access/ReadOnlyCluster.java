package dev.quorate.core.observe.access;

import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.SnapshotReader;
import java.util.Optional;

/// One cluster with the ports that read it and take its snapshots.
public record ReadOnlyCluster(HostNames names, SnapshotReader etcd, HostReader hosts, RecentTimeouts silences)
        implements ClusterReader {
    public ReadOnlyCluster(HostNames names, SnapshotReader etcd, HostReader hosts) {
        this(names, etcd, hosts, new RecentTimeouts());
    }

    /// For a cluster whose inventory has the members' names already.
    public ReadOnlyCluster(Inventory inventory, SnapshotReader etcd, HostReader hosts) {
        this(new HostNames(inventory, hosts, Optional.empty()), etcd, hosts);
    }

    /// For a configured cluster, whose ports dial the configured names.
    public static ReadOnlyCluster of(
            Inventory configured, SnapshotReader etcd, HostReader hosts, DnsResolver resolver) {
        var names = new HostNames(configured, hosts, Optional.of(resolver));
        return new ReadOnlyCluster(names, new AliasingEtcdPort(etcd, names), hosts);
    }
}
