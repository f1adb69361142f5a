package dev.quorate.http.page;

import dev.quorate.core.cluster.Past;
import dev.quorate.core.cluster.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// What the watch remembers of a cluster: who was up and who led, a chart for each figure, and what changed.
///
/// - `lanes`: one, or none before the first reading
record ClusterHistoryView(List<TimelineView> lanes, List<Chart> charts, List<Event> events) {

    private static final int MAX_EVENTS = 8;

    /// An outage of seconds must still be seen in an hour.
    private static final double MIN_BAR_WIDTH = 0.008;

    /// Readings that are further apart have a time without a bot between them.
    private static final long MAX_GAP_SECONDS = 180;

    record Event(String at, String text) {}

    static ClusterHistoryView of(Past past, Instant now) {
        var recent = pointsByMember(past, Past.Course::recent);
        var sizes = pointsByMember(past, ClusterHistoryView::sizePoints);
        ToLongFunction<Past.Point> dbBytes = point -> point.dbBytes() > 0 ? point.dbBytes() : Past.Point.NOT_READ;
        var charts = Stream.of(
                Chart.of("Time to answer", recent, Past.Point::answerMillis, Chart.Unit.MILLIS, now),
                Chart.of("fsync, 99th percentile", recent, Past.Point::fsyncMillis, Chart.Unit.MILLIS, now),
                Chart.of("Database size", sizes, dbBytes, Chart.Unit.BYTES, now));
        return new ClusterHistoryView(
                Chart.TimeWindow.of(recent, now).map(window -> buildTimeline(recent, window)).stream()
                        .toList(),
                charts.flatMap(Optional::stream).toList(),
                past.events().reversed().stream()
                        .limit(MAX_EVENTS)
                        .map(event -> new Event(formatTime(event.at(), now), event.text()))
                        .toList());
    }

    private static String formatTime(Instant at, Instant now) {
        return at.plus(Duration.ofHours(20)).isBefore(now) ? Utc.day(at) : Utc.clock(at);
    }

    /// The few old points, then the many recent ones.
    private static List<Past.Point> sizePoints(Past.Course course) {
        var recent = course.recent();
        var recentFrom = recent.isEmpty() ? Long.MAX_VALUE : recent.getFirst().second();
        var older = course.sizes().stream().filter(point -> point.second() < recentFrom);
        return Stream.concat(older, recent.stream()).toList();
    }

    private static SortedMap<String, List<Past.Point>> pointsByMember(
            Past past, Function<Past.Course, List<Past.Point>> points) {
        var courses = new TreeMap<String, List<Past.Point>>();
        past.members().forEach((host, course) -> courses.put(host.value(), points.apply(course)));
        return courses;
    }

    private static TimelineView buildTimeline(SortedMap<String, List<Past.Point>> members, Chart.TimeWindow window) {
        var tracks = new ArrayList<TimelineView.Track>();
        var sentences = new ArrayList<String>();
        members.forEach((name, points) -> {
            var up = points.stream().filter(Past.Point::up).count();
            sentences.add(name + " was up in " + up + " of " + RichText.formatCount(points.size(), "reading") + ".");
            tracks.add(new TimelineView.Track(name, buildBars(points, window)));
        });
        return new TimelineView(tracks, window.ticks(), String.join(" ", sentences));
    }

    /// A reading holds until the next, unless no bot was watching in between.
    /// Outages are drawn last, since they may be widened over their neighbors.
    private static List<TimelineView.Bar> buildBars(List<Past.Point> points, Chart.TimeWindow window) {
        var up = new ArrayList<TimelineView.Bar>();
        var down = new ArrayList<TimelineView.Bar>();
        var from = 0;
        for (var to = 1; to <= points.size(); to++) {
            var first = points.get(from);
            var last = points.get(to - 1).second();
            var isGap = to < points.size() && points.get(to).second() - last > MAX_GAP_SECONDS;
            if (to == points.size() || isGap || !stateLabel(points.get(to)).equals(stateLabel(first))) {
                var begin = window.fractionAt(first.second());
                var end = to == points.size()
                        ? 1
                        : window.fractionAt(isGap ? last : points.get(to).second());
                // The first stretch began before the history did.
                var labels = from == 0
                        ? List.of(stateLabel(first))
                        : List.of(stateLabel(first) + " from " + Utc.clock(first.at()), stateLabel(first));
                if (first.up()) {
                    up.add(TimelineView.Bar.of(begin, end, first.leader() ? "lead" : Badge.GOOD, labels));
                } else {
                    down.add(TimelineView.Bar.of(Math.min(begin, end - MIN_BAR_WIDTH), end, Badge.BAD, labels));
                }
                from = to;
            }
        }
        up.addAll(down);
        return up;
    }

    /// Says "no answer", not "down": a member that rejects the bot, or defragments, has no reading either.
    private static String stateLabel(Past.Point point) {
        return !point.up() ? "no answer" : point.leader() ? "leader" : "up";
    }
}
