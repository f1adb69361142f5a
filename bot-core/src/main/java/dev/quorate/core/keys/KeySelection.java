package dev.quorate.core.keys;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.KubernetesKeys;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.KubernetesValue;
import java.util.Optional;

/// The keys that a request means: those of a pattern, or among them those of one Kubernetes namespace.
///
/// - `namespaceKey`: such as `/registry/namespaces/shop`
public record KeySelection(KeyPattern pattern, Optional<String> namespaceKey) {

    static KeySelection of(KeyPattern pattern) {
        return new KeySelection(pattern, Optional.empty());
    }

    /// Empty unless this is a namespace of Kubernetes, under whichever prefix its API server uses.
    static Optional<KeySelection> ofNamespace(KeyValueFields stored) {
        return new KubernetesValue(stored.value()).isObject() ? ofNamespace(stored.name()) : Optional.empty();
    }

    /// Without its value, a key is known as a namespace only under the usual prefixes.
    static Optional<KeySelection> ofUsualNamespace(String key) {
        return KubernetesKeys.findAnyNamespaceKey(key).filter(key::equals).flatMap(KeySelection::ofNamespace);
    }

    private static Optional<KeySelection> ofNamespace(String key) {
        return KubernetesKeys.findPrefixOfNamespace(key)
                .map(prefix -> new KeySelection(new KeyPattern(prefix, true), Optional.of(key)));
    }

    public boolean matches(String key) {
        return pattern.matches(key)
                && namespaceKey.stream().allMatch(namespace -> KubernetesKeys.isInNamespace(key, namespace));
    }

    /// Returns the part of the selection that is read together with this key. A namespace has a folder under each kind
    /// of object, and those of the other namespaces lie in between.
    KeyPattern findPartOf(String key) {
        if (namespaceKey.isEmpty()) {
            return pattern;
        }
        return key.equals(namespaceKey.get())
                ? new KeyPattern(key, false)
                : new KeyPattern(key.substring(0, key.lastIndexOf('/') + 1), true);
    }
}
