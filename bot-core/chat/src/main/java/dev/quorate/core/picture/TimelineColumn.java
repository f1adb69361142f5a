package dev.quorate.core.picture;

import dev.quorate.core.cluster.members.Quorum;
import java.util.ArrayList;
import java.util.List;

/// Consecutive moments with the same state: the first and last step and the state. The state
/// before the first step has its own column.
record TimelineColumn(int first, int last, List<MemberState> cells, Quorum quorum) {
    TimelineColumn {
        cells = List.copyOf(cells);
    }

    static List<TimelineColumn> of(List<TimelinePoint> moments, List<String> members) {
        var columns = new ArrayList<TimelineColumn>();
        for (var point : moments) {
            var column = of(point, members);
            if (!columns.isEmpty() && columns.getLast().hasSameState(column)) {
                columns.add(columns.removeLast().extendTo(column.last()));
            } else {
                columns.add(column);
            }
        }
        return columns;
    }

    private static TimelineColumn of(TimelinePoint point, List<String> members) {
        return new TimelineColumn(
                point.step(), point.step(), members.stream().map(point::stateAt).toList(), point.quorum());
    }

    private boolean hasSameState(TimelineColumn next) {
        return Integer.signum(first) == Integer.signum(next.first())
                && cells.equals(next.cells())
                && quorum.equals(next.quorum());
    }

    private TimelineColumn extendTo(int step) {
        return new TimelineColumn(first, step, cells, quorum);
    }
}
