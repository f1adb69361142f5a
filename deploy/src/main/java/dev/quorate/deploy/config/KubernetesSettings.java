package dev.quorate.deploy.config;

import dev.quorate.core.cluster.StatefulSetName;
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

    /// `keys` are those of the CA, or of the CA, the certificate and its key. If none is named, the usual ones apply.
    public record TlsSecret(String name, List<String> keys) {
        public static final String WITH_CLIENT = "SECRET/CA,CERT,KEY";
        public static final String FORMS = "SECRET, SECRET/CA or " + WITH_CLIENT;
        private static final Pattern FORM = Pattern.compile("([^/]+)(?:/(" + KEY + "(?:," + KEY + "," + KEY + ")?))?");

        public TlsSecret {
            keys = List.copyOf(keys);
        }

        public static Optional<TlsSecret> parse(String text) {
            var parts = FORM.matcher(text);
            return parts.matches() && StatefulSetName.isValid(parts.group(1))
                    ? Optional.of(new TlsSecret(
                            parts.group(1),
                            parts.group(2) == null
                                    ? List.of()
                                    : List.of(parts.group(2).split(",", -1))))
                    : Optional.empty();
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
        return Stream.concat(
                        tls.map(TlsSecret::name).stream(),
                        login.map(own -> own.password().secret()).stream())
                .distinct()
                .toList();
    }
}
