package dev.quorate.http.page;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.port.Inventory;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The signed-in person, and the only clusters that they may see.
record Viewer(String name, Map<ClusterName, Inventory> clusters, Set<String> rooms, boolean hasSession) {

    /// An incident of the bot's own network has no cluster, and belongs to the room that was told of it.
    boolean canSee(Incident incident) {
        var opened = incident.opened();
        return opened.cluster().isEmpty()
                ? opened.rooms().stream().anyMatch(rooms::contains)
                : clusters.keySet().stream().anyMatch(name -> name.value().equals(opened.cluster()));
    }

    boolean canSee(ClusterName cluster) {
        return clusters.containsKey(cluster);
    }

    Optional<ClusterName> findCluster(String name) {
        return clusters.keySet().stream()
                .filter(known -> known.value().equalsIgnoreCase(name))
                .findFirst();
    }
}
