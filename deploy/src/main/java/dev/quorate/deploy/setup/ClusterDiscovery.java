package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.observe.access.StallAwareEtcdPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the whole cluster from one endpoint. Flags override etcdctl's variables, which override the local etcd's
/// settings.
public final class ClusterDiscovery {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    public static final Duration TUNNEL_DEADLINE = Duration.ofSeconds(12);
    static final int MAX_ENDPOINTS = 20;
    private static final Map<String, String> V2_VARIABLE_NAMES = Map.of(
            "ETCDCTL_ENDPOINT",
            "ETCDCTL_ENDPOINTS",
            "ETCDCTL_CA_FILE",
            "ETCDCTL_CACERT",
            "ETCDCTL_CERT_FILE",
            "ETCDCTL_CERT",
            "ETCDCTL_KEY_FILE",
            "ETCDCTL_KEY",
            "ETCDCTL_USERNAME",
            "ETCDCTL_USER");

    private final ConnectionOptions connectionOptions;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> environment;
    private final SetupDialog dialog;
    private final Clock clock;

    public record FoundCluster(List<Url> endpoints, ClusterId id, Version version, EtcdAccess access) {}

    public ClusterDiscovery(
            ConnectionOptions connectionOptions, Map<String, String> environment, SetupDialog dialog, Clock clock) {
        this.connectionOptions = connectionOptions;
        this.environment = environment;
        this.dialog = dialog;
        this.clock = clock;
        if (connectionOptions.endpoints().isEmpty()
                && connectionOptions.inventory().isEmpty()
                && connectionOptions.statefulSet().isEmpty()
                && !environment.containsKey("ETCDCTL_ENDPOINTS")
                && !environment.containsKey("ETCDCTL_ENDPOINT")) {
            variables.putAll(LocalEtcdReader.readVariables());
        }
        environment.forEach((name, value) -> {
            if (V2_VARIABLE_NAMES.containsKey(name)) {
                variables.put(V2_VARIABLE_NAMES.get(name), value);
            }
        });
        variables.putAll(environment);
    }

    /// For a command that only reads. It passes `jump`, or else the jump hosts of the person's own `ssh`.
    public FoundCluster find(Optional<String> jump) throws SetupException, InterruptedException {
        var inventory = InventoryImporter.read(connectionOptions, dialog);
        var urls = candidateUrls(inventory);
        var ssh = new OpenSsh(environment);
        // Its remarks are about the bot's own login, and would spoil the output of --json.
        var routes = new SshRouteFinder(
                ssh, new InventoryImporter(inventory, dialog.muted()), Optional.empty(), dialog.muted());
        var chooser = new TunnelChooser(ssh, routes);
        if (jump.isPresent()) {
            routes.useJumpHosts(jump.get());
        }
        var tunnels = jump.isPresent() ? chooser.throughAnyExit() : chooseOrGoDirect(chooser, urls);
        return find(
                urls,
                tunnels,
                "If the cluster is behind a bastion, add `--jump USER@BASTION`, or run this command there.");
    }

    /// A login that cannot be read must not stop a command that may need none.
    private static List<Optional<SshTunnelPort>> chooseOrGoDirect(TunnelChooser chooser, List<Url> urls)
            throws InterruptedException {
        try {
            return chooser.choose(urls);
        } catch (SetupException _) {
            return TunnelChooser.DIRECT;
        }
    }

    /// Returns the URLs to try, for callers that choose a tunnel.
    List<Url> candidateUrls(AnsibleInventory inventory) throws SetupException {
        return candidateUrls(findTlsFiles().isPresent(), inventory);
    }

