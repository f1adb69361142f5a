package dev.quorate.deploy.config;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Inventory;
import dev.quorate.deploy.config.ClusterSettings.ClientCertificate;
import dev.quorate.deploy.config.ClusterSettings.EtcdLogin;
import dev.quorate.deploy.config.ClusterSettings.Ssh;
import dev.quorate.deploy.config.ClusterSettings.Tls;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.kubernetes.ShortNameDialer;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads `clusters`. An endpoint may belong to only one cluster. Only an observation can tell that two names
/// mean one etcd; `quorate check` makes it.
final class ClustersSection {
    private static final List<String> KEYS = List.of(
            "endpoints",
            "tls",
            "auth",
            "ssh",
            "hosts",
            "kubernetes",
            "rooms",
            "cluster-id",
            "managed-by",
            "renew-command",
            "policy",
            "watch",
            "snapshots");
    static final List<String> AUTH_KEYS = List.of("username", "password-file");
    private static final String ENDPOINTS_EXAMPLE = "[\"http://10.0.1.1:2379\"]";
    private static final String SSH_EXAMPLE = "{user: core, key: id_ed25519, known-hosts: known_hosts}";

    /// The limits for the service's default heap. Each further step of heap adds as many.
    private static final int MAX_CLUSTERS = 200;

    private static final int MAX_HOSTS = 600;
    private static final int DEFAULT_HEAP_MB = 192;
    private static final int HEAP_STEP_MB = 8;

    private static final int MAX_COMMAND_LENGTH = 500;

    private final Supplier<ChatSettings> chats;
    private final Map<Destination, String> clusterByEndpoint = new HashMap<>();

    /// Each Kubernetes has DNS names of its own, so behind a port-forward the same URL can mean another etcd. So can
    /// a short name in another namespace.
    private record Destination(Url url, Optional<String> namespace, KubeconfigChoice via) {
        static Destination of(Url url, Optional<KubernetesSettings> kubernetes) {
            return new Destination(
                    url,
                    ShortNameDialer.lacksNamespace(url)
                            ? kubernetes.map(settings -> settings.set().namespace())
                            : Optional.empty(),
                    kubernetes
                            .filter(settings -> !settings.route().equals(Optional.of(KubernetesSettings.Route.DIRECT)))
                            .map(KubernetesSettings::kubeconfig)
                            .orElseGet(() -> new KubeconfigChoice(Optional.empty(), Optional.empty())));
        }
    }

    private ClustersSection(Supplier<ChatSettings> chats) {
        this.chats = chats;
    }

    static List<ClusterSettings> read(YamlField field, Supplier<ChatSettings> chats) {
        var section = field.asSection("one key for each cluster");
        if (section.values().isEmpty()) {
            throw field.error(
                    "no cluster is configured; write a key for each, such as prod-eu, with endpoints, ssh and rooms");
        }
        var reading = new ClustersSection(chats);
        var clusters = new ArrayList<ClusterSettings>();
        ConfigErrors.readEach(
                section.values().entrySet(), one -> clusters.add(reading.readCluster(one.getKey(), one.getValue())));
        return clusters;
    }

    static void checkHeap(YamlField field, List<ClusterSettings> clusters) {
        var hosts = clusters.stream()
                .mapToInt(cluster -> cluster.inventory().hosts().size())
                .sum();
        var steps = Math.max(Math.ceilDiv(clusters.size(), MAX_CLUSTERS), Math.ceilDiv(hosts, MAX_HOSTS)) - 1;
        var needed = DEFAULT_HEAP_MB + HEAP_STEP_MB * steps;
        // Java reports a little less than it was given.
        var given = (Runtime.getRuntime().maxMemory() >> 20) * 1.04;
        if (steps > 0 && needed > given) {
            throw field.error("one bot supports " + MAX_CLUSTERS + " clusters and " + MAX_HOSTS
                    + " hosts unless it gets more heap; set QUORATE_JAVA_OPTIONS=-Xmx" + needed + "m");
        }
    }

