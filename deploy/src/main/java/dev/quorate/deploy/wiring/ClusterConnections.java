package dev.quorate.deploy.wiring;

import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.observe.access.StallAwareEtcdPort;
import dev.quorate.core.observe.access.StallAwareHostPort;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.host.SshHosts;
import dev.quorate.host.ssh.HostKeyWarning;
import dev.quorate.host.ssh.SshConnectionFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Connections to all clusters for a command that only reads. They are closed when it is done.
public final class ClusterConnections implements AutoCloseable {
    private final List<EtcdApiRouter> etcds = new ArrayList<>();
    private final List<SshHosts> hosts = new ArrayList<>();
    private final List<ConnectedCluster> connectedClusters;
    private final SshConnectionFactory sshConnections;

    public ClusterConnections(Configuration configuration, Clock clock) {
        var wiring = ClusterWiring.of(configuration, clock);
        sshConnections = wiring.shared();
        connectedClusters = configuration.clusters().stream()
                .map(cluster -> {
                    var etcd = wiring.createEtcdClient(cluster);
                    var ssh = cluster.ssh().map(login -> wiring.createSshHosts(cluster, login));
                    etcds.add(etcd);
                    ssh.ifPresent(hosts::add);
                    return new ConnectedCluster(
                            cluster.inventory(),
                            new RedactingEtcd(new StallAwareEtcdPort(etcd, clock), wiring.redaction()),
                            ssh.isPresent() ? new StallAwareHostPort(ssh.get(), clock) : new HostsWithoutSsh(clock));
                })
                .toList();
    }

    public List<ConnectedCluster> connectedClusters() {
        return connectedClusters;
    }

    /// Covers the hosts and jump hosts that were contacted so far.
    public List<HostKeyWarning> listHostKeyWarnings() {
        return sshConnections.listHostKeyWarnings();
    }

    /// Returns all clusters if no name is given. Letter case matters only if two names differ in nothing else.
    public List<ConnectedCluster> selectByName(Optional<String> wanted, Path config) {
        if (wanted.isEmpty()) {
            return connectedClusters;
        }
        var names = connectedClusters.stream()
                .map(connected -> connected.inventory().name().value())
                .toList();
        var name = wanted.filter(names::contains)
                .or(() -> names.stream().filter(wanted.get()::equalsIgnoreCase).findFirst())
                .orElseThrow(() -> new ConfigException(TextEscaper.escapeLine(
                        config + ": clusters: has no " + wanted.get() + "; write one of " + String.join(", ", names))));
        return List.of(connectedClusters.get(names.indexOf(name)));
    }

    @Override
    public void close() {
        hosts.forEach(SshHosts::close);
        etcds.forEach(EtcdApiRouter::close);
    }
}
