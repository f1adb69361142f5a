package dev.quorate.deploy.wiring;

import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.ClusterSettings;
import java.util.List;

/// Provides the connections to the configured clusters.
public interface ClusterConnector {
    OpenPorts connect(ClusterSettings cluster);

    default void closeIdle() {}

    /// Hides the secrets that these connections use.
    default Redactor redaction() {
        return new Redactor();
    }

    /// - `open`: the resources to close when the bot closes
    record OpenPorts(EtcdPort etcd, HostPort hosts, List<AutoCloseable> open) {
        public OpenPorts {
            open = List.copyOf(open);
        }
    }
}
