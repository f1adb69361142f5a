package dev.quorate.core.watch;

import dev.quorate.core.annotation.Copyable;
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
/// - `nextStep`: the report's advice alone, for a pager; empty if it has none
/// - `assessment`: empty if no cluster was observed
@Copyable
record FaultExplanation(
        Report report,
        Set<String> marks,
        Completeness completeness,
        List<Report.Row> nextStep,
        Optional<IncidentEvent.Assessed> assessment)
        implements FaultExplanationBuilder.With {
    FaultExplanation {
        marks = Set.copyOf(marks);
        nextStep = List.copyOf(nextStep);
    }

    enum Completeness {
        COMPLETE,
        /// The search for the cause is still under way.
        PENDING,
        /// Something could not be read on the host of a member that is down, so a later search may find more.
        READS_FAILED,
        /// A plan is running, so the cause is not looked for.
        LEFT_TO_PLAN
    }

    FaultExplanation withAssessment(IncidentEvent.Assessed assessed) {
        return withAssessment(Optional.of(assessed));
    }

    static FaultExplanation of(ActiveFault fault, Report report) {
        return new FaultExplanation(report, fault.marks().keySet(), Completeness.COMPLETE, List.of(), Optional.empty());
    }

    FaultExplanation keepingMarks(Predicate<String> isKept) {
        return withMarks(marks.stream().filter(isKept).collect(Collectors.toSet()));
    }

    FaultExplanation mapReport(UnaryOperator<Report> change) {
        return withReport(change.apply(report));
    }

    /// Changes each command for the bot, wherever it stands.
    FaultExplanation mapCommands(UnaryOperator<String> change) {
        UnaryOperator<Report.Row> changed =
                row -> row.style() == Report.Style.COMMAND && report.buttons().contains(row.text())
                        ? Report.Row.command(change.apply(row.text()))
                        : row;
        return withReport(Report.of(report.rows().stream().map(changed).toList())
                        .about(report.findings())
                        .offering(report.buttons().stream().map(change).toList()))
                .withNextStep(nextStep.stream().map(changed).toList());
    }
}
