package dev.quorate.deploy.check;

import dev.quorate.core.observe.Watched;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.Resolver;

/// A cluster and the connections to it, under its configured names.
public record ConnectedCluster(Inventory inventory, EtcdPort etcd, HostPort hosts) {
    /// The cluster as the engine looks at it.
    public Watched watched(Resolver resolver) {
        return Watched.of(inventory, etcd, hosts, resolver);
    }
}
