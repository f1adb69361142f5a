package dev.quorate.core.watch;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.watch.polling.FaultKeys;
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
/// - `marks`: what people were told of. Those that have ended since have a prefix
/// - `what`: its cause as last known, for when it is over
/// - `shown`: stands for the text that the rooms have; empty until they have one
@Copyable
record PostedNotice(
        IncidentTopic topic,
        String id,
        Instant began,
        Instant returned,
        int times,
        Optional<Instant> ended,
        Set<String> marks,
        String what,
        String shown)
        implements PostedNoticeBuilder.With {

    /// A fault key for the notice's last text, since the edits before it leave only the mildest cause.
    static final String LOST_QUORUM = "lost-quorum";

    private static final String ENDED_PREFIX = "ended/";
    private static final int FIXED_FIELDS = 8;

    PostedNotice {
        marks = markEnded(marks, _ -> ended.isPresent());
    }

    private static Set<String> markEnded(Set<String> marks, Predicate<String> isOver) {
        return marks.stream()
                .map(faultKey ->
                        (isOngoingFault(faultKey) && isOver.test(faultKey)) ? ENDED_PREFIX + faultKey : faultKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isOngoingFault(String faultKey) {
        return !faultKey.startsWith(ENDED_PREFIX)
                && !faultKey.equals(LOST_QUORUM)
                && !faultKey.equals(FaultKeys.ONLY_ALERTS);
    }

    static PostedNotice of(IncidentTopic topic, String id, Instant began, Set<String> marks, String what) {
        return new PostedNotice(topic, id, began, began, 1, Optional.empty(), marks, what, "");
    }

    boolean isOpen() {
        return ended.isEmpty();
    }

    /// Whether people were called for this fault, and it has lasted since. An alert that etcd does not confirm
    /// joins any open notice.
    boolean coversFault(String faultKey) {
        if (faultKey.equals(FaultKeys.ONLY_ALERTS)) {
            return isOpen();
        }
        // A bot that has lost its own connections is one more new client.
        if (faultKey.equals(FaultKeys.ACCESS_DENIED) && marks.contains(FaultKeys.NO_NEW_CLIENTS)) {
            return true;
        }
        return marks.contains(faultKey);
    }

    /// Whether it was posted about members that are down, and has called nobody.
    boolean isWithoutCall() {
        return !isOnlyAlerts()
                && !marks.isEmpty()
                && marks.stream()
                        .map(faultKey -> faultKey.startsWith(ENDED_PREFIX)
                                ? faultKey.substring(ENDED_PREFIX.length())
                                : faultKey)
                        .allMatch(FaultKeys::callsNobody);
    }

    /// Whether people were called for this fault, and it has ended since. A false alert is not the return of a
    /// failure.
    boolean hasEndedFault(String faultKey) {
        return faultKey.equals(FaultKeys.ONLY_ALERTS) ? isOnlyAlerts() : marks.contains(ENDED_PREFIX + faultKey);
    }

    /// The keys of the faults that have not ended.
    List<String> ongoingFaults() {
        return marks.stream().filter(PostedNotice::isOngoingFault).toList();
    }

    boolean isOnlyAlerts() {
        return marks.equals(Set.of(FaultKeys.ONLY_ALERTS));
    }

    /// Notes which faults have ended, and forgets those that ended long ago.
    PostedNotice withEndedFaults(Predicate<String> isOver, Predicate<String> isLongGone) {
        var left = marks.stream()
                .filter(faultKey -> !faultKey.startsWith(ENDED_PREFIX)
                        || !isLongGone.test(faultKey.substring(ENDED_PREFIX.length())))
                .collect(Collectors.toSet());
        return withMarks(markEnded(left, isOver));
    }

    PostedNotice reopenedAt(Instant at) {
        return withReturned(at).withTimes(times + 1).withEnded(Optional.empty());
    }

    PostedNotice endedAt(Instant at) {
        return withEnded(Optional.of(at));
    }

    /// The same fault in a new notice, which no room has yet.
    PostedNotice withNewId(String newId) {
        return withId(newId).withShown("");
    }

    PostedNotice withShownText(String text, String cause) {
        return withWhat(cause).withShown(text);
    }

    PostedNotice withFaultKey(String faultKey) {
        var more = new HashSet<>(marks);
        more.add(faultKey);
        return withMarks(more);
    }

    List<String> toRow() {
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

    static PostedNotice fromRow(List<String> row) {
        return new PostedNotice(
                new IncidentTopic(row.get(0)),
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
