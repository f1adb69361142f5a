package dev.quorate.core.intake;

import dev.quorate.core.command.Topic;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Episode;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.Recap;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The newest incident or repair of a cluster, as a question about the situation needs it.
///
/// - `openSince`: when the fault was first seen, while the incident is open
/// - `lastRun`: the newest of its runs that has started
record RecentEpisode(Recap recap, Instant updated, Optional<Instant> openSince, Optional<RunProgress> lastRun) {
    /// For how long it belongs to the answer to `are we ok`.
    static final Duration JUST_NOW = Duration.ofHours(3);

    /// For how long it answers a question that does not ask for a cause or for leftovers.
    static final Duration LATELY = Duration.ofDays(1);

    static RecentEpisode of(Episode episode) {
        return switch (episode) {
            case IncidentSummary(var incident, var runs) ->
                new RecentEpisode(
                        episode.recap(),
                        incident.lastEventAt(),
                        incident.isOpen() ? Optional.of(incident.opened().since()) : Optional.empty(),
                        runs.reversed().stream()
                                .filter(RunRecap::hasStarted)
                                .map(RunRecap::run)
                                .findFirst());
            case RunRecap(var run, _) ->
                new RecentEpisode(episode.recap(), run.updated(), Optional.empty(), Optional.of(run));
        };
    }

    /// Returns the lines of the recap that answer this topic, below the one that says which incident is meant.
    List<Report.Row> rowsOn(Topic topic) {
        var parts = switch (topic) {
            case STATE, URGENCY, RESOURCES, OLD_DATA, RISK -> List.of(Recap.Part.LEFT_TO_DO);
            case CAUSE -> List.of(Recap.Part.CAUSE);
            case CLIENTS -> List.of(Recap.Part.IMPACT);
            case DATA, RESTORE -> List.of(Recap.Part.DATA);
            case HISTORY, STEPS, HOSTS, UNDO, APPROVAL, COMMANDS -> List.of(Recap.Part.REPAIR);
            case DURATION -> List.of(Recap.Part.IMPACT, Recap.Part.REPAIR);
            case PLAN -> List.of(Recap.Part.CAUSE, Recap.Part.REPAIR, Recap.Part.DATA);
            case ALL -> List.of(Recap.Part.values());
        };
        return Stream.concat(Stream.of(Recap.Part.STATE), parts.stream())
                .distinct()
                .map(recap::toLine)
                .map(Report.Row::text)
                .toList();
    }

    /// An open incident is always recent.
    boolean isWithin(Duration time, Instant now) {
        return openSince.isPresent() || now.isBefore(updated.plus(time));
    }
}
