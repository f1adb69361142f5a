package dev.quorate.core.intake;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.HistoryText;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.port.IncomingMessage;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.recording.RunRecorder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the incidents of the audit record that a room may see.
public record IncidentLookup(IncidentRecord incidents, RoomDirectory rooms, RunRecorder recorder) {

    /// The newest of a cluster, with those in which the bot could not reach the room's clusters.
    List<IncidentSummary> listNewest(IncomingMessage incoming, ClusterName cluster) {
        return Stream.of(cluster.value(), "")
                .flatMap(name -> incidents.ofCluster(name).stream().limit(HistoryText.MAX_INCIDENTS))
                .map(this::read)
                .filter(incident -> rooms.mayShow(incoming, incident))
                .sorted(Comparator.comparing(
                                (Incident incident) -> incident.opened().since())
                        .reversed())
                .limit(HistoryText.MAX_INCIDENTS)
                .map(incident -> new IncidentSummary(incident, List.of()))
                .toList();
    }

    Optional<IncidentSummary> findById(IncomingMessage incoming, String word) {
        return incidents.all().stream()
                .filter(id -> id.matches(word))
                .map(this::read)
                .filter(incident -> rooms.mayShow(incoming, incident))
                .findFirst()
                .map(this::summarizeWithRuns);
    }

    private IncidentSummary summarizeWithRuns(Incident incident) {
        var runs = incident.requestedPlans().stream().map(plan -> recorder.progress(plan.run()));
        return new IncidentSummary(incident, runs.toList());
    }

    private Incident read(IncidentId id) {
        return new Incident(incidents.entries(id));
    }
}
