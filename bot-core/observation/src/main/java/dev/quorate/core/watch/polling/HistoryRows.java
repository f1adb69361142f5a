package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Past;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A cluster's history as the store keeps it. The first field of a row says what the row holds.
///
/// - `members`: by the endpoint that is dialed
/// - `leader`, `alarms`, `lostQuorum`: as last seen, so that the next bot notes only what has changed since
record HistoryRows(
        Map<String, Member> members,
        List<Past.Event> events,
        Optional<String> leader,
        List<Alarm.Kind> alarms,
        boolean lostQuorum,
        Optional<Past.Deletion> deletion) {

    /// [WatchStore] does not escape this character.
    private static final String SEPARATOR = "_";

    private static final long NOT_COUNTED = -1;

    record Member(Past.Course course, Duration betweenSizes) {}

    List<List<String>> toRows() {
        var rows = new ArrayList<List<String>>();
        members.forEach((endpoint, member) -> {
            rows.add(pointsRow(Stream.of("recent", endpoint), member.course().recent()));
            rows.add(pointsRow(
                    Stream.of("sizes", endpoint, member.betweenSizes().toString()),
                    member.course().sizes()));
        });
        events.forEach(event -> rows.add(List.of("event", event.at().toString(), event.text())));
        leader.ifPresent(host -> rows.add(List.of("leader", host)));
        alarms.forEach(kind -> rows.add(List.of("alarm", kind.name())));
        if (lostQuorum) {
            rows.add(List.of("no-quorum"));
        }
        deletion.ifPresent(gone -> rows.add(List.of(
                "deletion",
                gone.at().toString(),
                gone.cluster().hex(),
                toField(gone.fall().before()),
                toField(gone.fall().after()),
                String.valueOf(gone.fall().isInBulk()))));
        return rows;
    }

    /// Passes over rows of other kinds, which a later version may write.
    static HistoryRows fromRows(List<List<String>> rows) {
        var recent = new HashMap<String, List<Past.Point>>();
        rowsOfKind("recent", rows).forEach(row -> recent.put(row.get(1), parsePoints(row, 2)));
        var members = new HashMap<String, Member>();
        rowsOfKind("sizes", rows).forEach(row -> {
            var course =
                    new Past.Course(recent.getOrDefault(row.get(1), List.of()), parsePoints(row, 3), Optional.empty());
            members.put(row.get(1), new Member(course, Duration.parse(row.get(2))));
        });
        return new HistoryRows(
                members,
                rowsOfKind("event", rows)
                        .map(row -> new Past.Event(Instant.parse(row.get(1)), row.get(2)))
                        .toList(),
                rowsOfKind("leader", rows).map(row -> row.get(1)).findFirst(),
                rowsOfKind("alarm", rows)
                        .map(row -> Alarm.Kind.valueOf(row.get(1)))
                        .toList(),
                rowsOfKind("no-quorum", rows).findAny().isPresent(),
                rowsOfKind("deletion", rows).map(HistoryRows::parseDeletion).findFirst());
    }

    private static Stream<List<String>> rowsOfKind(String kind, List<List<String>> rows) {
        return rows.stream().filter(row -> row.getFirst().equals(kind));
    }

    private static List<String> pointsRow(Stream<String> first, List<Past.Point> points) {
        var fields = points.stream()
                .map(point -> toField(
                        point.second(),
                        point.up() ? 1 : 0,
                        point.leader() ? 1 : 0,
                        point.answerMillis(),
                        point.fsyncMillis(),
                        point.dbBytes(),
                        point.inUseBytes()));
        return Stream.concat(first, fields).toList();
    }

    private static List<Past.Point> parsePoints(List<String> row, int from) {
        return row.stream()
                .skip(from)
                .map(HistoryRows::parseNumbers)
                .map(of -> new Past.Point(of[0], of[1] == 1, of[2] == 1, (int) of[3], (int) of[4], of[5], of[6]))
                .toList();
    }

    private static Past.Deletion parseDeletion(List<String> row) {
        return new Past.Deletion(
                Instant.parse(row.get(1)),
                new ClusterId(Long.parseUnsignedLong(row.get(2), 16)),
                KeyFall.of(parseKeyCount(row.get(3)), parseKeyCount(row.get(4)), Boolean.parseBoolean(row.get(5))));
    }

    private static String toField(KeyCount count) {
        return toField(
                count.revision(),
                count.keys(),
                count.unleased().orElse(NOT_COUNTED),
                count.permanent().orElse(NOT_COUNTED));
    }

    private static KeyCount parseKeyCount(String field) {
        var numbers = parseNumbers(field);
        return new KeyCount(numbers[0], numbers[1], optionalCount(numbers[2]), optionalCount(numbers[3]));
    }

    private static OptionalLong optionalCount(long number) {
        return number == NOT_COUNTED ? OptionalLong.empty() : OptionalLong.of(number);
    }

    private static String toField(long... numbers) {
        return LongStream.of(numbers).mapToObj(Long::toString).collect(Collectors.joining(SEPARATOR));
    }

    private static long[] parseNumbers(String field) {
        return Stream.of(field.split(SEPARATOR, -1)).mapToLong(Long::parseLong).toArray();
    }
}
