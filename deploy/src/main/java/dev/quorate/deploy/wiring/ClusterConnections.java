package dev.quorate.deploy.wiring;

import dev.quorate.core.observe.access.KnownMembers;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.store.file.RevisionFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connections for a command that only reads, to those clusters that it asks for. They are closed when it is done.
public final class ClusterConnections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterConnections.class);

    private final List<ClusterSettings> clusters;
    private final ClusterWiring wiring;
    private final List<ClusterConnector.OpenPorts> open = new ArrayList<>();

    public ClusterConnections(Configuration configuration, Clock clock) {
        clusters = configuration.clusters();
        wiring = ClusterWiring.of(configuration, clock);
    }

    public List<ConnectedCluster> connectAll() {
        return clusters.stream().map(this::connect).toList();
    }

    private ConnectedCluster connect(ClusterSettings cluster) {
        var kubernetes = KubernetesConnection.of(cluster, wiring.clock(), wiring.redaction());
        var ports = wiring.connect(cluster, kubernetes);
        open.add(ports);
        var complete = kubernetes.map(pods -> pods.addEndpoints(cluster)).orElse(cluster);
        kubernetes.ifPresent(ClusterConnections::logIn);
        var inventory = complete.inventory();
        var members = KnownMembers.parse(RevisionFiles.inFolder(wiring.folder()).members(inventory.name()), inventory);
        return new ConnectedCluster(inventory, members, ports.etcd(), ports.hosts());
    }

    /// A failure does not end the command, because each observation reports it.
    private static void logIn(KubernetesConnection kubernetes) {
        try {
            kubernetes.logIn();
        } catch (KubernetesException e) {
            LOG.debug("no login at Kubernetes", e);
        }
    }

    /// Returns all clusters if no name is given. Letter case matters only if two names differ in nothing else.
    public List<ConnectedCluster> selectByName(Optional<String> wanted, Path config) {
        if (wanted.isEmpty()) {
            return connectAll();
        }
        var names = clusters.stream()
                .map(cluster -> cluster.inventory().name().value())
                .toList();
        var name = wanted.filter(names::contains)
                .or(() -> names.stream().filter(wanted.get()::equalsIgnoreCase).findFirst())
                .orElseThrow(() -> new ConfigException(TextEscaper.escapeLine(
                        config + ": clusters: has no " + wanted.get() + "; write one of " + String.join(", ", names))));
        return List.of(connect(clusters.get(names.indexOf(name))));
    }

    @Override
    public void close() {
        open.forEach(ClusterConnector.OpenPorts::close);
    }
}
