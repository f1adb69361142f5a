package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.port.Clock;
import dev.quorate.core.watch.polling.FaultKeys;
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

    private static final int MIN_SILENT_CLUSTERS = 2;
    private static final int MAX_NAMED_CLUSTERS = 8;

    /// Each silent cluster, with the fault key of those that went silent at about the same time.
    private final Map<ClusterName, String> silentClusters = new ConcurrentHashMap<>();

    private final List<RoomWatch> rooms = new ArrayList<>();
    private final WatchSettings settings;
    private final Clock clock;
    private String currentFaultKey = FaultKeys.SILENCE;
    private Duration lastJoined = Duration.ZERO;

    BotNetworkWatch(List<WatchedRoom> watched, Watch.SharedParts sharedParts) {
        settings = sharedParts.settings();
        clock = sharedParts.clock();
        watched.forEach(room -> rooms.add(new RoomWatch(room, sharedParts)));
    }

    /// Notes whether a cluster is silent, and returns whether this notice speaks for it.
    synchronized boolean noteSilence(ClusterName cluster, boolean isSilent) {
        if (!isSilent) {
            silentClusters.remove(cluster);
        } else if (!silentClusters.containsKey(cluster)) {
            var sinceLast = clock.elapsed().minus(lastJoined);
            if (silentClusters.isEmpty()) {
                currentFaultKey = FaultKeys.SILENCE;
            } else if (sinceLast.compareTo(settings.every().multipliedBy(2)) > 0) {
                currentFaultKey = FaultKeys.SILENCE + "/" + clock.now();
            }
            lastJoined = clock.elapsed();
            silentClusters.put(cluster, currentFaultKey);
        }
        return isSilent && silentClusters.size() >= MIN_SILENT_CLUSTERS;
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
        private List<ClusterName> cutOffClusters = List.of();

        RoomWatch(WatchedRoom room, Watch.SharedParts sharedParts) {
            clusters = room.clusters();
            var notifier = new IncidentNotifier(
                    room.name(), "", List.of(room.name()), room.groups(), PodNames.NONE, sharedParts);
            faultEscalator = new FaultEscalator(notifier, this, settings.every());
        }

        void runRound() throws InterruptedException {
            cutOffClusters =
                    clusters.stream().filter(silentClusters::containsKey).toList();
            var marks = new HashMap<>(Map.of(FaultKeys.SILENCE, settings.every()));
            cutOffClusters.forEach(
                    name -> marks.put(silentClusters.getOrDefault(name, FaultKeys.SILENCE), settings.every()));
            var fault = ActiveFault.of(marks, cutOffClusters.toString(), Urgency.OUTAGE);
            // While one cluster is left, it is not over, and that one gets a notice of its own.
            var faults = cutOffClusters.isEmpty()
                    ? Map.<IncidentTopic, ActiveFault>of()
                    : Map.of(
                            IncidentTopic.NETWORK,
                            silentClusters.size() < MIN_SILENT_CLUSTERS ? fault.asExcused() : fault);
            var _ = faultEscalator.evaluate(
                    new FaultEscalator.Round(faults, _ -> true, _ -> false, clock.elapsed(), clock.now()));
        }

        @Override
        public Optional<FaultExplanation> explain(FaultEscalator.FaultToExplain subject) {
            var names = cutOffClusters.stream()
                            .limit(MAX_NAMED_CLUSTERS)
                            .map(ClusterName::value)
                            .collect(Collectors.joining(", "))
                    + (cutOffClusters.size() > MAX_NAMED_CLUSTERS
                            ? " and " + (cutOffClusters.size() - MAX_NAMED_CLUSTERS) + " more"
                            : "");
            var next = "diagnose on " + cutOffClusters.getFirst();
            var rows = new ArrayList<>(List.of(
                    Report.Row.headline("I cannot reach " + names + ". The cause may be my own network."),
                    Report.Row.text("Several clusters stopped answering at the same time.")));
            var nextStep = List.of(
                    Report.Row.text(
                            "If their clients still work, the clusters are fine. Do not stop or replace any member."
                                    + " Check the network of my machine, then ask me:"),
                    Report.Row.command(next));
            rows.addAll(nextStep);
            return Optional.of(
                    FaultExplanation.of(subject.fault(), Report.of(rows).offering(List.of(next)))
                            .withNextStep(nextStep));
        }

        @Override
        public String describeState(IncidentTopic topic) {
            return "I can reach the clusters again.";
        }
    }
}
