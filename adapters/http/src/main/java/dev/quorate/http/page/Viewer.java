package dev.quorate.http.page;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Inventory;
import java.util.Map;
import java.util.Optional;

/// The signed-in person, and the only clusters that they may see.
record Viewer(String name, Map<ClusterName, Inventory> clusters, boolean hasSession) {

    boolean canSee(ClusterName cluster) {
        return clusters.containsKey(cluster);
    }

    Optional<ClusterName> findCluster(String name) {
        return clusters.keySet().stream()
                .filter(known -> known.value().equalsIgnoreCase(name))
                .findFirst();
    }
}