    static boolean isValidName(String name) {
        return Address.isValid(name) && !name.contains(":");
    }

    private ClusterSettings readCluster(String name, YamlField field) {
        if (!isValidName(name)) {
            throw field.error("not a valid cluster name; use only letters, digits, dots, dashes and underscores");
        }
        var section = field.asSection(KEYS);
        var configErrors = new ConfigErrors();
        var kubernetes =
                configErrors.tryRead(() -> section.find("kubernetes").map(at -> KubernetesSection.read(at, section)));
        var endpoints = configErrors.tryRead(() -> readEndpoints(name, section, kubernetes.get()));
        var tls = configErrors.tryRead(() -> readTls(section, endpoints.get(), kubernetes.get()));
        var auth = configErrors.tryRead(() -> section.find("auth")
                .filter(_ -> kubernetes.get().flatMap(KubernetesSettings::login).isEmpty())
                .map(ClustersSection::readLogin));
        var ssh = configErrors.tryRead(() -> section.find("ssh")
                .or(() -> section.find("hosts")
                        .filter(_ -> kubernetes.get().isEmpty())
                        .map(_ -> section.require("ssh", SSH_EXAMPLE)))
                .filter(_ -> kubernetes.get().isEmpty())
                .map(SshSection::read));
        var hosts = configErrors.tryRead(() ->
                ssh.get().map(login -> readHosts(section.find("hosts"), login)).orElse(Map.of()));
        var rooms =
                configErrors.tryRead(() -> new RoomsReader(chats).read(section.require("rooms", "[\"console:ops\"]")));
        var id = configErrors.tryRead(() -> section.find("cluster-id").map(ClustersSection::readClusterId));
        var manager = configErrors.tryRead(() -> section.find("managed-by")
                .map(ClustersSection::readManager)
                .orElseGet(
                        () -> tls.get().filter(_ -> ssh.get().isEmpty()).flatMap(ClustersSection::guessManagerFromCa)));
        var snapshots = configErrors.tryRead(() -> section.find("snapshots").map(SnapshotsSection::read));
        var renewal = configErrors.tryRead(() -> section.find("renew-command").map(ClustersSection::readRenewCommand));
        configErrors.throwIfAny();
        var inventory = new Inventory(
                new ClusterName(name),
                endpoints.get(),
                hosts.get().keySet().stream().sorted().toList(),
                rooms.get(),
                id.get(),
                manager.get(),
                renewal.get(),
                kubernetes.get().isPresent());
        return new ClusterSettings(
                inventory, tls.get(), auth.get(), ssh.get(), hosts.get(), snapshots.get(), kubernetes.get());
    }

    private List<Url> readEndpoints(String cluster, YamlSection section, Optional<KubernetesSettings> kubernetes) {
        if (kubernetes.isPresent() && section.find("endpoints").isEmpty()) {
            return List.of();
        }
        var field = section.require("endpoints", ENDPOINTS_EXAMPLE);
        var endpoints = new ArrayList<Url>();
        ConfigErrors.readEach(field.asList(ENDPOINTS_EXAMPLE), item -> {
            var url = Url.parse(item.asText(ENDPOINTS_EXAMPLE))
                    .orElseThrow(() -> item.error("not an endpoint; write http://HOST:PORT or https://HOST:PORT"));
            if (!endpoints.isEmpty()
                    && !url.scheme().equals(endpoints.getFirst().scheme())) {
                throw item.error("http and https are mixed; write one of them for all endpoints");
            }
            kubernetes.ifPresent(settings -> KubernetesSection.requirePod(item, url, settings.set()));
            var other = clusterByEndpoint.putIfAbsent(Destination.of(url, kubernetes), cluster);
            if (other != null) {
                throw item.error("this endpoint is in " + other + " already; write it once");
            }
            endpoints.add(url);
        });
        return endpoints;
    }

