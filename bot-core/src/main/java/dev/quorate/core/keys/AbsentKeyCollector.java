package dev.quorate.core.keys;

import dev.quorate.core.cluster.DeletedKeys;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.KubernetesKeys;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.KubernetesValue;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides for each past key whether it comes back, writes those that do into a file, and counts the others.
final class AbsentKeyCollector implements PastKeys.Collector {

    /// One probe of this size settles nearly every key in a cluster with etcd's default limit.
    private static final int USUAL_REQUEST_BYTES = 1 << 20;

    private final KeySelection selection;
    private final KeyValueReader etcd;
    private final KeyFileWriter file;
    private final KeyNameSet present = new KeyNameSet();
    private final Set<KeyPattern> partsRead = new HashSet<>();
    private final List<String> firstNames = new ArrayList<>();

    /// How many objects come back into each namespace, and the namespaces that come back themselves.
    private final Map<String, Long> objectsByNamespace = new HashMap<>();

    private final Set<String> restoredNamespaces = new HashSet<>();
    private boolean hasObjects;
    private long owned;
    private int largestAccepted;
    private int smallestRefused = Integer.MAX_VALUE;
    private long existing;
    private long leased;
    private long terminating;
    private long tooLarge;

    AbsentKeyCollector(KeySelection selection, KeyValueReader etcd, KeyFileWriter file) {
        this.selection = selection;
        this.etcd = etcd;
        this.file = file;
    }

    @Override
    public boolean offer(String key) throws IOException {
        var part = selection.findPartOf(key);
        if (partsRead.add(part)) {
            etcd.scan(KeyRange.of(part), KeyValueReader.NOW, false, stored -> present.add(stored.name()));
        }
        if (present.contains(key)) {
            existing++;
            return false;
        }
        return true;
    }

    @Override
    public void take(KeyValueFields stored) throws IOException {
        var value = new KubernetesValue(stored.value());
        if (stored.lease() != 0) {
            leased++;
        } else if (value.isTerminating()) {
            terminating++;
        } else if (!fitsRequest(KeyValueWriter.requestBytes(stored))) {
            tooLarge++;
        } else {
            add(stored, value);
        }
    }

    private boolean fitsRequest(int bytes) throws IOException {
        for (var size : List.of(Math.max(bytes, USUAL_REQUEST_BYTES), bytes)) {
            if (bytes > largestAccepted && size < smallestRefused) {
                if (etcd.acceptsRequest(size)) {
                    largestAccepted = size;
                } else {
                    smallestRefused = size;
                }
            }
        }
        return bytes <= largestAccepted;
    }

    private void add(KeyValueFields stored, KubernetesValue value) throws IOException {
        if (file.keys() == DeletedKeys.MAX_KEYS) {
            throw new KeysUnavailable(
                    "More than " + DeletedKeys.MAX_KEYS + " keys would come back, which is my limit for one plan.",
                    KeyStager.NARROW_REQUEST);
        }
        file.add(stored);

        var key = stored.name();
        if (firstNames.size() < KeyStager.MAX_NAMES_SHOWN) {
            firstNames.add(key);
        }
        if (value.isObject()) {
            owned += value.hasOwner() ? 1 : 0;
            hasObjects = true;
            selection
                    .namespaceKey()
                    .or(() -> KubernetesKeys.findNamespaceKey(key))
                    .ifPresent(namespace -> {
                        if (namespace.equals(key)) {
                            restoredNamespaces.add(key);
                        } else {
                            objectsByNamespace.merge(namespace, 1L, Long::sum);
                        }
                    });
        }
    }

    List<String> firstNames() {
        return firstNames.stream().sorted().toList();
    }

    DeletedKeys.LeftOut leftOut() {
        return new DeletedKeys.LeftOut(existing, leased, terminating, tooLarge);
    }

    Optional<DeletedKeys.Kubernetes> readKubernetesFacts() throws IOException {
        var withoutNamespace = 0L;
        for (var objects : objectsByNamespace.entrySet()) {
            if (!restoredNamespaces.contains(objects.getKey()) && !isActive(objects.getKey())) {
                withoutNamespace += objects.getValue();
            }
        }
        return hasObjects
                ? Optional.of(
                        new DeletedKeys.Kubernetes(selection.namespaceKey().isPresent(), withoutNamespace, owned))
                : Optional.empty();
    }

    private boolean isActive(String namespaceKey) throws IOException {
        return etcd.read(namespaceKey, KeyValueReader.NOW)
                .filter(namespace -> !new KubernetesValue(namespace.value()).isTerminating())
                .isPresent();
    }
}
