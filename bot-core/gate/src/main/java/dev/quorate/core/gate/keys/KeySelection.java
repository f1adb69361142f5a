package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.keys.KubernetesKeys;
import dev.quorate.core.keyvalue.CrdKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import java.util.Optional;

/// The keys that a request means: those of a pattern, or among them a Kubernetes namespace or a CRD with its objects.
///
/// - `containerKey`: the key of that namespace or CRD, such as `/registry/namespaces/shop`
public record KeySelection(KeyPattern pattern, Optional<String> containerKey) {

    public static KeySelection of(KeyPattern pattern) {
        return new KeySelection(pattern, Optional.empty());
    }

    /// Empty unless this is a namespace or a CRD, under whichever prefix its API server uses.
    public static Optional<KeySelection> ofContainer(KeyValueFields stored) {
        return new KubernetesValue(stored.value()).isObject()
                ? ofDefinition(stored.name()).or(() -> ofNamespace(stored.name()))
                : Optional.empty();
    }

    /// Without its value, a key is known as a namespace only under the usual prefixes.
    public static Optional<KeySelection> ofUsualContainer(KeyPattern pattern) {
        var key = pattern.key();
        return pattern.isPrefix()
                ? Optional.empty()
                : ofDefinition(key)
                        .or(() -> KubernetesKeys.findAnyNamespaceKey(key)
                                .filter(key::equals)
                                .flatMap(KeySelection::ofNamespace));
    }

    private static Optional<KeySelection> ofNamespace(String key) {
        return KubernetesKeys.findPrefixOfNamespace(key)
                .map(prefix -> new KeySelection(new KeyPattern(prefix, true), Optional.of(key)));
    }

    private static Optional<KeySelection> ofDefinition(String key) {
        return CrdKeys.findObjectPrefix(key)
                .map(_ -> new KeySelection(
                        new KeyPattern(key.substring(0, key.indexOf(CrdKeys.FOLDER)), true), Optional.of(key)));
    }

    public boolean matches(String key) {
        return pattern.matches(key) && containerKey.stream().allMatch(container -> contains(container, key));
    }

    private static boolean contains(String container, String key) {
        return CrdKeys.findObjectPrefix(container)
                .map(objects -> key.equals(container) || key.startsWith(objects))
                .orElseGet(() -> KubernetesKeys.isInNamespace(key, container));
    }

    /// Returns the part of the selection that is read together with this key. A namespace has a folder under each kind
    /// of object, and those of the other namespaces lie in between.
    public KeyPattern findPartOf(String key) {
        if (containerKey.isEmpty()) {
            return pattern;
        }
        return key.equals(containerKey.get())
                ? new KeyPattern(key, false)
                : new KeyPattern(key.substring(0, key.lastIndexOf('/') + 1), true);
    }
}