    /// The card shows all of it, so that the approver knows what runs as root.
    private static String readRenewCommand(YamlField field) {
        var command = field.asText("/usr/local/sbin/renew-etcd-certificates").strip();
        if (command.isEmpty() || command.length() > MAX_COMMAND_LENGTH || !command.matches("[^\\p{C}`]*")) {
            throw field.error("write one line of at most " + MAX_COMMAND_LENGTH
                    + " characters without backticks; put anything longer into a script on the hosts");
        }
        return command;
    }

    private static Optional<Distribution> readManager(YamlField field) {
        var word = field.asText("talos");
        var distribution = Distribution.named(word);
        if (distribution.isEmpty() && !word.equalsIgnoreCase("nobody")) {
            throw field.error("not a distribution; write k3s, rke2, k0s, talos, openshift or nobody");
        }
        return distribution;
    }

    /// Without an SSH login, only the CA reveals the distribution. An unreadable CA file is reported when it is used.
    private static Optional<Distribution> guessManagerFromCa(Tls tls) {
        try {
            return CertificateChain.parse(Files.readString(tls.ca(), StandardCharsets.ISO_8859_1))
                    .flatMap(ca -> Distribution.signing(ca.subject()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static ClusterId readClusterId(YamlField field) {
        return ClusterId.parse(field.asText("f317d51bc56a836a"))
                .orElseThrow(() -> field.error("not a cluster id; write the hex digits that `members` shows"));
    }

    /// Without endpoints, it is not known yet whether certificates are needed.
    private static Optional<Tls> readTls(
            YamlSection section, List<Url> endpoints, Optional<KubernetesSettings> kubernetes) {
        var field = section.find("tls");
        if (endpoints.stream().anyMatch(url -> url.scheme().equals("http"))) {
            field.filter(tls -> !tls.inherited()).ifPresent(tls -> {
                throw tls.error("the endpoints are http; write https:// there or remove tls");
            });
            for (var key : List.of("tls-secret", "ca-secret")) {
                section.find("kubernetes")
                        .flatMap(at -> at.find(key))
                        .filter(secret -> !secret.inherited())
                        .ifPresent(secret -> {
                            throw secret.error("the endpoints are http; write https:// there or remove " + key);
                        });
            }
            return Optional.empty();
        }
        if (kubernetes.flatMap(KubernetesSettings::tls).isPresent() || (endpoints.isEmpty() && field.isEmpty())) {
            return Optional.empty();
        }
        if (kubernetes.isPresent() && field.isEmpty()) {
            throw section.missingKeyError(
                    "the endpoints are https; write tls-secret: SECRET under kubernetes, or name files with tls");
        }
        var example = "{ca: ca.pem, cert: bot.pem, key: bot.key}";
        var tls = section.require("tls", example).asSection(List.of("ca", "cert", "key"));
        var ca = SecretFile.readableFile(tls.require("ca", "ca.pem"), "ca.pem");
        return Optional.of(new Tls(ca, readClientCertificate(tls)));
    }

    private static Optional<ClientCertificate> readClientCertificate(YamlSection tls) {
        if (tls.find("cert").isEmpty() && tls.find("key").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ClientCertificate(
                SecretFile.readableFile(tls.require("cert", "bot.pem"), "bot.pem"),
                SecretFile.of(tls.require("key", "bot.key"), "bot.key")));
    }

    private static EtcdLogin readLogin(YamlField field) {
        var section = field.asSection(AUTH_KEYS);
        return new EtcdLogin(
                section.require("username", "root").asText("root"),
                SecretFile.of(section.require("password-file", "etcd-password"), "etcd-password"));
    }

    private static Map<Address, Ssh> readHosts(Optional<YamlField> field, Ssh standard) {
        var hosts = new HashMap<Address, Ssh>();
        field.map(at -> at.asSection("one key for each host, such as \"10.0.1.4\": {}"))
                .ifPresent(section -> ConfigErrors.readEach(section.values().entrySet(), one -> {
                    if (!Address.isValid(one.getKey())) {
                        throw one.getValue().error("not a host address; write an IP address or a DNS name");
                    }
                    hosts.put(new Address(one.getKey()), SshSection.applyOverrides(standard, one.getValue()));
                }));
        return hosts;
    }
}
