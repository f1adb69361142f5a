package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Several clusters that are wholly silent at once. The cause is then most likely on the bot's side, so each room gets
/// one message for all of them.
final class OwnNetwork {

    private static final int SEVERAL = 2;
    private static final int NAMED = 8;

    private final Set<ClusterName> silent = ConcurrentHashMap.newKeySet();
    private final List<Room> rooms = new ArrayList<>();
    private final WatchSettings settings;
    private final Clock clock;

    OwnNetwork(List<Inventory> clusters, WatchSettings settings, Surroundings around) {
        this.settings = settings;
        clock = around.clock();
        var byRoom = new TreeMap<String, List<ClusterName>>();
        clusters.stream()
                .filter(cluster -> settings.speaksOf(cluster.name()))
                .forEach(cluster -> cluster.rooms()
                        .forEach(room -> byRoom.computeIfAbsent(room, _ -> new ArrayList<>())
                                .add(cluster.name())));
        byRoom.forEach((room, names) -> rooms.add(new Room(room, names, around)));
    }

    /// Notes whether a cluster is silent, and returns whether this message speaks for it.
    boolean note(ClusterName cluster, boolean isSilent) {
        if (isSilent) {
            silent.add(cluster);
        } else {
            silent.remove(cluster);
        }
        return isSilent && silent.size() >= SEVERAL;
    }

    void round() throws InterruptedException {
        for (var room : rooms) {
            room.round();
        }
    }

    /// A room learns only of its own clusters.
    private final class Room implements Incidents.Explainer {
        private final List<ClusterName> clusters;
        private final Incidents incidents;
        private List<ClusterName> cutOff = List.of();

        Room(String room, List<ClusterName> clusters, Surroundings around) {
            this.clusters = clusters;
            var groups = clusters.stream()
                    .flatMap(name -> settings.onCall().getOrDefault(name, Set.of()).stream())
                    .collect(Collectors.toSet());
            incidents = new Incidents(new Messages(room, "", List.of(room), groups, around), this, settings.every());
        }

        void round() throws InterruptedException {
            cutOff = clusters.stream().filter(silent::contains).toList();
            var trouble = new Trouble(Map.of(Troubles.SILENCE, settings.every()), cutOff.toString(), true);
            // While one cluster is left, it is not over, and that one gets a message of its own.
            var troubles = cutOff.isEmpty()
                    ? Map.<Topic, Trouble>of()
                    : Map.of(Topic.NETWORK, silent.size() < SEVERAL ? trouble.excused() : trouble);
            incidents.see(new Incidents.Look(troubles, _ -> true, _ -> false, clock.elapsed(), clock.now()));
        }

        @Override
        public Optional<Report> explain(Topic topic) {
            var names = cutOff.stream().limit(NAMED).map(ClusterName::value).collect(Collectors.joining(", "))
                    + (cutOff.size() > NAMED ? " and " + (cutOff.size() - NAMED) + " more" : "");
            var next = "diagnose on " + cutOff.getFirst();
            return Optional.of(Report.of(List.of(
                            Report.Row.headline("I cannot reach " + names + ". That may be my own network."),
                            Report.Row.text("Several clusters went silent at once."),
                            Report.Row.text("If their clients still work, the clusters are well. Stop and replace"
                                    + " nothing. Check the network of my machine, then ask me:"),
                            Report.Row.command(next)))
                    .offering(List.of(next)));
        }

        @Override
        public String state() {
            return "I reach the clusters again.";
        }
    }
}
