package dev.quorate.http.page;

import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// One figure of all members over time, as SVG paths. The scale begins at zero.
///
/// - `top`, `middle`: the values at the upper edge and halfway there
record Chart(String title, String top, String middle, List<Series> series, List<TimelineView.Tick> ticks) {

    /// The `viewBox` of the template.
    private static final int WIDTH = 600;

    private static final int HEIGHT = 200;

    /// How many line styles the style sheet has.
    private static final int LINE_STYLES = 5;

    /// - `last`: the newest value; `peak`: the highest
    record Series(String name, int lineStyle, String path, String last, String peak) {}

    enum Unit {
        MILLIS,
        BYTES;

        String format(long value) {
            return switch (this) {
                case MILLIS -> Amounts.duration(Duration.ofMillis(value));
                case BYTES -> Amounts.bytes(value);
            };
        }

        /// A round value above this one, whose half is round too.
        long axisTopFor(long value) {
            var steps = switch (this) {
                case MILLIS ->
                    LongStream.iterate(10, ten -> ten * 10)
                            .limit(12)
                            .flatMap(ten -> LongStream.of(ten, 2 * ten, 4 * ten, 6 * ten));
                case BYTES ->
                    LongStream.of(1L << 10, 1L << 20, 1L << 30, 1L << 40)
                            .flatMap(unit -> LongStream.of(2, 4, 6, 10, 20, 40, 60, 100, 200, 400, 600, 1024)
                                    .map(count -> count * unit));
            };
            return steps.filter(step -> step > value + value / 20).findFirst().orElse(value);
        }
    }

    /// From the first reading until now, in seconds since 1970.
    record TimeWindow(long from, long to) {
        private static final long MIN_SECONDS = 60;
        private static final long DAY_SECONDS = 86_400;

        static Optional<TimeWindow> of(Map<String, List<Past.Point>> members, Instant now) {
            var to = now.getEpochSecond();
            return members.values().stream()
                    .flatMap(List::stream)
                    .map(Past.Point::second)
                    .min(Long::compare)
                    .map(first -> new TimeWindow(Math.min(first, to - MIN_SECONDS), to));
        }

        double fractionAt(long second) {
            return Math.clamp((double) (second - from) / (to - from), 0, 1);
        }

        /// At most three round times, and `now`. None is so near an end that its label would not fit.
        List<TimelineView.Tick> ticks() {
            var step = LongStream.of(30, 60, 120, 180, 300, 600, 900, 1200, 1800, 3600, 7200, 10_800, 21_600, 43_200)
                    .filter(seconds -> 4 * seconds > to - from)
                    .findFirst()
                    .orElse(DAY_SECONDS);
            var pattern = step < 60 ? "HH:mm:ss" : step < DAY_SECONDS ? "HH:mm" : "MMM d";
            var format = DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(ZoneOffset.UTC);
            var round = LongStream.iterate(
                            Math.ceilDiv(from, step) * step, second -> second < to, second -> second + step)
                    .filter(second -> fractionAt(second) > 0.06 && fractionAt(second) < 0.8)
                    .mapToObj(second ->
                            TimelineView.Tick.of(fractionAt(second), format.format(Instant.ofEpochSecond(second))));
            return Stream.concat(round, Stream.of(TimelineView.Tick.of(1, "now")))
                    .toList();
        }
    }

    /// Empty if the figure was never read. `maxGapAfter` says how many seconds after a reading the line may go on.
    static Optional<Chart> of(
            String title,
            SortedMap<String, List<Past.Point>> members,
            ToLongFunction<Past.Point> figure,
            Unit unit,
            LongUnaryOperator maxGapAfter,
            Instant now) {
        ToLongFunction<Past.Point> read = point -> point.up() ? figure.applyAsLong(point) : Past.Point.NOT_READ;
        var highest = peakValue(members.values().stream().flatMap(List::stream).toList(), read);
        return TimeWindow.of(members, now).filter(_ -> highest >= 0).map(window -> {
            var top = unit.axisTopFor(highest);
            var series = new ArrayList<Series>();
            members.forEach((name, points) -> series.add(new Series(
                    name,
                    series.size() % LINE_STYLES,
                    svgPath(points, read, maxGapAfter, window, top),
                    lastValueText(points, read, unit),
                    peakValue(points, read) < 0 ? "" : unit.format(peakValue(points, read)))));
            return new Chart(title, unit.format(top), unit.format(top / 2), series, window.ticks());
        });
    }

    private static long peakValue(List<Past.Point> points, ToLongFunction<Past.Point> read) {
        return points.stream().mapToLong(read).max().orElse(Past.Point.NOT_READ);
    }

    private static String lastValueText(List<Past.Point> points, ToLongFunction<Past.Point> read, Unit unit) {
        if (!points.isEmpty() && !points.getLast().up()) {
            return "no answer";
        }
        if (!points.isEmpty() && !points.getLast().serves() && read.applyAsLong(points.getLast()) < 0) {
            return "not serving";
        }
        return points.reversed().stream()
                .map(read::applyAsLong)
                .filter(value -> value >= 0)
                .findFirst()
                .map(unit::format)
                .orElse("no data");
    }

    /// The line breaks where the member did not serve, and where the figure is missing for long. It would otherwise
    /// show a jump as a steady climb.
    private static String svgPath(
            List<Past.Point> points,
            ToLongFunction<Past.Point> read,
            LongUnaryOperator maxGapAfter,
            TimeWindow window,
            long top) {
        var path = new StringBuilder();
        var isDrawing = false;
        var joinsUntil = 0L;
        for (var point : points) {
            var value = read.applyAsLong(point);
            if (value >= 0) {
                var at = Math.round(WIDTH * window.fractionAt(point.second())) + " "
                        + Math.round(HEIGHT * (1 - (double) value / top));
                // A line of no length makes a lone reading a dot.
                path.append(isDrawing && point.second() <= joinsUntil ? "L" + at : "M" + at + "h0");
                joinsUntil = point.second() + maxGapAfter.applyAsLong(point.second());
            }
            isDrawing = value >= 0 || (isDrawing && point.serves());
        }
        return path.toString();
    }
}
