package dev.quorate.http.page;

import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the watch remembers of a cluster: its quorum, who was up and who led, some charts, and what changed.
///
/// - `lanes`: one, or none without a reading in the range
/// - `rangeChosen`: whether the range is not the default. A phone then shows the charts unfolded
/// - `onlySizes`: whether the range is so long that only the database's size fills it
record ClusterHistoryView(
        List<HistoryRange.Choice> ranges,
        boolean rangeChosen,
        boolean onlySizes,
        List<TimelineView> lanes,
        List<Chart> charts,
        List<Event> events) {

    private static final int MAX_EVENTS = 8;

    /// An outage of seconds must still be seen in an hour.
    private static final double MIN_BAR_WIDTH = 0.008;

    /// Readings that are further apart have a time without a bot between them.
    private static final long MAX_GAP_SECONDS = 180;

    record Event(String at, String text) {}

    /// What a row shows from this second on.
    private record Sample(long second, RowState state) {}

    /// Says "no answer", not "down": a member that rejects the bot, or defragments, has no reading either.
    private enum RowState {
        QUORUM("has quorum", Badge.GOOD),
        NO_QUORUM("no quorum", Badge.BAD),
        LEADER("leader", "lead"),
        UP("up", Badge.GOOD),
        WITHOUT_QUORUM("up, no quorum", Badge.WARN),
        NOT_SERVING("not serving", Badge.WARN),
        NO_ANSWER("no answer", Badge.BAD);

        private final String label;
        private final String tone;

        RowState(String label, String tone) {
            this.label = label;
            this.tone = tone;
        }

        boolean isFault() {
            return tone.equals(Badge.BAD) || tone.equals(Badge.WARN);
        }
    }

    static ClusterHistoryView of(Past past, HistoryRange range, SiteLink page, Instant now) {
        var from = now.getEpochSecond() - range.seconds();
        var recent = pointsByMember(past, Past.Course::recent, from);
        var sizes = pointsByMember(past, ClusterHistoryView::sizePoints, from);
        ToLongFunction<Past.Point> dbBytes = point -> point.dbBytes() > 0 ? point.dbBytes() : Past.Point.NOT_READ;
        var charts = Stream.of(
                Chart.of(
                        "Response time",
                        recent,
                        Past.Point::answerMillis,
                        Chart.Unit.MILLIS,
                        _ -> MAX_GAP_SECONDS,
                        now),
                Chart.of(
                        "WAL fsync, 99th percentile",
                        recent,
                        Past.Point::fsyncMillis,
                        Chart.Unit.MILLIS,
                        _ -> MAX_GAP_SECONDS,
                        now),
                Chart.of("Database size", sizes, dbBytes, Chart.Unit.BYTES, maxGapOfSizes(past), now));
        return new ClusterHistoryView(
                past.members().isEmpty() ? List.of() : range.listChoices(page),
                range != HistoryRange.HOUR,
                range.exceedsReadings(),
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

    /// Before the recent readings, sizes are kept ever further apart. Their closest pair tells how far.
    private static LongUnaryOperator maxGapOfSizes(Past past) {
        var courses = past.members().values();
        var recentFrom = courses.stream()
                .flatMap(course -> course.recent().stream().limit(1))
                .mapToLong(Past.Point::second)
                .max()
                .orElse(Long.MAX_VALUE);
        var interval = courses.stream()
                .mapToLong(course -> shortestInterval(course.sizes()))
                .max()
                .orElse(0);
        return second -> second < recentFrom ? Math.max(MAX_GAP_SECONDS, 3 * interval) : MAX_GAP_SECONDS;
    }

    private static long shortestInterval(List<Past.Point> points) {
        return IntStream.range(1, points.size())
                .mapToLong(at -> points.get(at).second() - points.get(at - 1).second())
                .min()
                .orElse(0);
    }

    /// The few old points, then the many recent ones.
    private static List<Past.Point> sizePoints(Past.Course course) {
        var recent = course.recent();
        var recentFrom = recent.isEmpty() ? Long.MAX_VALUE : recent.getFirst().second();
        var older = course.sizes().stream().filter(point -> point.second() < recentFrom);
        return Stream.concat(older, recent.stream()).toList();
    }

    private static SortedMap<String, List<Past.Point>> pointsByMember(
            Past past, Function<Past.Course, List<Past.Point>> points, long from) {
        var courses = new TreeMap<String, List<Past.Point>>();
        past.members()
                .forEach((host, course) -> courses.put(
                        host.value(),
                        points.apply(course).stream()
                                .filter(point -> point.second() >= from)
                                .toList()));
        return courses;
    }

    private static TimelineView buildTimeline(SortedMap<String, List<Past.Point>> members, Chart.TimeWindow window) {
        var quorum = deriveQuorum(members);
        var rows = new LinkedHashMap<String, List<Sample>>();
        rows.put(
                "Quorum",
                quorum.entrySet().stream()
                        .map(at -> new Sample(at.getKey(), at.getValue()))
                        .toList());
        members.forEach((name, points) -> rows.put(name, listSamples(points, quorum)));
        var tracks = new ArrayList<TimelineView.Track>();
        var sentences = new ArrayList<String>();
        rows.forEach((name, samples) -> {
            var states = samples.stream().map(sample -> sample.state().label).distinct();
            sentences.add(name + ": " + states.collect(Collectors.joining("; ")) + ".");
            tracks.add(new TimelineView.Track(name, buildBars(samples, window)));
        });
        return new TimelineView(tracks, window.ticks(), String.join(" ", sentences));
    }

    /// The cluster has a quorum while any member serves. If none answers, the bot itself may be cut off.
    private static SortedMap<Long, RowState> deriveQuorum(Map<String, List<Past.Point>> members) {
        var readings = new TreeMap<Long, Map<String, Past.Point>>();
        members.forEach((name, points) -> points.forEach(point ->
                readings.computeIfAbsent(point.second(), _ -> new HashMap<>()).put(name, point)));
        var latest = new HashMap<String, Past.Point>();
        var quorum = new TreeMap<Long, RowState>();
        readings.forEach((second, points) -> {
            latest.putAll(points);
            latest.values().removeIf(point -> second - point.second() > MAX_GAP_SECONDS);
            // Where the range begins, the members that serve may not have had their first reading yet.
            var isComplete = latest.size() == members.size() || second - readings.firstKey() > MAX_GAP_SECONDS;
            if (latest.values().stream().anyMatch(Past.Point::serves)) {
                quorum.put(second, RowState.QUORUM);
            } else if (isComplete) {
                quorum.put(
                        second,
                        latest.values().stream().anyMatch(Past.Point::up) ? RowState.NO_QUORUM : RowState.NO_ANSWER);
            }
        });
        return quorum;
    }

    private static List<Sample> listSamples(List<Past.Point> points, Map<Long, RowState> quorum) {
        return points.stream()
                .map(point ->
                        new Sample(point.second(), stateOf(point, quorum.get(point.second()) == RowState.NO_QUORUM)))
                .toList();
    }

    private static RowState stateOf(Past.Point point, boolean isQuorumLost) {
        if (point.serves()) {
            return point.leader() ? RowState.LEADER : RowState.UP;
        }
        if (!point.up()) {
            return RowState.NO_ANSWER;
        }
        return isQuorumLost ? RowState.WITHOUT_QUORUM : RowState.NOT_SERVING;
    }

    /// A reading holds until the next, unless no bot was watching in between.
    /// Faults are drawn last, since they may be widened over their neighbors.
    private static List<TimelineView.Bar> buildBars(List<Sample> samples, Chart.TimeWindow window) {
        var bars = new ArrayList<TimelineView.Bar>();
        var faults = new ArrayList<TimelineView.Bar>();
        var from = 0;
        for (var to = 1; to <= samples.size(); to++) {
            var first = samples.get(from);
            var state = first.state();
            var last = samples.get(to - 1).second();
            var isGap = to < samples.size() && samples.get(to).second() - last > MAX_GAP_SECONDS;
            if (to == samples.size() || isGap || samples.get(to).state() != state) {
                var begin = window.fractionAt(first.second());
                var end = to == samples.size()
                        ? 1
                        : window.fractionAt(isGap ? last : samples.get(to).second());
                // The first stretch began before the history did.
                var labels = from == 0
                        ? List.of(state.label)
                        : List.of(
                                state.label + " from " + Utc.clock(Instant.ofEpochSecond(first.second())), state.label);
                if (state.isFault()) {
                    faults.add(TimelineView.Bar.of(Math.min(begin, end - MIN_BAR_WIDTH), end, state.tone, labels));
                } else {
                    bars.add(TimelineView.Bar.of(begin, end, state.tone, labels));
                }
                from = to;
            }
        }
        bars.addAll(faults);
        return bars;
    }
}
