package dev.quorate.core.picture;

import dev.quorate.core.cluster.Quorum;
import java.util.ArrayList;
import java.util.List;

/// Consecutive moments with the same state: the first and last step and the state. The state
/// before the first step has its own column.
record Column(int first, int last, List<Cell> cells, Quorum quorum) {
    Column {
        cells = List.copyOf(cells);
    }

    static List<Column> of(List<Moment> moments, List<String> members) {
        var columns = new ArrayList<Column>();
        for (var moment : moments) {
            var column = of(moment, members);
            if (!columns.isEmpty() && columns.getLast().isAs(column)) {
                columns.add(columns.removeLast().to(column.last()));
            } else {
                columns.add(column);
            }
        }
        return columns;
    }

    private static Column of(Moment moment, List<String> members) {
        return new Column(
                moment.step(), moment.step(), members.stream().map(moment::cell).toList(), moment.quorum());
    }

    private boolean isAs(Column next) {
        return Integer.signum(first) == Integer.signum(next.first())
                && cells.equals(next.cells())
                && quorum.equals(next.quorum());
    }

    private Column to(int step) {
        return new Column(first, step, cells, quorum);
    }
}
