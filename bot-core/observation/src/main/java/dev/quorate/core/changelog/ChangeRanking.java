package dev.quorate.core.changelog;

import dev.quorate.core.keyvalue.ChangeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Keeps the few groups that an answer has room for: the newest and the largest of each kind, so that the writes of
/// busy clients push out no deletion.
final class ChangeRanking {

    private static final int MAX_NEWEST = 8;
    private static final int MAX_LARGEST = 2;

    /// A namespace that is deleted kind by kind takes some dozens of groups.
    private static final int MAX_DELETIONS = 200;

    private static final Comparator<ChangeGroup> NEWEST_FIRST = Comparator.comparing(ChangeGroup::at)
            .thenComparingLong(ChangeGroup::last)
            .reversed();

    private final Set<ChangeKind> kinds;
    private final Map<ChangeKind, List<ChangeGroup>> byKind = new EnumMap<>(ChangeKind.class);
    private Optional<ChangeGroup> newestBusy = Optional.empty();
    private final Deque<ChangeGroup> deletions = new ArrayDeque<>();
    private long count;

    /// The changes that follow each other closely, whatever their topic, and the last such burst with several topics.
    private Optional<ChangeGroup> burst = Optional.empty();

    private Optional<ChangeFinder.Topic> topicOfBurst = Optional.empty();
    private Optional<ChangeGroup> mixedBurst = Optional.empty();

    ChangeRanking(Set<ChangeKind> kinds) {
        this.kinds = kinds;
    }

    void add(ChangeGroup group, boolean isBusy) {
        if (Collections.disjoint(kinds, group.kinds())) {
            return;
        }
        if (isBusy) {
            newestBusy = Stream.concat(newestBusy.stream(), Stream.of(group)).min(NEWEST_FIRST);
        } else {
            count++;
            if (group.kinds().equals(Set.of(ChangeKind.DELETED))) {
                deletions.addLast(group);
            }
            if (deletions.size() > MAX_DELETIONS) {
                deletions.removeFirst();
            }
            byKind.merge(Collections.min(group.kinds()), List.of(group), ChangeRanking::keepNewestAndLargest);
        }
    }

    /// Returns the newest group, the largest ones, and then further new ones: the order in which they matter.
    private static List<ChangeGroup> keepNewestAndLargest(List<ChangeGroup> some, List<ChangeGroup> others) {
        var newest = Stream.concat(some.stream(), others.stream())
                .sorted(NEWEST_FIRST)
                .toList();
        var largest = newest.stream()
                .sorted(Comparator.comparingLong(ChangeGroup::count).reversed())
                .limit(MAX_LARGEST);
        return Stream.of(newest.stream().limit(1), largest, newest.stream().limit(MAX_NEWEST))
                .flatMap(part -> part)
                .distinct()
                .toList();
    }

    /// A burst that goes on for longer than `longest`, or changes a key twice, is the ordinary work of clients.
    void noteInBurst(ChangeFinder.Topic topic, ChangeGroup next, Duration pause, Duration longest) {
        if (!kinds.containsAll(topic.kinds())) {
            return;
        }
        if (topic.isBusy() || !topic.writer().equals(ChangeGroup.Writer.CLIENT)) {
            burst.ifPresent(current -> current.keepApartFrom(next));
            return;
        }
        var current =
                burst.filter(one -> !next.end().isAfter(one.end().plus(pause))).orElse(null);
        if (current == null) {
            burst = Optional.of(next.copy());
            topicOfBurst = Optional.of(topic);
        } else if (current.isContinuedBy(next, pause, false)
                && next.end().isBefore(current.at().plus(longest))) {
            current.addAll(next);
            mixedBurst = topicOfBurst.equals(Optional.of(topic)) ? mixedBurst : burst;
        } else {
            current.closeUntil(next.end());
            mixedBurst = mixedBurst.equals(burst) ? Optional.empty() : mixedBurst;
        }
    }

    /// The first writes of a busy key are known as such only now. One of them stays, because a pipeline that writes
    /// wrong values again and again has replaced the right one first.
    ChangeSummary.Entries finish(Predicate<ChangeGroup> isBusy, Instant from) {
        var entries = new ArrayList<ChangeEntry>();
        for (var rank = 0; rank < MAX_NEWEST + MAX_LARGEST; rank++) {
            for (var groups : byKind.values()) {
                if (rank < groups.size() && !isBusy.test(groups.get(rank))) {
                    entries.add(groups.get(rank).toEntry(false));
                }
            }
        }
        var kept = byKind.values().stream().mapToLong(List::size).sum();
        var hidden = count - kept;

        var firstBusy = byKind.values().stream()
                .flatMap(List::stream)
                .filter(isBusy)
                .max(Comparator.comparingLong(ChangeGroup::count).thenComparing(NEWEST_FIRST));
        Stream.concat(newestBusy.stream(), firstBusy.stream()).forEach(group -> entries.add(group.toEntry(true)));
        entries.sort(
                Comparator.comparing(entry -> entry.isBusy() || !entry.undo().hasCommand()));
        var together = mixedBurst
                .filter(group -> !group.end().isBefore(from) && !isBusy.test(group))
                .map(group -> group.toEntry(false))
                .filter(entry -> entry.undo().hasCommand());
        return new ChangeSummary.Entries(
                entries,
                entries.size() + hidden,
                together,
                deletions.stream().map(group -> group.toEntry(false)).toList());
    }
}
