package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/// Reads the ConfigMaps from which etcd's container takes variables. A Role need not allow that, so a failure is no
/// fault. Thread-safe.
final class ConfigMapReader {
    private final SharedRequests<JsonNode> shared;
    private final Map<String, JsonNode> lastRead = new ConcurrentHashMap<>();

    ConfigMapReader(SharedRequests<JsonNode> shared) {
        this.shared = shared;
    }

    /// Returns each ConfigMap that was read, and a missing node for each one that does not exist. Without an answer,
    /// the last one stands, so that a slow API server does not take the settings away in the middle of a repair.
    Map<String, JsonNode> read(List<String> names, Requests requests) {
        var brief = requests.withHalfTheTime();
        var started = new HashMap<String, Future<JsonNode>>();
        for (var name : names) {
            started.put(name, shared.share("configmaps/" + name, () -> brief.start("configmaps/" + name)));
        }
        started.forEach((name, request) -> {
            try {
                lastRead.put(name, brief.find(request).orElse(MissingNode.getInstance()));
            } catch (KubernetesException e) {
                if (e.kind() == Kind.FORBIDDEN) {
                    lastRead.remove(name);
                }
            }
        });
        return Map.copyOf(lastRead);
    }
}
