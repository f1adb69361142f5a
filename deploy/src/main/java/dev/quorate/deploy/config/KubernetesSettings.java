package dev.quorate.deploy.config;

import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.kubernetes.SecretKey;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cluster that runs as a StatefulSet. Without a `route`, it depends on whether the bot runs in a pod.
/// Without a `helperImage`, as for a cluster that only flags name, no pod is ever changed.
public record KubernetesSettings(
        StatefulSetName set,
        KubeconfigChoice kubeconfig,
        Optional<String> container,
        Optional<Route> route,
        Optional<TlsSecret> tls,
        Optional<SecretLogin> login,
        Optional<String> helperImage) {
    private static final String KEY = "([\\w.-]{1,253})";

    /// How etcd's port is reached.
    public enum Route {
        DIRECT,
        PORT_FORWARD
    }

    /// The Secret of `tls-secret`, and the CA of `ca-secret`. Without `ca`, `keys` are those of the CA, or of the CA,
    /// the certificate and its key. With it, they are those of the certificate and its key. If none is named, the
    /// usual ones apply.
    public record TlsSecret(String name, List<String> keys, Optional<SecretKey> ca) {
        public static final String USUAL_CA_KEY = "ca.crt";
        public static final String WITH_CLIENT = "SECRET/CA,CERT,KEY";
        public static final String CA_FORMS = "SECRET or SECRET/KEY";
        private static final Pattern FORM = Pattern.compile("([^/]+)(?:/(" + KEY + "(?:," + KEY + "){0,2}))?");

        public TlsSecret {
            keys = List.copyOf(keys);
        }

        /// For an etcd that asks for no client certificate.
        public static TlsSecret ofCa(SecretKey ca) {
            return new TlsSecret(ca.secret(), List.of(ca.key()), Optional.empty());
        }

        public static Optional<TlsSecret> parse(String text, Optional<SecretKey> ca) {
            var parts = FORM.matcher(text);
            if (!parts.matches() || !StatefulSetName.isValid(parts.group(1))) {
                return Optional.empty();
            }
            var keys = parts.group(2) == null
                    ? List.<String>of()
                    : List.of(parts.group(2).split(",", -1));
            var isWithoutCa = keys.size() == 2;
            return keys.isEmpty() || isWithoutCa == ca.isPresent()
                    ? Optional.of(new TlsSecret(parts.group(1), keys, ca))
                    : Optional.empty();
        }

        public static Optional<SecretKey> parseCa(String text) {
            return parse(text.contains("/") ? text : text + "/" + USUAL_CA_KEY, Optional.empty())
                    .filter(secret -> secret.keys().size() == 1)
                    .map(secret -> new SecretKey(secret.name(), secret.keys().getFirst()));
        }

        /// Lists what [#parse] takes.
        public static String describeForms(Optional<SecretKey> ca) {
            return ca.isPresent()
                    ? "SECRET or SECRET/CERT,KEY, because the CA has a Secret of its own"
                    : "SECRET, SECRET/CA or " + WITH_CLIENT;
        }

        public String format() {
            return keys.isEmpty() ? name : name + "/" + String.join(",", keys);
        }
    }

    public record SecretLogin(String username, SecretKey password) {
        private static final Pattern FORM = Pattern.compile("([^/]+)/" + KEY);

        /// `place` is SECRET/KEY.
        public static Optional<SecretLogin> parse(Optional<String> username, String place) {
            var parts = FORM.matcher(place);
            return parts.matches() && StatefulSetName.isValid(parts.group(1))
                    ? Optional.of(
                            new SecretLogin(username.orElse("root"), new SecretKey(parts.group(1), parts.group(2))))
                    : Optional.empty();
        }
    }

    /// The only Secrets that are ever read.
    public List<String> secretNames() {
        return Stream.of(
                        tls.map(TlsSecret::name),
                        tls.flatMap(TlsSecret::ca).map(SecretKey::secret),
                        login.map(own -> own.password().secret()))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }
}
