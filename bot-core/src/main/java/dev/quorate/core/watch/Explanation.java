package dev.quorate.core.watch;

import dev.quorate.core.finding.Report;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The report that explains a fault.
///
/// - `marks`: the faults that they tell of
/// - `isComplete`: false if the search for the cause is still under way
/// - `nextStep`: the report's advice alone, for a pager; empty if it has none
record Explanation(Report report, Set<String> marks, boolean isComplete, List<Report.Row> nextStep) {
    Explanation {
        marks = Set.copyOf(marks);
        nextStep = List.copyOf(nextStep);
    }

    static Explanation of(Trouble fault, Report report) {
        return new Explanation(report, fault.marks().keySet(), true, List.of());
    }

    Explanation advising(List<Report.Row> rows) {
        return new Explanation(report, marks, isComplete, rows);
    }

    Explanation reworded(UnaryOperator<Report> change) {
        return new Explanation(change.apply(report), marks, isComplete, nextStep);
    }

    /// Changes each command for the bot, wherever it stands.
    Explanation withCommands(UnaryOperator<String> change) {
        UnaryOperator<Report.Row> changed =
                row -> row.style() == Report.Style.COMMAND && report.buttons().contains(row.text())
                        ? Report.Row.command(change.apply(row.text()))
                        : row;
        return new Explanation(
                Report.of(report.rows().stream().map(changed).toList())
                        .about(report.findings())
                        .offering(report.buttons().stream().map(change).toList()),
                marks,
                isComplete,
                nextStep.stream().map(changed).toList());
    }
}
