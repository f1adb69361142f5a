package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.etcd.EtcdAccess;
import dev.quorate.etcd.EtcdByGeneration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Finds the whole cluster from one endpoint. Flags come before the variables of etcdctl, and those before this
/// machine.
public final class Discovery {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int MOST_ENDPOINTS = 20;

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
                && !environment.containsKey("ETCDCTL_ENDPOINTS")) {
            variables.putAll(LocalEtcd.variables());
        }
        variables.putAll(environment);
    }

    public Found find() throws CannotSetUp {
        var tls = tls();
        var urls = urls(tls.isPresent());
        var login = login();
        var failures = new ArrayList<EndpointView.Silent>();
        for (var url : urls) {
            var access = access(tls.filter(_ -> url.scheme().equals("https")), login);
            var view = look(url, access);
            if (login.isEmpty() && isDenied(view)) {
                login = Optional.of(asked("root"));
                access = access(access.tls(), login);
                view = look(url, access);
            }
            switch (view) {
                case EndpointView.Answered one -> {
                    return new Found(
                            endpoints(one, urls),
                            one.status().clusterId(),
                            one.status().version(),
                            access);
                }
                case EndpointView.Silent silent -> failures.add(silent);
            }
        }
        throw new CannotSetUp(why(failures), false);
    }

    private static boolean isDenied(EndpointView view) {
        return view instanceof EndpointView.Silent silent && silent.kind() == EndpointView.Silence.DENIED;
    }

    /// No snapshot is saved this way.
    private static EtcdAccess access(Optional<EtcdAccess.Tls> tls, Optional<EtcdAccess.Login> login) {
        return new EtcdAccess(tls, login, Path.of("/nonexistent"));
    }

    private EndpointView look(Url url, EtcdAccess access) {
        try (var etcd = new EtcdByGeneration(access, clock)) {
            return etcd.look(url, DEADLINE);
        }
    }

    private static String why(List<EndpointView.Silent> failures) {
        var telling = failures.stream()
                .filter(Discovery::isDenied)
                .findFirst()
                .or(() -> failures.reversed().stream()
                        .filter(one -> one.kind() == EndpointView.Silence.TLS)
                        .findFirst())
                .orElse(failures.getFirst());
        return telling.endpoint() + ": " + telling.why() + "; "
                + switch (telling.kind()) {
                    case TLS -> "for TLS give --cacert, --cert and --key, or --certs /etc/kubernetes/pki/etcd";
                    case DENIED -> "give --user and --password-file of a user with the role root";
                    case REFUSED, TIMEOUT, OTHER -> "name a member that runs, as in --endpoints 10.0.1.1:2379";
                };
    }

    /// Each member at an address that it advertises, one that was typed if possible. Without a list, what was typed.
    private static List<Url> endpoints(EndpointView.Answered first, List<Url> typed) {
        var like = first.endpoint();
        var members = switch (first.reading()) {
            case EndpointView.Current(_, var listed, _) -> listed;
            case EndpointView.NotCurrent(_, var listed) -> listed;
        };
        if (members.size() < 2) {
            return typed.stream()
                    .filter(url -> url.scheme().equals(like.scheme()))
                    .toList();
        }
        return members.stream()
                .limit(MOST_ENDPOINTS)
                .map(member -> member.clientUrls().stream()
                        .filter(url -> url.scheme().equals(like.scheme())
                                && !url.host().equals("0.0.0.0"))
                        .min(Comparator.comparing((Url url) -> url.host().matches("localhost|127\\..*|::1"))
                                .thenComparing(url -> !typed.contains(url)))
                        .orElseGet(() -> new Url(
                                like.scheme(), member.peerUrls().getFirst().host(), like.port())))
                .distinct()
                .sorted(Comparator.comparing(Url::toString))
                .toList();
    }

    /// With certificates nothing is tried in the clear, unless it was typed so.
    private List<Url> urls(boolean secure) throws CannotSetUp {
        var words = hints.endpoints().isEmpty() && hints.inventory().isPresent()
                ? AnsibleInventory.addresses(hints.inventory().get())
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
                        .orElseThrow(() -> new CannotSetUp(word + " is no endpoint; write one as 10.0.1.1:2379")));
            }
        }
        return List.copyOf(urls);
    }

    private Optional<EtcdAccess.Tls> tls() throws CannotSetUp {
        var ca = file(hints.ca(), "ca.crt", "CACERT");
        var cert = file(hints.cert(), "healthcheck-client.crt", "CERT");
        var key = file(hints.key(), "healthcheck-client.key", "KEY");
        if (cert.isPresent() != key.isPresent() || (hints.cert().isPresent() && ca.isEmpty())) {
            throw new CannotSetUp("--cert and --key go together, and with --cacert");
        }
        return ca.map(authority -> new EtcdAccess.Tls(
                authority, cert.map(own -> new EtcdAccess.ClientCertificate(own, key.orElseThrow()))));
    }

    private Optional<Path> file(Optional<Path> typed, String ofKubeadm, String variable) throws CannotSetUp {
        var file = typed.or(() -> hints.certificates()
                        .map(folder -> Files.isDirectory(folder.resolve("etcd")) ? folder.resolve("etcd") : folder)
                        .map(folder -> folder.resolve(ofKubeadm)))
                .or(() -> variable(variable).map(Path::of));
        if (file.isPresent() && !(Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
            throw new CannotSetUp(file.get() + " is not there, or not readable for you; name another, or use sudo");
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
                            .orElseThrow(
                                    () -> new CannotSetUp("etcd wants a password; give --user and --password-file"));
            return new EtcdAccess.Login(user, () -> password);
        } catch (IOException _) {
            throw new CannotSetUp("the file of --password-file cannot be read");
        }
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get("ETCDCTL_" + name)).filter(value -> !value.isBlank());
    }
}
