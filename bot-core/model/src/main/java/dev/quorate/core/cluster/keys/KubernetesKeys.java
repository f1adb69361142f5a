package dev.quorate.core.cluster.keys;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// What the name of a key tells of a Kubernetes object.
public final class KubernetesKeys {
    /// Kubernetes refuses to delete this namespace. The second prefix is OpenShift's.
    public static final List<String> DEFAULT_NAMESPACE_KEYS =
            List.of("/registry/namespaces/default", "/kubernetes.io/namespaces/default");

    private static final Set<String> BUILT_IN_NAMESPACES = Set.of("default", "kube-system", "kube-public");

    /// An API group, which has a dot, or `services` may stand before the resource.
    private static final String NAMESPACED_PATH =
            "(?:namespaces/([^/]+)|(?:[^/.]+\\.[^/]+/|services/)?+[^/]+/([^/]+)/[^/]+)";

    private static final Pattern NAMESPACED_KEY = Pattern.compile("(/registry|/kubernetes\\.io)/" + NAMESPACED_PATH);

    private static final Pattern PATH_AFTER_PREFIX = Pattern.compile(NAMESPACED_PATH);

    /// A ConfigMap in a namespace that is called `namespaces` is none.
    private static final Pattern NAMESPACE_KEY = Pattern.compile("(?!/registry/.+/namespaces/)(.*/)namespaces/[^/]+");

    private KubernetesKeys() {}

    /// Returns the key of the namespace whose deletion takes this key with it.
    public static Optional<String> findNamespaceKey(String key) {
        return findAnyNamespaceKey(key)
                .filter(namespace ->
                        !BUILT_IN_NAMESPACES.contains(namespace.substring(namespace.lastIndexOf('/') + 1)));
    }

    /// Like that, also for the namespaces that cannot be deleted.
    public static Optional<String> findAnyNamespaceKey(String key) {
        var parts = NAMESPACED_KEY.matcher(key);
        return parts.matches()
                ? Optional.of(
                        parts.group(1) + "/namespaces/" + Objects.requireNonNullElse(parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    /// Returns the API server's prefix, such as `/registry/`, if this is the key of a namespace.
    public static Optional<String> findPrefixOfNamespace(String key) {
        var parts = NAMESPACE_KEY.matcher(key);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /// Whether this is the key of that namespace, or of an object in it.
    public static boolean isInNamespace(String key, String namespaceKey) {
        var prefix = findPrefixOfNamespace(namespaceKey).filter(key::startsWith);
        if (prefix.isEmpty()) {
            return false;
        }
        var parts = PATH_AFTER_PREFIX.matcher(key.substring(prefix.get().length()));
        return parts.matches()
                && namespaceKey.endsWith("/" + Objects.requireNonNullElse(parts.group(1), parts.group(2)));
    }
}
