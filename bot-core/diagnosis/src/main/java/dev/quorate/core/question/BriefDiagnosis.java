package dev.quorate.core.question;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The least that an answer to another question must say about a fault: its name, and the way on.
public record BriefDiagnosis(ClusterState seen, Advice advice) {
    private static final int MAX_FAULTS = 2;

    /// Returns the rows with the verdict, the faults and the next step at their end.
    public Report below(List<Report.Row> answer) {
        if (isOutage()) {
            return withNextStep(Report.of(answer)).judging(false).about(advice.findings());
        }
        var rows = new ArrayList<>(answer);
        var faults = listFaults();
        var buttons = new ArrayList<String>();
        if (!faults.isEmpty()) {
            rows.add(Report.Row.GAP);
            faults.stream().limit(MAX_FAULTS).forEach(fault -> rows.add(Report.Row.text(fault.summary())));
            var cure = findPlainCure();
            rows.add(Report.Row.text(cure.map(
                            next -> "Say `diagnose` for the evidence, or go on with " + next.request() + ".")
                    .orElse("Before you change anything, say `diagnose` for the whole picture and the next step.")));
            cure.ifPresent(next -> buttons.add(next.command()));
            buttons.add(BotCommand.DIAGNOSE.typed());
        }
        return Report.of(rows)
                .judging(Findings.areHealthy(seen, advice.findings()))
                .about(advice.findings())
                .offering(buttons);
    }

    /// Returns the report with the whole next step, unless it has that already. The holds follow its first line.
    public Report withNextStep(Report report) {
        if (!isOutage() || Collections.indexOfSubList(report.rows(), advice.closingRows()) >= 0) {
            return report;
        }
        var rows = new ArrayList<>(report.rows());
        rows.addAll(rows.getFirst().style() == Report.Style.HEADLINE ? 1 : 0, advice.openingRows());
        rows.add(Report.Row.GAP);
        if (!rows.contains(headline())) {
            rows.add(Report.Row.text(headline().text()));
        }
        rows.addAll(FindingText.cause(advice.first().orElseThrow().withoutLogs()));
        rows.addAll(advice.closingRows());
        var buttons = Stream.of(advice.commands(), report.buttons(), List.of(BotCommand.DIAGNOSE.typed()));
        return report.withRows(rows)
                .offering(buttons.flatMap(List::stream).distinct().toList());
    }

    private boolean isOutage() {
        return !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)
                && advice.first().isPresent();
    }

    public Report.Row headline() {
        return Report.Row.headline(StatusHeadline.of(seen, advice.findings()));
    }

    /// Returns the next step if it can be given without its reasons: one command, for the only fault of a cluster that
    /// has its quorum and its data. Any other may have conditions, or cost writes.
    public Optional<Cure.Command> findPlainCure() {
        var faults = listFaults().stream().filter(Findings::affectsHealth).toList();
        var isPlain = ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && faults.size() == 1
                && faults.getFirst().subject() instanceof Subject.Host
                && advice.nextStep().size() == 1;
        return isPlain && advice.nextStep().getFirst() instanceof Cure.Command command
                ? Optional.of(command)
                : Optional.empty();
    }

    private List<Finding> listFaults() {
        return advice.findings().stream().filter(Finding::matters).toList();
    }
}
