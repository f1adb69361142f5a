package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A room with the clusters that the watch speaks of there, and the groups that it calls for them.
record WatchedRoom(String name, List<ClusterName> clusters, Set<String> groups) {

    static List<WatchedRoom> of(List<Inventory> clusters, WatchSettings settings) {
        var byRoom = new TreeMap<String, List<ClusterName>>();
        clusters.stream()
                .filter(cluster -> settings.notifiesAbout(cluster.name()))
                .forEach(cluster -> cluster.rooms()
                        .forEach(room -> byRoom.computeIfAbsent(room, _ -> new ArrayList<>())
                                .add(cluster.name())));
        return byRoom.entrySet().stream()
                .map(room -> new WatchedRoom(
                        room.getKey(),
                        room.getValue(),
                        room.getValue().stream()
                                .flatMap(name -> settings.onCall().getOrDefault(name, Set.of()).stream())
                                .collect(Collectors.toSet())))
                .toList();
    }
}
