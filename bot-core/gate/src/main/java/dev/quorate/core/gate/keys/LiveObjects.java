package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Who owns whom among some Kubernetes objects that are alive. It keeps no value.
final class LiveObjects {

    /// `uid` is empty for an encrypted object.
    private record Identity(String uid, String resource) {

        /// A resource is the plural of its kind, which may change the last letter.
        boolean is(KubernetesValue.Owner owner) {
            var stem = owner.kind().toLowerCase(Locale.ROOT).replaceFirst(".$", "");
            return uid.isEmpty() ? resource.startsWith(stem) : uid.equals(owner.uid());
        }
    }

    private final Map<String, List<Identity>> byPath = new HashMap<>();

    /// The owners that these objects name, by their paths.
    private final Map<String, Set<KubernetesValue.Owner>> owners = new HashMap<>();

    /// Adds the objects under the prefix that have one of these names, or lie in one of these namespaces. An owner's
    /// key does not follow from its kind, so this lists the names of all keys.
    void read(KeyValueReader etcd, String prefix, Set<String> names, Set<String> namespaces) throws IOException {
        new HistoryKeySource(etcd, etcd.readRevision())
                .scan(
                        KeySelection.of(new KeyPattern(prefix, true)),
                        key -> names.contains(KubernetesObject.lastSegment(key))
                                || namespaces.contains(KubernetesObject.lastSegment(KubernetesObject.parentOf(key))),
                        stored -> KubernetesObject.of(stored)
                                .filter(object -> !object.value().isTerminating())
                                .ifPresent(this::add));
    }

    void add(KubernetesObject object) {
        byPath.computeIfAbsent(pathOf(object), _ -> new ArrayList<>()).add(identify(object));
        for (var owner : object.value().listOwners()) {
            owners.computeIfAbsent(object.namespace() + "/" + owner.name(), _ -> new HashSet<>())
                    .add(owner);
        }
    }

    private static Identity identify(KubernetesObject object) {
        return new Identity(object.value().uid(), object.resource());
    }

    /// Returns `NAMESPACE/NAME`, which objects of several kinds may share.
    static String pathOf(KubernetesObject object) {
        return object.namespace() + "/" + object.name();
    }

    /// An owner lies in the same namespace, or in none.
    static Stream<String> listPaths(KubernetesValue.Owner owner, KubernetesObject owned) {
        return Stream.of(owned.namespace() + "/" + owner.name(), "/" + owner.name());
    }

    /// One owner is enough to keep an object from the garbage collector.
    boolean hasOwnerOf(KubernetesObject object) {
        return object.value().listOwners().stream()
                .anyMatch(owner -> listPaths(owner, object)
                        .flatMap(path -> byPath.getOrDefault(path, List.of()).stream())
                        .anyMatch(identity -> identity.is(owner)));
    }

    boolean hasObjectOwnedBy(KubernetesObject object) {
        return owners.getOrDefault(pathOf(object), Set.of()).stream().anyMatch(identify(object)::is);
    }
}
