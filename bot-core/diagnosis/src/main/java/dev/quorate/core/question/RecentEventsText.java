package dev.quorate.core.question;

import dev.quorate.core.assessment.members.ReachabilityText;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.finding.Report;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The part of a diagnosis that lists what the watch has seen change lately.
final class RecentEventsText {
    private static final Duration WINDOW = Duration.ofMinutes(30);
    private static final int MAX_EVENTS = 6;

    /// Ten times what etcd recommends. A busy disk that merely misses the recommendation is no news.
    private static final int SLOW_FSYNC_MILLIS = 100;

    private RecentEventsText() {}

    /// Returns no rows if the watch has seen nothing change. A slow moment of a disk is listed only where it may
    /// explain a fault.
    static List<Report.Row> of(ClusterState seen, boolean hasFault) {
        var events = new ArrayList<>(seen.exam().past().since(seen.at().minus(WINDOW)));
        if (hasFault) {
            seen.exam().past().members().keySet().stream()
                    .sorted(Comparator.comparing(Address::value))
                    .forEach(host -> findSlowestFsync(host, seen).ifPresent(events::add));
            events.sort(Comparator.comparingLong(event -> event.at().getEpochSecond()));
        }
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

    private static Optional<Past.Event> findSlowestFsync(Address host, ClusterState seen) {
        return Optional.ofNullable(seen.exam().past().members().get(host)).stream()
                .flatMap(course -> course.recent().stream())
                .filter(point -> point.fsyncMillis() > SLOW_FSYNC_MILLIS
                        && point.at().isAfter(seen.at().minus(WINDOW)))
                .max(Comparator.comparingInt(Past.Point::fsyncMillis))
                .map(point -> new Past.Event(
                        point.at(),
                        "fsync on " + host + " rose to " + Amounts.duration(Duration.ofMillis(point.fsyncMillis()))
                                + "."));
    }

    /// Without what has changed since the watch's last check, the list could contradict the diagnosis above it.
    private static List<Past.Event> findUnwatchedChanges(ClusterState seen) {
        var changed = seen.endpoints().stream()
                .filter(view -> differsFromWatch(view, seen))
                .toList();
        return ReachabilityText.describeChanges(changed, seen).stream()
                .map(text -> new Past.Event(seen.at(), text))
                .toList();
    }

    private static boolean differsFromWatch(EndpointView view, ClusterState seen) {
        var course = seen.exam().past().members().get(seen.nameOf(view));
        return course != null
                && !course.recent().isEmpty()
                && course.recent().getLast().up() != (view instanceof EndpointView.Answered);
    }
}
