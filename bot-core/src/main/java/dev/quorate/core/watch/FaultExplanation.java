package dev.quorate.core.watch;

import dev.quorate.core.finding.Report;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The report that explains a fault.
///
/// - `marks`: the faults that they tell of
/// - `isComplete`: false if the search for the cause is still under way
/// - `nextStep`: the report's advice alone, for a pager; empty if it has none
record FaultExplanation(Report report, Set<String> marks, boolean isComplete, List<Report.Row> nextStep) {
    FaultExplanation {
        marks = Set.copyOf(marks);
        nextStep = List.copyOf(nextStep);
    }

    static FaultExplanation of(ActiveFault fault, Report report) {
        return new FaultExplanation(report, fault.marks().keySet(), true, List.of());
    }

    FaultExplanation withNextStep(List<Report.Row> rows) {
        return new FaultExplanation(report, marks, isComplete, rows);
    }

    FaultExplanation keepingMarks(Predicate<String> isKept) {
        return new FaultExplanation(
                report, marks.stream().filter(isKept).collect(Collectors.toSet()), isComplete, nextStep);
    }

    FaultExplanation mapReport(UnaryOperator<Report> change) {
        return new FaultExplanation(change.apply(report), marks, isComplete, nextStep);
    }

    /// Changes each command for the bot, wherever it stands.
    FaultExplanation mapCommands(UnaryOperator<String> change) {
        UnaryOperator<Report.Row> changed =
                row -> row.style() == Report.Style.COMMAND && report.buttons().contains(row.text())
                        ? Report.Row.command(change.apply(row.text()))
                        : row;
        return new FaultExplanation(
                Report.of(report.rows().stream().map(changed).toList())
                        .about(report.findings())
                        .offering(report.buttons().stream().map(change).toList()),
                marks,
                isComplete,
                nextStep.stream().map(changed).toList());
    }
}
