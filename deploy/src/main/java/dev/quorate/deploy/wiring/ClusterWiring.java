package dev.quorate.deploy.wiring;

import dev.quorate.core.observe.access.StallAwareEtcdPort;
import dev.quorate.core.observe.access.StallAwareHostPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.ClusterSettings.EtcdLogin;
import dev.quorate.deploy.config.ClusterSettings.Ssh;
import dev.quorate.deploy.config.ClusterSettings.Tls;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.etcd.EtcdApiRouter;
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
        var redaction = new Redactor();
        redaction.addSecrets(BotSecrets.readAll(configuration));
        LogRedactor.install(redaction);
        return new ClusterWiring(
                configuration.store().folder(),
                clock,
                redaction,
                new SharedEventLoops(),
                new SshConnectionFactory(clock));
    }

    @Override
    public void closeIdle() {
        shared.closeIdle();
    }

    @Override
    public ClusterConnector.OpenPorts connect(ClusterSettings cluster) {
        var etcd = createEtcdClient(cluster);
        var redacted = new RedactingEtcd(new StallAwareEtcdPort(etcd, clock), redaction);
        return cluster.ssh()
                .map(ssh -> createSshHosts(cluster, ssh))
                .map(hosts -> new ClusterConnector.OpenPorts(
                        redacted, new StallAwareHostPort(hosts, clock), List.of(etcd, hosts)))
                .orElseGet(() -> new ClusterConnector.OpenPorts(redacted, new HostsWithoutSsh(clock), List.of(etcd)));
    }

    EtcdApiRouter createEtcdClient(ClusterSettings cluster) {
        var access = new EtcdAccess(
                cluster.tls().map(ClusterWiring::toTls),
                cluster.auth().map(this::toLogin),
                SnapshotWiring.snapshotFolder(folder, cluster),
                loops,
                createTunnel(cluster));
        return new EtcdApiRouter(access, clock);
    }

    SshHosts createSshHosts(ClusterSettings cluster, Ssh ssh) {
        return new SshHosts(SshSettingsFactory.of(cluster, ssh), clock, redaction, shared);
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
            LOG.warn("the secret {} cannot be read any more", file.path());
            return "";
        }
    }
}
