package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.port.Clock;
import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.IncidentTopic;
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
final class BotNetworkWatch {

    private static final int SEVERAL = 2;
    private static final int NAMED = 8;

    /// Each silent cluster, with the fault key of those that went silent at about the same time.
    private final Map<ClusterName, String> silent = new ConcurrentHashMap<>();

    private final List<RoomWatch> rooms = new ArrayList<>();
    private final WatchSettings settings;
    private final Clock clock;
    private String wave = FaultKeys.SILENCE;
    private Duration lastJoined = Duration.ZERO;

    BotNetworkWatch(List<WatchedRoom> watched, Watch.SharedParts sharedParts) {
        settings = sharedParts.settings();
        clock = sharedParts.clock();
        watched.forEach(room -> rooms.add(new RoomWatch(room, sharedParts)));
    }

    /// Notes whether a cluster is silent, and returns whether this notice speaks for it.
    synchronized boolean noteSilence(ClusterName cluster, boolean isSilent) {
        if (!isSilent) {
            silent.remove(cluster);
        } else if (!silent.containsKey(cluster)) {
            var sinceLast = clock.elapsed().minus(lastJoined);
            if (silent.isEmpty()) {
                wave = FaultKeys.SILENCE;
            } else if (sinceLast.compareTo(settings.every().multipliedBy(2)) > 0) {
                wave = FaultKeys.SILENCE + "/" + clock.now();
            }
            lastJoined = clock.elapsed();
            silent.put(cluster, wave);
        }
        return isSilent && silent.size() >= SEVERAL;
    }

    void runRound() throws InterruptedException {
        for (var room : rooms) {
            room.runRound();
        }
    }

    /// A room learns only of its own clusters.
    private final class RoomWatch implements FaultEscalator.Explainer {
        private final List<ClusterName> clusters;
        private final FaultEscalator faultEscalator;
        private List<ClusterName> cutOff = List.of();

        RoomWatch(WatchedRoom room, Watch.SharedParts sharedParts) {
            clusters = room.clusters();
            var notifier = new IncidentNotifier(room.name(), "", List.of(room.name()), room.groups(), sharedParts);
            faultEscalator = new FaultEscalator(notifier, this, settings.every());
        }

        void runRound() throws InterruptedException {
            cutOff = clusters.stream().filter(silent::containsKey).toList();
            var marks = new HashMap<>(Map.of(FaultKeys.SILENCE, settings.every()));
            cutOff.forEach(name -> marks.put(silent.getOrDefault(name, FaultKeys.SILENCE), settings.every()));
            var fault = new ActiveFault(marks, cutOff.toString(), Urgency.OUTAGE);
            // While one cluster is left, it is not over, and that one gets a notice of its own.
            var faults = cutOff.isEmpty()
                    ? Map.<IncidentTopic, ActiveFault>of()
                    : Map.of(IncidentTopic.NETWORK, silent.size() < SEVERAL ? fault.asExcused() : fault);
            var _ = faultEscalator.evaluate(
                    new FaultEscalator.Round(faults, _ -> true, _ -> false, clock.elapsed(), clock.now()));
        }

        @Override
        public Optional<FaultExplanation> explain(FaultEscalator.FaultToExplain subject) {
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
            return Optional.of(
                    FaultExplanation.of(subject.fault(), Report.of(rows).offering(List.of(next)))
                            .withNextStep(nextStep));
        }

        @Override
        public String describeState(IncidentTopic topic) {
            return "I reach the clusters again.";
        }
    }
}
