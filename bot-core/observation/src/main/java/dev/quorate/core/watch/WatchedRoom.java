package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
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
        for (var cluster : clusters) {
            if (settings.notifiesAbout(cluster.name())) {
                for (var room : cluster.rooms()) {
                    byRoom.computeIfAbsent(room, _ -> new ArrayList<>()).add(cluster.name());
                }
            }
        }
        var rooms = new ArrayList<WatchedRoom>();
        byRoom.forEach((room, names) -> {
            var groups = names.stream().flatMap(name -> settings.onCall().getOrDefault(name, Set.of()).stream());
            rooms.add(new WatchedRoom(room, names, groups.collect(Collectors.toSet())));
        });
        return rooms;
    }
}
