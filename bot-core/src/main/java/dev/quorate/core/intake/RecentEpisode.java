package dev.quorate.core.intake;

import dev.quorate.core.notice.Episode;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The newest incident or repair of a cluster, as a question about the situation needs it.
///
/// - `openSince`: when the fault was first seen, while the incident is open
/// - `lastRun`: the newest of its runs that has started
record RecentEpisode(List<String> lines, Instant updated, Optional<Instant> openSince, Optional<RunProgress> lastRun) {
    /// For how long it belongs to the answer to `are we ok`.
    static final Duration JUST_NOW = Duration.ofHours(3);

    /// For how long it answers a question that does not ask for a cause or for leftovers.
    static final Duration LATELY = Duration.ofDays(1);

    RecentEpisode {
        lines = List.copyOf(lines);
    }

    static RecentEpisode of(Episode episode) {
        return switch (episode) {
            case IncidentSummary(var incident, var runs) ->
                new RecentEpisode(
                        episode.recapLines(),
                        incident.lastEventAt(),
                        incident.isOpen() ? Optional.of(incident.opened().since()) : Optional.empty(),
                        runs.reversed().stream()
                                .filter(RunRecap::hasStarted)
                                .map(RunRecap::run)
                                .findFirst());
            case RunRecap(var run, _) ->
                new RecentEpisode(episode.recapLines(), run.updated(), Optional.empty(), Optional.of(run));
        };
    }

    /// An open incident is always recent.
    boolean isWithin(Duration time, Instant now) {
        return openSince.isPresent() || now.isBefore(updated.plus(time));
    }
}
