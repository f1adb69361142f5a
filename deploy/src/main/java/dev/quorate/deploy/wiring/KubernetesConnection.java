package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.StallAwareHostPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.KubernetesSettings;
import dev.quorate.deploy.config.KubernetesSettings.Route;
import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.host.ContainerVolumeScripts;
import dev.quorate.kubernetes.PodHosts;
import dev.quorate.kubernetes.RepairAccess;
import dev.quorate.kubernetes.SecretReader;
import dev.quorate.kubernetes.ShortNameDialer;
import dev.quorate.kubernetes.StatefulSetLayout;
import dev.quorate.kubernetes.api.KubernetesClient;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.PortForwardTunnel;
import java.io.Console;
import java.time.Duration;
import java.util.Optional;

/// What one StatefulSet's cluster gets from Kubernetes: its endpoints, its pods as hosts, its credentials, and the way
/// to etcd's port. Creating it opens no connection.
public final class KubernetesConnection implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    /// On a terminal, an exec plugin may wait for a login in the browser.
    private static final Duration ATTENDED_LOGIN_DEADLINE = Duration.ofMinutes(2);

    private final KubernetesSettings settings;
    private final KubernetesClient client;
    private final PodHosts pods;
    private final SecretCredentials secrets;
    private final Clock clock;

    /// Closing it closes `client`.
    public KubernetesConnection(KubernetesSettings settings, KubernetesClient client, Clock clock, Redactor redaction) {
        this.settings = settings;
        this.client = client;
        this.clock = clock;
        var context = settings.kubeconfig().context();
        var repairs = settings.helperImage()
                .map(image -> new RepairAccess(client, new ContainerVolumeScripts(redaction, ""), image));
        pods = new PodHosts(client, repairs, settings.set(), settings.container(), context, clock, redaction);
        var reader = new SecretReader(client, settings.set().namespace(), clock);
        secrets = new SecretCredentials(settings, reader, redaction, clock);
    }

    /// Empty if the cluster is no StatefulSet.
    static Optional<KubernetesConnection> of(ClusterSettings cluster, Clock clock, Redactor redaction) {
        return cluster.kubernetes().map(settings -> {
            try {
                var client = KubernetesClient.of(settings.kubeconfig(), System.getenv(), clock, redaction);
                return new KubernetesConnection(settings, client, clock, redaction);
            } catch (KubernetesException e) {
                throw refusal(cluster, e.why() + ". " + e.instead());
            }
        });
    }

    public void logIn() throws KubernetesException {
        var terminal = Optional.ofNullable(System.console()).filter(Console::isTerminal);
        client.logIn(terminal.isPresent() ? ATTENDED_LOGIN_DEADLINE : DEADLINE);
    }

    public StatefulSetLayout readLayout() throws KubernetesException {
        logIn();
        return StatefulSetLayout.read(client, settings.set(), settings.container(), DEADLINE);
    }

    public void readSecrets() throws KubernetesException {
        secrets.read();
    }

    /// Asks Kubernetes only if the cluster has no endpoints written.
    ClusterSettings addEndpoints(ClusterSettings cluster) {
        if (!cluster.inventory().endpoints().isEmpty()) {
            return cluster;
        }
        try {
            var layout = readLayout();
            if (isTls(layout) && cluster.tls().isEmpty() && settings.tls().isEmpty()) {
                throw refusal(cluster, SecretAdvice.forConfiguration(layout).askForTls());
            }
            return cluster.withEndpoints(layout.endpoints());
        } catch (KubernetesException e) {
            throw refusal(
                    cluster,
                    "I cannot read its endpoints from the StatefulSet " + settings.set() + ": " + e.why() + ". "
                            + e.instead() + " If you write `endpoints` into the configuration, the bot starts anyway.");
        }
    }

    public static boolean isTls(StatefulSetLayout layout) {
        return layout.endpoints().stream().map(Url::scheme).anyMatch("https"::equals);
    }

    private static ConfigException refusal(ClusterSettings cluster, String text) {
        return new ConfigException(
                TextEscaper.escapeLine("cluster " + cluster.inventory().name() + ": " + text));
    }

    public boolean usesPortForward() {
        return settings.route().map(Route.PORT_FORWARD::equals).orElseGet(() -> !client.isInCluster());
    }

    /// Adds the named Secrets and the way to etcd's port to what is on this machine.
    public EtcdAccess extend(EtcdAccess local) {
        SshTunnelPort tunnel = usesPortForward()
                ? new PortForwardTunnel(
                        client, settings.set().namespace(), PodHosts::podOf, pods::findPortForwardObstacle)
                : new ShortNameDialer(settings.set(), System.getenv().containsKey("KUBERNETES_SERVICE_HOST"));
        return new EtcdAccess(
                secrets.tls().or(local::tls),
                secrets.login().or(local::login),
                local.snapshotDirectory(),
                local.loops(),
                Optional.of(tunnel),
                secrets);
    }

    public HostPort hosts() {
        return new StallAwareHostPort(pods, clock);
    }

    @Override
    public void close() {
        client.close();
    }
}
