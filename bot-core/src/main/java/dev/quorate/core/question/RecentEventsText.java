package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Past;
import dev.quorate.core.cluster.ReachabilityText;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.finding.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The part of a diagnosis that lists what the watch has seen change lately.
final class RecentEventsText {
    private static final Duration WINDOW = Duration.ofMinutes(30);
    private static final int MAX_EVENTS = 6;

    private RecentEventsText() {}

    /// Returns no rows if the watch has seen nothing change.
    static List<Report.Row> of(ClusterState seen) {
        var events = new ArrayList<>(seen.exam().past().since(seen.at().minus(WINDOW)));
        if (events.isEmpty()) {
            return List.of();
        }
        events.addAll(findUnwatchedChanges(seen));
        var title = events.size() > MAX_EVENTS
                ? "Recent events (the last " + MAX_EVENTS + " of " + events.size() + "):"
                : "Recent events:";
        var rows = new ArrayList<>(List.of(Report.Row.GAP, Report.Row.text(title)));
        events.stream()
                .skip(Math.max(0, events.size() - MAX_EVENTS))
                .forEach(event -> rows.add(Report.Row.columns(Utc.clock(event.at()) + "  " + event.text())));
        return rows;
    }

    /// Without what has changed since the watch's last check, the list could contradict the diagnosis above it.
    private static List<Past.Event> findUnwatchedChanges(ClusterState seen) {
        var changed = seen.endpoints().stream()
                .filter(view -> differsFromWatch(view, seen.exam().past()))
                .toList();
        return ReachabilityText.describeChanges(changed).stream()
                .map(text -> new Past.Event(seen.at(), text))
                .toList();
    }

    private static boolean differsFromWatch(EndpointView view, Past past) {
        var course = past.members().get(view.endpoint().address());
        return course != null
                && !course.recent().isEmpty()
                && course.recent().getLast().up() != (view instanceof EndpointView.Answered);
    }
}
