package dev.quorate.kubernetes.api;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The credentials of a kubeconfig's user. Their files are read for each request, because they rotate. Thread-safe.
final class UserCredentials implements AutoCloseable {
    private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]*");

    private final KubeconfigEntry user;
    private final Redactor redaction;
    private final Optional<CachedLogin> login;
    private final List<Map.Entry<String, String>> impersonation = new ArrayList<>();
    private volatile ClientIdentity last = ClientIdentity.NONE;

    UserCredentials(Kubeconfig config, Map<String, String> environment, Clock clock, Redactor redaction)
            throws KubernetesException {
        this.user = config.user();
        this.redaction = redaction;
        if (user.text("username").or(() -> user.text("password")).isPresent()) {
            throw user.refuse(
                    "its user has a password, which Kubernetes no longer accepts",
                    "Use a token, a client certificate or an exec plugin.");
        }
        var own = accept(readFiles());
        var _ = own.newKeyManagers();
        login = findLogin(config, own, environment, clock).map(found -> new CachedLogin(found, clock));
        user.text("as").ifPresent(name -> impersonate("User", name));
        user.text("as-uid").ifPresent(uid -> impersonate("Uid", uid));
        user.fields().path("as-groups").forEach(group -> impersonate("Group", group.asText()));
        for (var extra : user.fields().path("as-user-extra").properties()) {
            var key = URLEncoder.encode(extra.getKey(), StandardCharsets.UTF_8).replace("+", "%20");
            extra.getValue().forEach(value -> impersonate("Extra-" + key, value.asText()));
        }
        if (!impersonation.stream().map(Map.Entry::getValue).allMatch(HEADER_VALUE.asMatchPredicate())) {
            throw user.refuse("I can impersonate only names in ASCII");
        }
    }

    /// As with kubectl, what the user has written wins over a login.
    private Optional<Login> findLogin(
            Kubeconfig config, ClientIdentity own, Map<String, String> environment, Clock clock)
            throws KubernetesException {
        if (user.fields().hasNonNull("auth-provider")) {
            if (!user.fields().at("/auth-provider/name").asText().equals("oidc")) {
                throw user.refuse(
                        "its user logs in with an auth-provider other than oidc, which kubectl has dropped too",
                        "Use your provider's exec plugin, such as kubelogin or gke-gcloud-auth-plugin.");
            }
            return own.token().isEmpty()
                    ? Optional.of(new OidcLogin(config, environment, clock, redaction))
                    : Optional.empty();
        }
        return user.fields().hasNonNull("exec") && own.equals(ClientIdentity.NONE)
                ? Optional.of(new ExecPlugin(config, environment, redaction))
                : Optional.empty();
    }

    private void impersonate(String what, String value) {
        impersonation.add(Map.entry("Impersonate-" + what, value));
    }

    ClientIdentity fetch(Deadline until) throws KubernetesException {
        var own = readFiles();
        if (login.isEmpty()) {
            return accept(own);
        }
        var granted = login.get().fetch(until);
        return accept(
                own.certificate().isEmpty()
                        ? granted
                        : new ClientIdentity(granted.token(), own.certificate(), own.key()));
    }

    /// Whether a login is under way that has asked a person for something.
    boolean isPrompting() {
        return login.isPresent() && login.get().login().isPrompting();
    }

    /// Takes note of a 401, so that a login runs again.
    void reject(ClientIdentity identity) {
        login.ifPresent(source -> source.reject(identity));
    }

    List<Map.Entry<String, String>> listHeaders(ClientIdentity identity) {
        var headers = new ArrayList<>(impersonation);
        if (!identity.token().isEmpty()) {
            headers.add(Map.entry("Authorization", "Bearer " + identity.token()));
        }
        return headers;
    }

    private ClientIdentity readFiles() throws KubernetesException {
        return new ClientIdentity(
                user.readNamedFile("tokenFile")
                        .or(() -> user.text("token"))
                        .orElse("")
                        .strip(),
                user.readPem("client-certificate").orElse(""),
                user.readPem("client-key").orElse(""));
    }

    private ClientIdentity accept(ClientIdentity identity) throws KubernetesException {
        if (!identity.equals(last)) {
            redaction.addSecrets(List.of(identity.token(), identity.key()));
            if (!HEADER_VALUE.matcher(identity.token()).matches()) {
                throw user.refuse("the token has a line break, or a character outside ASCII");
            }
            last = identity;
        }
        return identity;
    }

    @Override
    public void close() {
        login.map(CachedLogin::login).ifPresent(Login::close);
    }
}
