package dev.quorate.deploy.wiring;

import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.ClusterSettings;
import java.util.List;

/// Provides the connections to the configured clusters.
public interface Access {
    Ports into(ClusterSettings cluster);

    default void closeIdle() {}

    /// Hides the secrets that these connections use.
    default Redactor redaction() {
        return new Redactor();
    }

    /// - `open`: the resources to close when the bot closes
    record Ports(EtcdPort etcd, HostPort hosts, List<AutoCloseable> open) {
        public Ports {
            open = List.copyOf(open);
        }
    }
}
