package dev.quorate.core.watch;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// One message in the rooms, as the store remembers it.
///
/// - `began`: when the trouble was first seen; `returned`: when it began the last time, of `times`
/// - `ended`: empty while it lasts
/// - `marks`: all that people know of from this message
/// - `what`: its cause as last known, for when it is over
/// - `shown`: stands for the text that the rooms have; empty until they have one
record Incident(
        Topic topic,
        String id,
        Instant began,
        Instant returned,
        int times,
        Optional<Instant> ended,
        Set<String> marks,
        String what,
        String shown) {

    /// A mark for the message's last text, since the edits before it leave only the mildest cause.
    static final String LOST_QUORUM = "lost-quorum";

    private static final int FIXED_FIELDS = 8;

    Incident {
        marks = Set.copyOf(marks);
    }

    static Incident of(Topic topic, String id, Instant began, Set<String> marks, String what) {
        return new Incident(topic, id, began, began, 1, Optional.empty(), marks, what, "");
    }

    boolean isOpen() {
        return ended.isEmpty();
    }

    /// An alert that etcd does not bear out joins any open message, but is not the return of a real failure.
    boolean knows(String mark) {
        return mark.equals(Trouble.ONLY_ALERTS) ? isOpen() || marks.equals(Set.of(mark)) : marks.contains(mark);
    }

    Incident back(Instant at) {
        return new Incident(topic, id, began, at, times + 1, Optional.empty(), marks, what, shown);
    }

    Incident over(Instant at) {
        return new Incident(topic, id, began, returned, times, Optional.of(at), marks, what, shown);
    }

    Incident showing(String text, String cause) {
        return new Incident(topic, id, began, returned, times, ended, marks, cause, text);
    }

    Incident withLostQuorum() {
        var more = new HashSet<>(marks);
        more.add(LOST_QUORUM);
        return new Incident(topic, id, began, returned, times, ended, more, what, shown);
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

    static Incident of(List<String> row) {
        return new Incident(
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