    /// `bastionAdvice` says how this command passes a bastion.
    FoundCluster find(List<Url> urls, List<Optional<SshTunnelPort>> tunnels, String bastionAdvice)
            throws SetupException {
        var tls = findTlsFiles();
        var login = findLogin();
        var failures = new ArrayList<EndpointView.Silent>();
        for (var tunnel : tunnels) {
            var late = new HashSet<String>();
            for (var url : urls) {
                if (late.contains(url.host() + ":" + url.port())) {
                    continue;
                }
                var access = newAccess(tls.filter(_ -> url.scheme().equals("https")), login, tunnel);
                var view = queryEndpoint(url, access);
                if (login.isEmpty() && isDenied(view)) {
                    login = Optional.of(askForPassword("root"));
                    access = newAccess(access.tls(), login, tunnel);
                    view = queryEndpoint(url, access);
                }
                switch (view) {
                    case EndpointView.Answered one -> {
                        var status = one.status();
                        var endpoints = chooseEndpoints(one, urls, access);
                        return new FoundCluster(endpoints, status.clusterId(), status.version(), access);
                    }
                    case EndpointView.Silent silent -> {
                        failures.add(silent);
                        // Through SSH, the other scheme would only wait as long again.
                        if (tunnel.isPresent() && silent.kind() == EndpointView.Silence.TIMEOUT) {
                            late.add(url.host() + ":" + url.port());
                        }
                    }
                }
            }
            if (failures.stream().anyMatch(one -> isDenied(one) || one.kind() == EndpointView.Silence.TLS)) {
                break;
            }
        }
        var wayAdvice = tunnels.equals(TunnelChooser.DIRECT) ? bastionAdvice : "I tried to reach it through SSH.";
        throw new SetupException(explainFailure(failures, tls.isPresent(), wayAdvice), false);
    }

    /// Leaves out what a named Secret has, so that etcdctl's variables do not compete with it.
    EtcdAccess findLocalCredentials(StatefulSetOptions named) throws SetupException {
        return newAccess(
                named.tls().isPresent() ? Optional.empty() : findTlsFiles(),
                named.login().isPresent() ? Optional.empty() : findLogin(),
                Optional.empty());
    }

    static boolean isDenied(EndpointView view) {
        return view.isSilent(EndpointView.Silence.DENIED);
    }

    private static boolean wasBotTooSlow(EndpointView view) {
        return view.isSilent(EndpointView.Silence.BOT_LATE);
    }

    /// The folder is a dummy, because discovery saves no snapshot.
    private static EtcdAccess newAccess(
            Optional<EtcdAccess.Tls> tls, Optional<EtcdAccess.Login> login, Optional<SshTunnelPort> tunnel) {
        return new EtcdAccess(tls, login, Path.of("/nonexistent"), new SharedEventLoops(), tunnel, Optional::empty);
    }

    private EndpointView queryEndpoint(Url url, EtcdAccess access) {
        try (var _ = dialog.showProgress("asking " + url);
                var etcd = new EtcdApiRouter(access, clock)) {
            return new StallAwareEtcdPort(etcd, clock)
                    .observe(url, access.tunnel().isPresent() ? TUNNEL_DEADLINE : DEADLINE);
        }
    }

    private static String explainFailure(List<EndpointView.Silent> failures, boolean secure, String wayAdvice) {
        var lastOfTls = failures.reversed().stream().filter(one -> one.kind() == EndpointView.Silence.TLS);
        var telling = failures.stream()
                .filter(ClusterDiscovery::isDenied)
                .findFirst()
                .or(() -> failures.stream()
                        .filter(ClusterDiscovery::wasBotTooSlow)
                        .findFirst())
                .or(lastOfTls::findFirst)
                .orElse(failures.getFirst());
        var endpoint = SshRoute.hostAndPort(
                telling.endpoint().address(), telling.endpoint().port());
        var why = " (" + telling.why() + "). ";
        return switch (telling.kind()) {
            case TLS ->
                (secure ? "The TLS handshake with " + endpoint + " failed" + why : endpoint + " requires TLS. ")
                        + "Name the certificates with --cacert, --cert and --key, or with --certs"
                        + " /etc/kubernetes/pki/etcd.";
            case DENIED ->
                endpoint + " denied access" + why
                        + "Name an etcd user that has the role root with --user and --password-file.";
            case TUNNEL ->
                "I cannot reach " + endpoint + " through SSH" + why
                        + "Your own ssh must be able to log in without a prompt. Log in once by hand to confirm the"
                        + " host key, and load your key with ssh-add. With sudo, add --preserve-env=SSH_AUTH_SOCK.";
            case BOT_LATE ->
                "I could not check " + endpoint + why
                        + "etcd may be healthy. Give this command more CPU, or run it on another machine.";
            case REFUSED, TIMEOUT, OTHER ->
                endpoint + " does not answer from here" + why + "If etcd is down on that host, name another member. "
                        + wayAdvice;
        };
    }

