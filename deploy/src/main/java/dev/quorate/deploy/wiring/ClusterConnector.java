package dev.quorate.deploy.wiring;

import dev.quorate.core.observe.access.StallAwareEtcdPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// Provides the connections to the configured clusters.
public interface ClusterConnector {
    OpenPorts connect(ClusterSettings cluster);

    default void closeIdle() {}

    /// Hides the secrets that these connections use.
    default Redactor redaction() {
        return new Redactor();
    }

    /// - `open`: the resources to close when the bot closes
    record OpenPorts(EtcdPort etcd, HostPort hosts, List<AutoCloseable> open) implements AutoCloseable {
        public OpenPorts {
            open = List.copyOf(open);
        }

        /// Creates etcd's client, without opening a connection. `others` are closed before it.
        public static OpenPorts of(
                EtcdAccess access,
                HostPort hosts,
                List<? extends AutoCloseable> others,
                Clock clock,
                Redactor redaction) {
            var etcd = new EtcdApiRouter(access, clock);
            return new OpenPorts(
                    new RedactingEtcd(new StallAwareEtcdPort(etcd, clock), redaction),
                    hosts,
                    Stream.<AutoCloseable>concat(Stream.of(etcd), others.stream())
                            .toList());
        }

        public ConnectedCluster toCluster(Inventory inventory) {
            return ConnectedCluster.of(inventory, etcd, hosts);
        }

        @Override
        public void close() {
            for (var part : open.reversed()) {
                try {
                    part.close();
                } catch (Exception e) {
                    LoggerFactory.getLogger(OpenPorts.class)
                            .warn("{} did not close", part.getClass().getSimpleName(), e);
                }
            }
        }
    }
}
