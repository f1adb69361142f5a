package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.observe.access.StallAwareEtcdPort;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.etcd.EtcdAccess;
import dev.quorate.etcd.EtcdByGeneration;
import dev.quorate.etcd.EventLoops;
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
public final class Discovery {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final Duration THROUGH_SSH = Duration.ofSeconds(12);
    static final int MOST_ENDPOINTS = 20;
    private static final Map<String, String> OF_ETCDCTL_2 = Map.of(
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

    private final Hints hints;
    private final Map<String, String> variables = new HashMap<>();
    private final Dialog dialog;
    private final Clock clock;

    public record Found(List<Url> endpoints, ClusterId id, Version version, EtcdAccess access) {}

    public Discovery(Hints hints, Map<String, String> environment, Dialog dialog, Clock clock) {
        this.hints = hints;
        this.dialog = dialog;
        this.clock = clock;
        if (hints.endpoints().isEmpty()
                && hints.inventory().isEmpty()
                && !environment.containsKey("ETCDCTL_ENDPOINTS")
                && !environment.containsKey("ETCDCTL_ENDPOINT")) {
            variables.putAll(LocalEtcd.variables());
        }
        environment.forEach((name, value) -> {
            if (OF_ETCDCTL_2.containsKey(name)) {
                variables.put(OF_ETCDCTL_2.get(name), value);
            }
        });
        variables.putAll(environment);
    }

    /// Connects only directly.
    public Found find() throws CannotSetUp {
        var tls = tls();
        return find(urls(tls.isPresent(), FromInventory.read(hints, dialog)), tls, List.of(Optional.empty()));
    }

    /// Returns the URLs to try, for callers that choose a tunnel.
    List<Url> urls(AnsibleInventory inventory) throws CannotSetUp {
        return urls(tls().isPresent(), inventory);
    }

    Found find(List<Url> urls, List<Optional<SshTunnelPort>> ways) throws CannotSetUp {
        return find(urls, tls(), ways);
    }

    private Found find(List<Url> urls, Optional<EtcdAccess.Tls> tls, List<Optional<SshTunnelPort>> ways)
            throws CannotSetUp {
        var login = login();
        var failures = new ArrayList<EndpointView.Silent>();
        for (var way : ways) {
            var late = new HashSet<String>();
            for (var url : urls) {
                if (late.contains(url.host() + ":" + url.port())) {
                    continue;
                }
                var access = access(tls.filter(_ -> url.scheme().equals("https")), login, way);
                var view = look(url, access);
                if (login.isEmpty() && isDenied(view)) {
                    login = Optional.of(asked("root"));
                    access = access(access.tls(), login, way);
                    view = look(url, access);
                }
                switch (view) {
                    case EndpointView.Answered one -> {
                        return new Found(
                                endpoints(one, urls, access),
                                one.status().clusterId(),
                                one.status().version(),
                                access);
                    }
                    case EndpointView.Silent silent -> {
                        failures.add(silent);
                        // Through SSH, the other scheme would only wait as long again.
                        if (way.isPresent() && silent.kind() == EndpointView.Silence.TIMEOUT) {
                            late.add(url.host() + ":" + url.port());
                        }
                    }
                }
            }
            if (failures.stream().anyMatch(one -> isDenied(one) || one.kind() == EndpointView.Silence.TLS)) {
                break;
            }
        }
        throw new CannotSetUp(why(failures, tls.isPresent()), false);
    }

    private static boolean isDenied(EndpointView view) {
        return view instanceof EndpointView.Silent silent && silent.kind() == EndpointView.Silence.DENIED;
    }

    private static boolean wasBotLate(EndpointView view) {
        return view instanceof EndpointView.Silent silent && silent.kind() == EndpointView.Silence.BOT_LATE;
    }

    /// The folder is a dummy, because discovery saves no snapshot.
    private static EtcdAccess access(
            Optional<EtcdAccess.Tls> tls, Optional<EtcdAccess.Login> login, Optional<SshTunnelPort> way) {
        return new EtcdAccess(tls, login, Path.of("/nonexistent"), new EventLoops(), way);
    }

    private EndpointView look(Url url, EtcdAccess access) {
        try (var _ = dialog.waiting("asking " + url);
                var etcd = new EtcdByGeneration(access, clock)) {
            return new StallAwareEtcdPort(etcd, clock)
                    .observe(url, access.tunnel().isPresent() ? THROUGH_SSH : DEADLINE);
        }
    }

    private static String why(List<EndpointView.Silent> failures, boolean secure) {
        var telling = failures.stream()
                .filter(Discovery::isDenied)
                .findFirst()
                .or(() -> failures.stream().filter(Discovery::wasBotLate).findFirst())
                .or(() -> failures.reversed().stream()
                        .filter(one -> one.kind() == EndpointView.Silence.TLS)
                        .findFirst())
                .orElse(failures.getFirst());
        var why = telling.kind() == EndpointView.Silence.TLS && !secure ? "it speaks TLS" : telling.why();
        return telling.endpoint() + ": " + why + "; "
                + switch (telling.kind()) {
                    case TLS -> "give --cacert, --cert and --key, or --certs /etc/kubernetes/pki/etcd";
                    case DENIED -> "give --user and --password-file for an etcd user with the role root";
                    case TUNNEL ->
                        "your own ssh must get through without asking. Log in once by hand, use ssh-add, and run sudo"
                                + " with --preserve-env=SSH_AUTH_SOCK";
                    case BOT_LATE -> "give this command more CPU, or run it on another machine. etcd may be well";
                    case REFUSED, TIMEOUT, OTHER ->
                        "name a running member, as in --endpoints 10.0.1.1:2379. If its port is closed, `init --tunnel"
                                + " host` or `--tunnel loopback` goes through SSH";
                };
    }

    /// Each member at an address that it advertises. What was typed counts where there is no list, or where those
    /// addresses do not work from here, as behind a tunnel or the ports of containers.
    private List<Url> endpoints(EndpointView.Answered first, List<Url> tried, EtcdAccess access) throws CannotSetUp {
        var like = first.endpoint();
        var typed =
                tried.stream().filter(url -> url.scheme().equals(like.scheme())).toList();
        var members = switch (first.reading()) {
            case EndpointView.Current(_, var listed, _) -> listed;
            case EndpointView.NotCurrent(_, var listed) -> listed;
        };
        if (members.size() < 2) {
            return typed;
        }
        var unreached = members.stream()
                .filter(member -> member.id().equals(first.status().memberId()))
                .map(member -> advertised(member, like, typed))
                .filter(url -> !url.equals(like) && !mayAnswerAs(first, url, access))
                .findFirst();
        if (unreached.isEmpty()) {
            return members.stream()
                    .limit(MOST_ENDPOINTS)
                    .map(member -> advertised(member, like, typed))
                    .distinct()
                    .sorted()
                    .toList();
        }
        if (typed.size() < members.size()) {
            throw new CannotSetUp(
                    like + " answers, but not at its own address " + unreached.get() + "; name all " + members.size()
                            + " members by addresses that work from this machine, with --endpoints A,B,C",
                    false);
        }
        return typed;
    }

    private boolean mayAnswerAs(EndpointView.Answered first, Url url, EtcdAccess access) {
        var view = look(url, access);
        return view instanceof EndpointView.Answered there
                ? there.status().memberId().equals(first.status().memberId())
                : wasBotLate(view);
    }

    /// One that was typed if possible. `localhost` is etcd's default, and says nothing about a member on another host.
    private static Url advertised(Member member, Url like, List<Url> typed) {
        var peer = member.peerUrls().getFirst();
        var usable = member.clientUrls().stream()
                .filter(url -> url.scheme().equals(like.scheme()))
                .toList();
        return usable.stream()
                .filter(url -> !url.host().matches("0\\.0\\.0\\.0|::") && (!isLoopback(url) || isLoopback(peer)))
                .min(Comparator.comparing(url -> !typed.contains(url)))
                .orElseGet(() -> new Url(
                        like.scheme(),
                        peer.host(),
                        usable.isEmpty() ? like.port() : usable.getFirst().port()));
    }

    private static boolean isLoopback(Url url) {
        return url.host().matches("localhost|127\\..*|::1");
    }

    /// With certificates, plain HTTP is tried only if the user typed that scheme.
    private List<Url> urls(boolean secure, AnsibleInventory inventory) throws CannotSetUp {
        var words = hints.endpoints().isEmpty() && hints.inventory().isPresent()
                ? new FromInventory(inventory, dialog).endpoints()
                : List.of(hints.endpoints()
                        .or(() -> variable("ENDPOINTS"))
                        .orElse("127.0.0.1")
                        .strip()
                        .split("[,\\s]+", 0));
        if (words.isEmpty() || words.size() > MOST_ENDPOINTS) {
            throw new CannotSetUp("name 1 to " + MOST_ENDPOINTS + " endpoints; one is enough");
        }
        var urls = new LinkedHashSet<Url>();
        for (var word : words) {
            var place = word.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
            for (var scheme : secure ? List.of("https://") : List.of("http://", "https://")) {
                urls.add(Url.parse((place.contains("://") ? "" : scheme)
                                + place
                                + (place.matches(".*:\\d+") ? "" : ":2379"))
                        .orElseThrow(
                                () -> new CannotSetUp(word + " is not an endpoint. Write it like 10.0.1.1:2379.")));
            }
        }
        return List.copyOf(urls);
    }

    private Optional<EtcdAccess.Tls> tls() throws CannotSetUp {
        var ca = file(hints.ca(), "CACERT", "ca.crt");
        var cert = file(hints.cert(), "CERT", "healthcheck-client.crt", "../apiserver-etcd-client.crt");
        var key = file(hints.key(), "KEY", "healthcheck-client.key", "../apiserver-etcd-client.key");
        if (cert.isPresent() != key.isPresent() || (hints.cert().isPresent() && ca.isEmpty())) {
            throw new CannotSetUp("A client certificate needs all of --cacert, --cert and --key.");
        }
        return ca.map(authority -> new EtcdAccess.Tls(
                authority, cert.map(own -> new EtcdAccess.ClientCertificate(own, key.orElseThrow()))));
    }

    /// A control plane whose etcd runs elsewhere has only the API server's certificate, the last of `ofKubeadm`.
    private Optional<Path> file(Optional<Path> typed, String variable, String... ofKubeadm) throws CannotSetUp {
        var file = typed.or(() -> hints.certificates()
                        .map(folder -> Files.isDirectory(folder.resolve("etcd")) ? folder.resolve("etcd") : folder)
                        .map(folder -> Stream.of(ofKubeadm)
                                .map(folder::resolve)
                                .filter(Files::exists)
                                .findFirst()
                                .orElse(folder.resolve(ofKubeadm[0]))))
                .or(() -> variable(variable).map(Path::of));
        if (file.isPresent() && !(Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
            throw new CannotSetUp(file.get() + " does not exist, or you may not read it. Check the path, or use sudo.");
        }
        return file.map(Path::toAbsolutePath);
    }

    private Optional<EtcdAccess.Login> login() throws CannotSetUp {
        var user = hints.user().or(() -> variable("USER")).orElse("").split(":", 2);
        if (user[0].isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(user.length == 2 ? new EtcdAccess.Login(user[0], () -> user[1]) : asked(user[0]));
    }

    private EtcdAccess.Login asked(String user) throws CannotSetUp {
        try {
            var password = hints.passwordFile().isPresent()
                    ? new SecretFile(hints.passwordFile().get()).read()
                    : variable("PASSWORD")
                            .or(() -> dialog.askSecret("Password of etcd's user " + user + ":"))
                            .orElseThrow(() ->
                                    new CannotSetUp("etcd requires a password. Give --user and --password-file."));
            return new EtcdAccess.Login(user, () -> password);
        } catch (IOException _) {
            throw new CannotSetUp("The --password-file cannot be read. Check its path and permissions.");
        }
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get("ETCDCTL_" + name)).filter(value -> !value.isBlank());
    }
}
