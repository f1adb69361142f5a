package dev.quorate.deploy.wiring;

import dev.quorate.core.observe.access.StallAwareHostPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.ClusterSettings.EtcdLogin;
import dev.quorate.deploy.config.ClusterSettings.Tls;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.host.SshHosts;
import dev.quorate.host.ssh.SshConnectionFactory;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the connections to a cluster from its configuration, without opening them. `folder` is the bot's own, where
/// snapshots are saved. All output from etcd and hosts passes through `redaction`.
public record ClusterWiring(
        Path folder, Clock clock, Redactor redaction, SharedEventLoops loops, SshConnectionFactory shared)
        implements ClusterConnector {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterWiring.class);

    /// Wires the bot with a redaction that knows our own secrets, also in our log.
    public static ClusterWiring of(Configuration configuration, Clock clock) {
        return new ClusterWiring(
                configuration.store().folder(),
                clock,
                installRedaction(BotSecrets.readAll(configuration)),
                new SharedEventLoops(),
                new SshConnectionFactory(clock));
    }

    /// Returns a redaction that knows `secrets`, and that our log uses from now on.
    public static Redactor installRedaction(List<String> secrets) {
        var redaction = new Redactor();
        redaction.addSecrets(secrets);
        LogRedactor.install(redaction);
        return redaction;
    }

    /// Reads each kubeconfig, and the endpoints of each StatefulSet that has none written. A bot needs this first.
    public static Configuration addEndpoints(Configuration written, Clock clock) {
        return written.withClusters(written.clusters().stream()
                .map(cluster -> KubernetesConnection.of(cluster, clock, new Redactor())
                        .map(kubernetes -> {
                            try (kubernetes) {
                                return kubernetes.addEndpoints(cluster);
                            }
                        })
                        .orElse(cluster))
                .toList());
    }

    @Override
    public void closeIdle() {
        shared.closeIdle();
    }

    @Override
    public ClusterConnector.OpenPorts connect(ClusterSettings cluster) {
        return connect(cluster, KubernetesConnection.of(cluster, clock, redaction));
    }

    /// `kubernetes` is closed with the ports.
    OpenPorts connect(ClusterSettings cluster, Optional<KubernetesConnection> kubernetes) {
        var access = new EtcdAccess(
                cluster.tls().map(ClusterWiring::toTls),
                cluster.auth().map(this::toLogin),
                SnapshotWiring.snapshotFolder(folder, cluster),
                loops,
                createTunnel(cluster),
                Optional::empty);
        if (kubernetes.isPresent()) {
            var pods = kubernetes.get();
            return OpenPorts.of(pods.extend(access), pods.hosts(), List.of(pods), clock, redaction);
        }
        var ssh = cluster.ssh()
                .map(login -> new SshHosts(SshSettingsFactory.of(cluster, login), clock, redaction, shared));
        var hosts = ssh.<HostPort>map(own -> new StallAwareHostPort(own, clock))
                .orElseGet(() -> new HostsWithoutSsh(clock));
        return OpenPorts.of(access, hosts, ssh.stream().toList(), clock, redaction);
    }

    private Optional<SshTunnelPort> createTunnel(ClusterSettings cluster) {
        return cluster.ssh()
                .flatMap(ssh -> ssh.tunnel()
                        .map(exitPoint -> new SshTunnel(SshSettingsFactory.of(cluster, ssh), exitPoint, shared)));
    }

    private static EtcdAccess.Tls toTls(Tls tls) {
        var client = tls.client()
                .map(own ->
                        new EtcdAccess.ClientCertificate(own.cert(), own.key().path()));
        return new EtcdAccess.Tls(tls.ca(), client);
    }

    private EtcdAccess.Login toLogin(EtcdLogin login) {
        return new EtcdAccess.Login(login.username(), () -> readSecret(login.password()));
    }

    /// Reads the secret at each use and adds it to the redaction, because it may have changed. A missing file yields
    /// an empty password, which etcd denies; the log has the reason.
    private String readSecret(SecretFile file) {
        try {
            var secret = file.read();
            redaction.addSecrets(List.of(secret));
            return secret;
        } catch (IOException e) {
            LOG.warn("the secret {} cannot be read any more: {}", file.path(), IoErrorText.describe(e));
            return "";
        }
    }
}
