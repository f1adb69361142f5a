package dev.quorate.http.page;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Inventory;
import java.util.Map;
import java.util.Optional;

/// Who looks, and the only clusters that exist for them.
record Viewer(String name, Map<ClusterName, Inventory> clusters, boolean hasSession) {

    boolean sees(ClusterName cluster) {
        return clusters.containsKey(cluster);
    }

    Optional<ClusterName> cluster(String name) {
        return clusters.keySet().stream()
                .filter(known -> known.value().equalsIgnoreCase(name))
                .findFirst();
    }
}
