package dev.quorate.core.changelog;

import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A part of a cluster's past. Without `after` it has no beginning, and without `until` it lasts up to now.
public record Interval(Optional<Position> after, Optional<Position> until) {

    public static final Interval ALWAYS = new Interval(Optional.empty(), Optional.empty());

    /// Returns what lies before, between and after the spans of the log, the newest first.
    public static List<Interval> listGaps(ChangeLogState log) {
        var gaps = new ArrayList<Interval>();
        var end = Optional.<Position>empty();
        for (var span : log.spans()) {
            gaps.addFirst(new Interval(end, Optional.of(span.first())));
            end = Optional.of(span.last());
        }
        if (log.spans().stream().noneMatch(ChangeLogState.Span::isGrowing)) {
            gaps.addFirst(new Interval(end, Optional.empty()));
        }
        gaps.removeIf(
                gap -> gap.afterRevision() == gap.lastRevision() || !gap.start().isBefore(gap.end()));
        return gaps;
    }

    public Instant start() {
        return after.map(Position::at).orElse(Instant.MIN);
    }

    public Instant end() {
        return until.map(Position::at).orElse(Instant.MAX);
    }

    /// An empty cluster is at revision 1.
    public long afterRevision() {
        return after.map(Position::revision).orElse(1L);
    }

    public long lastRevision() {
        return until.map(Position::revision).orElse(Long.MAX_VALUE);
    }

    public boolean overlaps(Instant from, Instant to) {
        return start().isBefore(to) && end().isAfter(from);
    }

    public boolean overlaps(Interval other) {
        return overlaps(other.start(), other.end());
    }
}
