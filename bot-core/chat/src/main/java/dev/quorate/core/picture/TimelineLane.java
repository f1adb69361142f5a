package dev.quorate.core.picture;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// One bar of the picture: what was so, from left to right.
public record TimelineLane(String name, List<Segment> stretches) {
    /// A segment that lasted a moment is still so wide that it can be seen.
    private static final int MIN_SEGMENT_WIDTH = 14;

    /// `labels` are tried in order until one fits.
    public record Segment(int from, int to, FillStyle paint, List<String> labels) {
        public Segment {
            labels = List.copyOf(labels);
        }
    }

    public TimelineLane {
        stretches = List.copyOf(stretches);
    }

    /// Joins neighbors that look the same.
    static TimelineLane of(String name, List<Segment> all) {
        var joined = new ArrayList<Segment>();
        for (var next : all) {
            var goesOn = !joined.isEmpty() && joined.getLast().labels().equals(next.labels());
            joined.add(goesOn ? new Segment(joined.removeLast().from(), next.to(), next.paint(), next.labels()) : next);
        }
        return new TimelineLane(name, joined);
    }

    /// Returns the x of each moment. Those at which something changes are moved apart as far as needed to be seen.
    static int[] spreadXPositions(List<TimelinePoint> moments, IntPredicate changes, TimeAxis axis) {
        var last = moments.size() - 1;
        var count = (int) IntStream.rangeClosed(1, last).filter(changes).count();
        var gap = Math.min(MIN_SEGMENT_WIDTH, (axis.right() - axis.left()) / Math.max(1, count));
        var xs = moments.stream().mapToInt(point -> axis.toX(point.at())).toArray();
        for (var at = 1; at <= last; at++) {
            xs[at] = Math.max(xs[at], xs[at - 1] + (at > 1 && changes.test(at - 1) ? gap : 0));
        }
        xs[last] = Math.min(xs[last], axis.right());
        for (var at = last - 1; at > 0; at--) {
            xs[at] = Math.min(xs[at], xs[at + 1] - (changes.test(at) ? gap : 0));
        }
        return xs;
    }
}
