package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Notices when several clusters are wholly silent at once. The cause is then most likely on the bot's side, so each
/// room gets one notice for all of them.
final class OwnNetwork {

    private static final int SEVERAL = 2;
    private static final int NAMED = 8;

    /// Each silent cluster, with the fault key of those that went silent at about the same time.
    private final Map<ClusterName, String> silent = new ConcurrentHashMap<>();

    private final List<Room> rooms = new ArrayList<>();
    private final WatchSettings settings;
    private final Clock clock;
    private String wave = Marks.SILENCE;
    private Duration lastJoined = Duration.ZERO;

    OwnNetwork(List<WatchedRoom> watched, Watch.Common common) {
        settings = common.settings();
        clock = common.clock();
        watched.forEach(room -> rooms.add(new Room(room, common)));
    }

    /// Notes whether a cluster is silent, and returns whether this notice speaks for it.
    synchronized boolean note(ClusterName cluster, boolean isSilent) {
        if (!isSilent) {
            silent.remove(cluster);
        } else if (!silent.containsKey(cluster)) {
            if (silent.isEmpty()) {
                wave = Marks.SILENCE;
            } else if (clock.elapsed()
                            .minus(lastJoined)
                            .compareTo(settings.every().multipliedBy(2))
                    > 0) {
                wave = Marks.SILENCE + "/" + clock.now();
            }
            lastJoined = clock.elapsed();
            silent.put(cluster, wave);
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

        Room(WatchedRoom room, Watch.Common common) {
            clusters = room.clusters();
            incidents = new Incidents(
                    new Messages(room.name(), "", List.of(room.name()), room.groups(), common), this, settings.every());
        }

        void round() throws InterruptedException {
            cutOff = clusters.stream().filter(silent::containsKey).toList();
            var marks = new HashMap<>(Map.of(Marks.SILENCE, settings.every()));
            cutOff.forEach(name -> marks.put(silent.getOrDefault(name, Marks.SILENCE), settings.every()));
            var fault = new Trouble(marks, cutOff.toString(), Urgency.OUTAGE);
            // While one cluster is left, it is not over, and that one gets a notice of its own.
            var faults = cutOff.isEmpty()
                    ? Map.<Topic, Trouble>of()
                    : Map.of(Topic.NETWORK, silent.size() < SEVERAL ? fault.excused() : fault);
            var _ = incidents.see(new Incidents.Look(faults, _ -> true, _ -> false, clock.elapsed(), clock.now()));
        }

        @Override
        public Optional<Explanation> explain(Incidents.Question question) {
            var names = cutOff.stream().limit(NAMED).map(ClusterName::value).collect(Collectors.joining(", "))
                    + (cutOff.size() > NAMED ? " and " + (cutOff.size() - NAMED) + " more" : "");
            var next = "diagnose on " + cutOff.getFirst();
            var rows = new ArrayList<>(List.of(
                    Report.Row.headline("I cannot reach " + names + ". That may be my own network."),
                    Report.Row.text("Several clusters went silent at once.")));
            var nextStep = List.of(
                    Report.Row.text("If their clients still work, the clusters are well. Stop and replace"
                            + " nothing. Check the network of my machine, then ask me:"),
                    Report.Row.command(next));
            rows.addAll(nextStep);
            return Optional.of(Explanation.of(question.fault(), Report.of(rows).offering(List.of(next)))
                    .advising(nextStep));
        }

        @Override
        public String state(Topic topic) {
            return "I reach the clusters again.";
        }
    }
}
