package dev.quorate.core.intake;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.Episode;
import dev.quorate.core.notice.HistoryText;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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

    /// The incident that began last, with its runs. It may be open. A lesser fault that began during an incident
    /// does not take its place. Trouble with the backups counts only if nothing else is among the newest.
    Optional<IncidentSummary> findLatest(IncomingMessage incoming, ClusterName cluster) {
        var all = listNewest(incoming, cluster).stream()
                .map(IncidentSummary::incident)
                .filter(one -> !one.topic().isHousekeeping())
                .toList();
        var newest = all.stream()
                .filter(one -> !one.isAboutBackups() || all.stream().allMatch(Incident::isAboutBackups))
                .toList();
        return newest.stream()
                .filter(one -> one.equals(newest.getFirst())
                        || wasOpenAt(one, newest.getFirst().opened().since()))
                .max(Incident.BY_GRAVITY)
                .map(this::summarizeWithRuns);
    }

    /// What "the incident" means in a room: the latest one, unless it is over and a repair without one came later.
    /// No repair is hidden by trouble with the backups.
    Optional<Episode> findLatestEpisode(IncomingMessage incoming, ClusterName cluster) {
        var incident = findLatest(incoming, cluster);
        var repair = recorder.auditRecord().runs(cluster).stream()
                .limit(HistoryText.MAX_RUNS)
                .map(recorder::progress)
                .filter(run -> run.state().isOver() && run.hasChangedAnything())
                .findFirst()
                .filter(run -> incident.stream()
                        .allMatch(one -> one.incident().isAboutBackups() || endedBefore(one.incident(), run)));
        return repair.map(run -> toEpisode(incoming, run)).or(() -> incident);
    }

    private static boolean wasOpenAt(Incident incident, Instant time) {
        return incident.end().stream().allMatch(end -> end.since().isAfter(time));
    }

    private static boolean endedBefore(Incident incident, RunProgress run) {
        return !incident.isOpen()
                && incident.lastEventAt().isBefore(run.request().posted());
    }

    /// Finds an incident by its id, or else by the id of one of its plans, or else a run without an incident.
    Optional<Episode> findEpisode(IncomingMessage incoming, String word) {
        var id = word.toLowerCase(Locale.ROOT);
        return findById(incoming, word)
                .<Episode>map(found -> found)
                .or(() -> rooms.clusters(incoming).stream()
                        .flatMap(cluster -> recorder.auditRecord().runs(cluster).stream())
                        .filter(run -> run.value().equals(id)
                                || (id.length() >= Digest.SHORTEST
                                        && run.value().contains("-" + id)))
                        .findFirst()
                        .map(run -> toEpisode(incoming, recorder.progress(run))));
    }

    private Episode toEpisode(IncomingMessage incoming, RunProgress run) {
        return incidents.openDuring(run.run()).stream()
                .map(this::read)
                .filter(incident -> rooms.mayShow(incoming, incident) && !incident.isAboutBackups())
                .max(Incident.BY_GRAVITY)
                .<Episode>map(this::summarizeWithRuns)
                .orElseGet(() -> new RunRecap(run, recorder.entries(run.run())));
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
        return IncidentSummary.read(incident, recorder::entries);
    }

    private Incident read(IncidentId id) {
        return new Incident(incidents.entries(id));
    }
}
