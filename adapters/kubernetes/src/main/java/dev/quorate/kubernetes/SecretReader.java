package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Reads the Secrets that the configuration names, and no others. It keeps the last value of each in memory, and reads
/// it again at most once a minute. If that fails, the last value stays in use. Thread-safe.
public final class SecretReader {
    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    private static final Duration FIRST_DEADLINE = Duration.ofSeconds(10);

    /// A call to etcd may be waiting, and must not fail because Kubernetes is slow.
    private static final Duration REFRESH_DEADLINE = Duration.ofSeconds(1);

    private final KubernetesReader api;
    private final String namespace;
    private final Clock clock;
    private final Map<String, Copy> copies = new ConcurrentHashMap<>();

    /// `tried` is when Kubernetes was last asked.
    private record Copy(Duration tried, JsonNode data) {}

    public SecretReader(KubernetesReader api, String namespace, Clock clock) {
        this.api = api;
        this.namespace = namespace;
        this.clock = clock;
    }

    static boolean isKey(String word) {
        return word.matches("[\\w.-]{1,253}");
    }

    public byte[] read(SecretKey key) throws KubernetesException {
        var data = readData(key.secret());
        var secret = "the Secret " + namespace + "/" + key.secret();
        if (!data.has(key.key())) {
            var keys = keysOf(data);
            var present = keys.isEmpty() ? "it is empty" : "it has " + Amounts.list(keys);
            throw new KubernetesException(
                    Kind.NOT_FOUND,
                    secret + " has no key " + TextEscaper.escapeLine(key.key()) + " (" + present + ")",
                    "Name a key that it has, or another Secret.");
        }
        try {
            return Base64.getDecoder().decode(Fields.text(data.path(key.key())));
        } catch (IllegalArgumentException _) {
            throw new KubernetesException(
                    Kind.UNAVAILABLE,
                    secret + " did not arrive in base64",
                    "Check that the kubeconfig names an API server.");
        }
    }

    public Set<String> listKeys(String secret) throws KubernetesException {
        return keysOf(readData(secret));
    }

    private static Set<String> keysOf(JsonNode data) {
        return data.properties().stream()
                .map(Map.Entry::getKey)
                .filter(SecretReader::isKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private JsonNode readData(String secret) throws KubernetesException {
        var last = copies.get(secret);
        if (last == null) {
            return fetch(secret, FIRST_DEADLINE);
        }
        var now = clock.elapsed();
        var isDue = now.minus(last.tried()).compareTo(MAX_AGE) >= 0;
        try {
            return isDue && copies.replace(secret, last, new Copy(now, last.data()))
                    ? fetch(secret, REFRESH_DEADLINE)
                    : last.data();
        } catch (KubernetesException _) {
            return last.data();
        }
    }

    private JsonNode fetch(String secret, Duration deadline) throws KubernetesException {
        if (!StatefulSetName.isValid(secret)) {
            throw new KubernetesException(
                    Kind.BAD_REQUEST,
                    TextEscaper.escapeLine(secret) + " is not a valid name for a Secret",
                    "List the names with `kubectl -n " + namespace + " get secrets`.");
        }
        var data = api.get(Requests.pathOf(namespace, "secrets/" + secret), deadline)
                .path("data");
        copies.put(secret, new Copy(clock.elapsed(), data));
        return data;
    }
}
