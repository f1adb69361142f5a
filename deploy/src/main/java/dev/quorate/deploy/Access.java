package dev.quorate.deploy;

import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.deploy.config.ClusterSettings;
import java.util.List;

/// The ways into the clusters of a configuration.
interface Access {
    Ports into(ClusterSettings cluster);

    default void closeIdle() {}

    /// - `open`: to be closed when the bot is
    record Ports(EtcdPort etcd, HostPort hosts, List<AutoCloseable> open) {
        public Ports {
            open = List.copyOf(open);
        }
    }
}
