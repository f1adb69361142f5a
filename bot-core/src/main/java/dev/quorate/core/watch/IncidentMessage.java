package dev.quorate.core.watch;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One notice in the rooms, as the store remembers it.
///
/// - `began`: when the fault was first seen; `returned`: when it began the last time, of `times`
/// - `ended`: empty while it lasts
/// - `marks`: what people were called for. Those that have ended since have a prefix
/// - `what`: its cause as last known, for when it is over
/// - `shown`: stands for the text that the rooms have; empty until they have one
record IncidentMessage(
        Topic topic,
        String id,
        Instant began,
        Instant returned,
        int times,
        Optional<Instant> ended,
        Set<String> marks,
        String what,
        String shown) {

    /// A fault key for the notice's last text, since the edits before it leave only the mildest cause.
    static final String LOST_QUORUM = "lost-quorum";

    private static final String ENDED = "ended/";
    private static final int FIXED_FIELDS = 8;

    IncidentMessage {
        marks = end(marks, _ -> ended.isPresent());
    }

    private static Set<String> end(Set<String> marks, Predicate<String> isOver) {
        return marks.stream()
                .map(mark -> (isCurrent(mark) && isOver.test(mark)) ? ENDED + mark : mark)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isCurrent(String mark) {
        return !mark.startsWith(ENDED) && !mark.equals(LOST_QUORUM) && !mark.equals(Marks.ONLY_ALERTS);
    }

    static IncidentMessage of(Topic topic, String id, Instant began, Set<String> marks, String what) {
        return new IncidentMessage(topic, id, began, began, 1, Optional.empty(), marks, what, "");
    }

    boolean isOpen() {
        return ended.isEmpty();
    }

    /// Whether people were called for this fault, and it has lasted since. An alert that etcd does not confirm
    /// joins any open notice.
    boolean knows(String mark) {
        return mark.equals(Marks.ONLY_ALERTS) ? isOpen() : marks.contains(mark);
    }

    /// Whether people were called for this fault, and it has ended since. A false alert is not the return of a
    /// failure.
    boolean knew(String mark) {
        return mark.equals(Marks.ONLY_ALERTS) ? isOnlyAlerts() : marks.contains(ENDED + mark);
    }

    boolean isOnlyAlerts() {
        return marks.equals(Set.of(Marks.ONLY_ALERTS));
    }

    /// Notes which faults have ended, and forgets those that ended long ago.
    IncidentMessage ending(Predicate<String> isOver, Predicate<String> isLongGone) {
        var left = marks.stream()
                .filter(mark -> !mark.startsWith(ENDED) || !isLongGone.test(mark.substring(ENDED.length())))
                .collect(Collectors.toSet());
        return new IncidentMessage(topic, id, began, returned, times, ended, end(left, isOver), what, shown);
    }

    IncidentMessage back(Instant at) {
        return new IncidentMessage(topic, id, began, at, times + 1, Optional.empty(), marks, what, shown);
    }

    IncidentMessage over(Instant at) {
        return new IncidentMessage(topic, id, began, returned, times, Optional.of(at), marks, what, shown);
    }

    /// The same fault in a new notice, which no room has yet.
    IncidentMessage repeatedAs(String newId) {
        return new IncidentMessage(topic, newId, began, returned, times, ended, marks, what, "");
    }

    IncidentMessage showing(String text, String cause) {
        return new IncidentMessage(topic, id, began, returned, times, ended, marks, cause, text);
    }

    IncidentMessage withMark(String mark) {
        var more = new HashSet<>(marks);
        more.add(mark);
        return new IncidentMessage(topic, id, began, returned, times, ended, more, what, shown);
    }

    List<String> row() {
        var fixed = Stream.of(
                topic.name(),
                id,
                began.toString(),
                returned.toString(),
                String.valueOf(times),
                ended.map(Instant::toString).orElse(""),
                what,
                shown);
        return Stream.concat(fixed, marks.stream().sorted()).toList();
    }

    static IncidentMessage of(List<String> row) {
        return new IncidentMessage(
                new Topic(row.get(0)),
                row.get(1),
                Instant.parse(row.get(2)),
                Instant.parse(row.get(3)),
                Integer.parseInt(row.get(4)),
                Optional.of(row.get(5)).filter(text -> !text.isEmpty()).map(Instant::parse),
                Set.copyOf(row.subList(FIXED_FIELDS, row.size())),
                row.get(6),
                row.get(7));
    }
}
