package dev.quorate.core.watch;

import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.IncidentEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The report that explains a fault.
///
/// - `marks`: the faults that they tell of
/// - `isComplete`: false if the search for the cause is still under way
/// - `nextStep`: the report's advice alone, for a pager; empty if it has none
/// - `assessment`: empty if no cluster was observed
record FaultExplanation(
        Report report,
        Set<String> marks,
        boolean isComplete,
        List<Report.Row> nextStep,
        Optional<IncidentEvent.Assessed> assessment) {
    FaultExplanation {
        marks = Set.copyOf(marks);
        nextStep = List.copyOf(nextStep);
    }

    FaultExplanation(Report report, Set<String> marks, boolean isComplete, List<Report.Row> nextStep) {
        this(report, marks, isComplete, nextStep, Optional.empty());
    }

    FaultExplanation withAssessment(IncidentEvent.Assessed assessed) {
        return new FaultExplanation(report, marks, isComplete, nextStep, Optional.of(assessed));
    }

    static FaultExplanation of(ActiveFault fault, Report report) {
        return new FaultExplanation(report, fault.marks().keySet(), true, List.of());
    }

    FaultExplanation withNextStep(List<Report.Row> rows) {
        return new FaultExplanation(report, marks, isComplete, rows, assessment);
    }

    FaultExplanation keepingMarks(Predicate<String> isKept) {
        return new FaultExplanation(
                report, marks.stream().filter(isKept).collect(Collectors.toSet()), isComplete, nextStep, assessment);
    }

    FaultExplanation mapReport(UnaryOperator<Report> change) {
        return new FaultExplanation(change.apply(report), marks, isComplete, nextStep, assessment);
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
                nextStep.stream().map(changed).toList(),
                assessment);
    }
}