    /// Each member at an address that it advertises. What was typed counts where there is no list, or where those
    /// addresses do not work from here, as behind a tunnel or the ports of containers.
    private List<Url> chooseEndpoints(EndpointView.Answered first, List<Url> tried, EtcdAccess access)
            throws SetupException {
        var sampleUrl = first.endpoint();
        var typed = tried.stream()
                .filter(url -> url.scheme().equals(sampleUrl.scheme()))
                .toList();
        var members = first.listedMembers();
        var arePublishedPorts = typed.size() == members.size()
                && typed.stream().allMatch(url -> url.host().equals(sampleUrl.host()));
        if (members.size() < 2 || arePublishedPorts) {
            return typed;
        }
        var unreached = members.stream()
                .filter(member -> member.id().equals(first.status().memberId()))
                .map(member -> chooseUrl(member, sampleUrl, typed))
                .filter(url -> !url.equals(sampleUrl) && !mayBeSameMember(first, url, access))
                .findFirst();
        if (unreached.isEmpty()) {
            return members.stream()
                    .limit(MAX_ENDPOINTS)
                    .map(member -> chooseUrl(member, sampleUrl, typed))
                    .distinct()
                    .sorted()
                    .toList();
        }
        if (typed.size() < members.size()) {
            throw new SetupException(
                    sampleUrl + " answers, but the address that it advertises, " + unreached.get()
                            + ", does not. Name all "
                            + members.size()
                            + " members by addresses that work from this machine, with --endpoints A,B,C.",
                    false);
        }
        return typed;
    }

    private boolean mayBeSameMember(EndpointView.Answered first, Url url, EtcdAccess access) {
        var view = queryEndpoint(url, access);
        return view instanceof EndpointView.Answered there
                ? there.status().memberId().equals(first.status().memberId())
                : wasBotTooSlow(view);
    }

    /// One that was typed if possible. `localhost` is etcd's default, and says nothing about a member on another host.
    private static Url chooseUrl(Member member, Url sampleUrl, List<Url> typed) {
        var peer = member.peerUrls().getFirst();
        var usable = member.clientUrls().stream()
                .filter(url -> url.scheme().equals(sampleUrl.scheme()))
                .toList();
        return usable.stream()
                .filter(url -> !url.host().matches("0\\.0\\.0\\.0|::") && (!isLoopback(url) || isLoopback(peer)))
                .min(Comparator.comparing(url -> !typed.contains(url)))
                .orElseGet(() -> new Url(
                        sampleUrl.scheme(),
                        peer.host(),
                        usable.isEmpty() ? sampleUrl.port() : usable.getFirst().port()));
    }

    static boolean isLoopback(Url url) {
        return url.host().matches("localhost|127\\..*|::1");
    }

