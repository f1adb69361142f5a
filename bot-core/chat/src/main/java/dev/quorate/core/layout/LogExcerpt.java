package dev.quorate.core.layout;

import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.text.Amounts;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The lines of one journal that a message shows, in the order of the log. They get their room by their importance:
/// our remarks on gaps, the errors, the milestones, and the last lines.
final class LogExcerpt {
    private static final int MAX_REMARKS = 3;
    private static final int MAX_ERRORS = 6;
    private static final int MAX_MILESTONES = 8;
    private static final int MAX_LAST_LINES = 4;

    enum Part {
        ERRORS("errors"),
        MILESTONES("milestones"),
        LAST_LINES("last lines");

        private final String words;

        Part(String words) {
            this.words = words;
        }
    }

    private final List<String> log;
    private final SortedMap<Integer, Line> shown = new TreeMap<>();
    private final Set<Part> parts = EnumSet.noneOf(Part.class);
    private int room;

    private LogExcerpt(List<String> log, int room) {
        this.log = log;
        this.room = room;
    }

    /// The first errors are shown, because the later ones often follow from them.
    static LogExcerpt ofErrors(List<String> log, int room) {
        var excerpt = new LogExcerpt(log, room);
        excerpt.add(OutputGapMarker::isMarker, MAX_REMARKS, false);
        if (excerpt.add(line -> !OutputGapMarker.isMarker(line) && HostOutputLayout.isError(line), MAX_ERRORS, false)) {
            excerpt.parts.add(Part.ERRORS);
        }
        return excerpt;
    }

    /// Without an error, only the last lines can tell why etcd has neither begun to serve nor stopped.
    static LogExcerpt of(List<String> log, int room) {
        var excerpt = ofErrors(log, room);
        if (excerpt.add(line -> isOrdinary(line) && HostOutputLayout.isMilestone(line), MAX_MILESTONES, true)) {
            excerpt.parts.add(Part.MILESTONES);
        }
        if (!excerpt.parts.contains(Part.ERRORS)
                && log.stream().noneMatch(HostOutputLayout::isGoal)
                && excerpt.add(line -> isOrdinary(line) && !HostOutputLayout.isMilestone(line), MAX_LAST_LINES, true)) {
            excerpt.parts.add(Part.LAST_LINES);
        }
        return excerpt;
    }

    private static boolean isOrdinary(String line) {
        return !OutputGapMarker.isMarker(line) && !HostOutputLayout.isError(line) && !HostOutputLayout.isExpected(line);
    }

    /// Adds the first or the last such lines, and returns whether there were any. One line stands for all like it.
    private boolean add(Predicate<String> isWanted, int most, boolean fromEnd) {
        record Kind(int position, boolean isRepeated) {}
        var kinds = new LinkedHashMap<String, Kind>();
        for (var count = 0; count < log.size(); count++) {
            var at = fromEnd ? log.size() - 1 - count : count;
            if (isWanted.test(log.get(at))) {
                var key = HostOutputLayout.similarityKey(log.get(at));
                kinds.merge(key, new Kind(at, false), (first, _) -> new Kind(first.position(), true));
            }
        }
        var before = shown.size();
        for (var kind : kinds.values().stream().limit(most).toList()) {
            var line = HostOutputLayout.withGutter(log.get(kind.position()))
                    .and(kind.isRepeated() ? " (and more like it)" : "");
            if (line.length() >= room) {
                break;
            }
            room -= line.length() + 1;
            shown.put(kind.position(), line);
        }
        return shown.size() > before;
    }

    List<Line> lines() {
        return List.copyOf(shown.values());
    }

    /// Says what the excerpts show, after a blank. Empty if they show nothing of a host.
    static String describe(Collection<LogExcerpt> excerpts) {
        var words = excerpts.stream()
                .flatMap(excerpt -> excerpt.parts.stream())
                .distinct()
                .sorted()
                .map(part -> part.words)
                .toList();
        return words.isEmpty() ? "" : " Here are the " + Amounts.list(words) + ":";
    }
}
