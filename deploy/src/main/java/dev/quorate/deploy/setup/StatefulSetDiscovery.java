package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.KubernetesSettings;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.deploy.wiring.ClusterConnector.OpenPorts;
import dev.quorate.deploy.wiring.ClusterWiring;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.KubernetesConnection;
import dev.quorate.deploy.wiring.SecretAdvice;
import dev.quorate.etcd.connection.BotCertificateFiles;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.kubernetes.PodHosts;
import dev.quorate.kubernetes.StatefulSetLayout;
import dev.quorate.kubernetes.api.KubernetesClient;
import dev.quorate.kubernetes.api.KubernetesException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Connects to the StatefulSet that the command line names. It succeeds even if no member answers.
public record StatefulSetDiscovery(
        ConnectionOptions options, Map<String, String> environment, SetupDialog dialog, Clock clock) {

    /// - `local`: only those credentials that are on this machine
    public record Found(
            KubernetesSettings settings,
            StatefulSetLayout layout,
            boolean usesPortForward,
            EtcdAccess local,
            ConnectedCluster cluster) {
        ClusterDiscovery.FoundCluster toAnsweringCluster(Clock clock) throws SetupException, InterruptedException {
            var why = "";
            for (var view : cluster.testPods(clock).endpoints()) {
                switch (view) {
                    case EndpointView.Answered(_, _, var status, _) -> {
                        return new ClusterDiscovery.FoundCluster(
                                layout.endpoints(), status.clusterId(), status.version(), local);
                    }
                    case EndpointView.Silent silent -> why = PodHosts.podOf(silent.endpoint()) + ": " + silent.why();
                }
            }
            throw new SetupException(
                    "No member of " + layout.name() + " answers (" + why
                            + "), so I wrote nothing. To find the cause, run `quorate diagnose` with the same"
                            + " StatefulSet and Secrets.",
                    false);
        }
    }

    public interface Work<T> {
        T run(Found found) throws SetupException, InterruptedException;
    }

    /// The connections are closed afterwards.
    public <T> T withCluster(Work<T> work) throws SetupException, InterruptedException {
        var named = options.statefulSet().orElseThrow();
        var redaction = ClusterWiring.installRedaction(List.of());
        var local = new ClusterDiscovery(options, environment, dialog, clock).findLocalCredentials(named);
        local.login()
                .ifPresent(
                        login -> redaction.addSecrets(List.of(login.password().get())));
        try {
            var client = KubernetesClient.of(named.kubeconfig(), environment, clock, redaction);
            var settings = toSettings(named, client.defaultNamespace());
            try (var kubernetes = new KubernetesConnection(settings, client, clock, redaction)) {
                return connect(kubernetes, settings, local, redaction, work);
            }
        } catch (KubernetesException e) {
            throw new SetupException(
                    "I could not check the StatefulSet " + named.name() + ": " + e.why() + ". " + e.instead(),
                    e.kind() == KubernetesException.Kind.NOT_FOUND);
        }
    }

    private static KubernetesSettings toSettings(StatefulSetOptions named, Optional<String> usualNamespace) {
        var namespace = named.namespace().or(() -> usualNamespace.filter(StatefulSetName::isValid));
        return new KubernetesSettings(
                new StatefulSetName(namespace.orElse("default"), named.name()),
                named.kubeconfig(),
                named.container(),
                Optional.empty(),
                named.tls(),
                named.login(),
                Optional.empty());
    }

    private <T> T connect(
            KubernetesConnection kubernetes,
            KubernetesSettings settings,
            EtcdAccess local,
            Redactor redaction,
            Work<T> work)
            throws KubernetesException, SetupException, InterruptedException {
        var layout = kubernetes.readLayout();
        kubernetes.readSecrets();
        var access = kubernetes.extend(local);
        try (var ports = OpenPorts.of(access, kubernetes.hosts(), List.of(), clock, redaction)) {
            requireUsable(layout, access);
            var name = new ClusterName(settings.set().name());
            var cluster = ports.toCluster(Inventory.ofStatefulSet(name, layout.endpoints()));
            List<EndpointView> views;
            try (var _ = dialog.showProgress("connecting to the pods")) {
                views = cluster.warmUpPods(clock).endpoints();
            }
            if (access.login().isEmpty() && views.stream().anyMatch(ClusterDiscovery::isDenied)) {
                var commonName = BotCertificateFiles.readCommonName(access);
                throw new SetupException(SecretAdvice.forFlags(layout).askForUser(commonName));
            }
            return work.run(new Found(settings, layout, kubernetes.usesPortForward(), local, cluster));
        }
    }

    private static void requireUsable(StatefulSetLayout layout, EtcdAccess access) throws SetupException {
        if (!KubernetesConnection.isTls(layout)) {
            return;
        }
        var advice = SecretAdvice.forFlags(layout);
        var files = " For files on this machine, use --cacert, --cert and --key.";
        var tls = access.tls().orElseThrow(() -> new SetupException(advice.askForTls() + files));
        if (layout.wantsClientCertificate() && tls.client().isEmpty()) {
            throw new SetupException("etcd in " + layout.name() + " requires a client certificate. "
                    + advice.askForClientCertificate() + " For other keys, write `--tls-secret "
                    + TlsSecret.WITH_CLIENT + "`." + files);
        }
    }
}