    /// With certificates, plain HTTP is tried only if the user typed that scheme.
    private List<Url> candidateUrls(boolean secure, AnsibleInventory inventory) throws SetupException {
        var typed = connectionOptions.endpoints().or(() -> readVariable("ENDPOINTS"));
        var words = connectionOptions.endpoints().isEmpty()
                        && connectionOptions.inventory().isPresent()
                ? new InventoryImporter(inventory, dialog).listEndpoints()
                : List.of(typed.orElse("127.0.0.1").strip().split("[,\\s]+", 0));
        if (words.isEmpty() || words.size() > MAX_ENDPOINTS) {
            throw new SetupException("Name 1 to " + MAX_ENDPOINTS + " endpoints. One is enough.");
        }
        var urls = new LinkedHashSet<Url>();
        for (var word : words) {
            var place = word.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
            for (var scheme : secure ? List.of("https://") : List.of("http://", "https://")) {
                var url = Url.parse(
                        (place.contains("://") ? "" : scheme) + place + (place.matches(".*:\\d+") ? "" : ":2379"));
                urls.add(url.orElseThrow(
                        () -> new SetupException(word + " is not an endpoint. Write it like 10.0.1.1:2379.")));
            }
        }
        return List.copyOf(urls);
    }

    private Optional<EtcdAccess.Tls> findTlsFiles() throws SetupException {
        var ca = findFile(connectionOptions.ca(), "CACERT", "ca.crt");
        var cert = findFile(connectionOptions.cert(), "CERT", "healthcheck-client.crt", "../apiserver-etcd-client.crt");
        var key = findFile(connectionOptions.key(), "KEY", "healthcheck-client.key", "../apiserver-etcd-client.key");
        if (cert.isPresent() != key.isPresent() || (connectionOptions.cert().isPresent() && ca.isEmpty())) {
            throw new SetupException("A client certificate needs all of --cacert, --cert and --key.");
        }
        return ca.map(authority -> new EtcdAccess.Tls(
                authority, cert.map(own -> new EtcdAccess.ClientCertificate(own, key.orElseThrow()))));
    }

    /// A control plane whose etcd runs elsewhere has only the API server's certificate, the last of `kubeadmNames`.
    private Optional<Path> findFile(Optional<Path> typed, String variable, String... kubeadmNames)
            throws SetupException {
        var file = typed.or(
                        () -> connectionOptions.certificates().map(folder -> chooseKubeadmFile(folder, kubeadmNames)))
                .or(() -> readVariable(variable).map(Path::of));
        if (file.isPresent() && !(Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
            throw new SetupException(
                    file.get() + " does not exist, or you may not read it. Check the path, or use sudo.");
        }
        return file.map(Path::toAbsolutePath);
    }

    private static Path chooseKubeadmFile(Path certificates, String... names) {
        var folder = Files.isDirectory(certificates.resolve("etcd")) ? certificates.resolve("etcd") : certificates;
        var existing = Stream.of(names).map(folder::resolve).filter(Files::exists);
        return existing.findFirst().orElse(folder.resolve(names[0]));
    }

    private Optional<EtcdAccess.Login> findLogin() throws SetupException {
        var named = connectionOptions.user().or(() -> readVariable("USER"));
        var user = named.orElse("").split(":", 2);
        if (user[0].isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(user.length == 2 ? new EtcdAccess.Login(user[0], () -> user[1]) : askForPassword(user[0]));
    }

    private EtcdAccess.Login askForPassword(String user) throws SetupException {
        try {
            var password = connectionOptions.passwordFile().isPresent()
                    ? new SecretFile(connectionOptions.passwordFile().get()).read()
                    : readVariable("PASSWORD")
                            .or(() -> dialog.askSecret("Password of etcd's user " + user + ":"))
                            .orElseThrow(() ->
                                    new SetupException("etcd requires a password. Give --user and --password-file."));
            return new EtcdAccess.Login(user, () -> password);
        } catch (IOException _) {
            throw new SetupException("The --password-file cannot be read. Check its path and permissions.");
        }
    }

    private Optional<String> readVariable(String name) {
        return Optional.ofNullable(variables.get("ETCDCTL_" + name)).filter(value -> !value.isBlank());
    }
}
