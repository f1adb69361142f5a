package dev.quorate.core.finding;

import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts findings into words, in the same way wherever they are shown.
public final class FindingText {
    private static final int MAX_EVIDENCE_ROWS = 5;

    private FindingText() {}

    /// Cause, evidence, meaning and cures.
    public static List<Report.Row> whole(Finding finding) {
        var rows = new ArrayList<>(cause(finding));
        rows.addAll(cures(finding));
        return rows;
    }

    public static Report report(List<Finding> findings) {
        return Report.of(findings.stream()
                        .flatMap(finding -> Stream.concat(Stream.of(Report.Row.GAP), whole(finding).stream()))
                        .skip(1)
                        .toList())
                .about(findings);
    }

    /// Cause, evidence and meaning.
    public static List<Report.Row> cause(Finding finding) {
        var rows = new ArrayList<Report.Row>(List.of(Report.Row.text(finding.summary())));
        finding.evidence().stream()
                .limit(MAX_EVIDENCE_ROWS)
                .map(FindingText::toRow)
                .forEach(rows::add);
        if (!finding.meaning().isEmpty()) {
            rows.add(Report.Row.text(finding.meaning()));
        }
        return rows;
    }

    /// A paragraph with the summaries of those findings that are only notes; none if there are none.
    public static List<Report.Row> listNotes(List<Finding> findings) {
        return listSummaries(
                "For information:",
                findings.stream().filter(finding -> !finding.matters()).toList());
    }

    /// A paragraph with a heading and one line for each finding; none if there are no findings.
    public static List<Report.Row> listSummaries(String heading, List<Finding> findings) {
        var summaries = findings.stream().map(finding -> Report.Row.text("- " + finding.summary()));
        return findings.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(Report.Row.GAP, Report.Row.text(heading)), summaries)
                        .toList();
    }

    public static List<Report.Row> cures(Finding finding) {
        return cures(finding.plainCures());
    }

    /// `cures` are spelled out.
    public static List<Report.Row> cures(List<Cure> cures) {
        var rows = new ArrayList<Report.Row>();
        for (var cure : cures) {
            cure.introduction().lines().map(Report.Row::text).forEach(rows::add);
            cure.lines().forEach(line -> rows.add(Report.Row.command(line)));
        }
        return rows;
    }

    /// Names the other hosts that need the cure of this finding, since only one cure is shown. A cure for data is
    /// never repeated: it may make one host's data the cluster's.
    public static Optional<String> alsoNeededOn(Finding finding, List<Finding> all) {
        if (!(finding.subject() instanceof Subject.Host(var first))
                || finding.cures().isEmpty()
                || (finding.layer() != Layer.HOST && finding.layer() != Layer.PROCESS)) {
            return Optional.empty();
        }
        var others = all.stream()
                .filter(other -> other.matters() && other.code().equals(finding.code()))
                .filter(other -> !other.isOn(first) && !other.cures().isEmpty())
                .map(other -> other.subject().word())
                .distinct()
                .toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("Fix " + first + " first. After that, fix " + Amounts.list(others) + " in the same way.");
    }

    public static String inOneText(List<Report.Row> rows) {
        return rows.stream()
                .map(row -> row.style() == Report.Style.COMMAND ? "`" + row.text() + "`" : row.text())
                .collect(Collectors.joining("\n"));
    }

    /// The first cure in one line.
    public static String firstCure(Finding finding) {
        return inOneLine(finding.firstRepair());
    }

    /// These cures, one after the other, in one line.
    public static String inOneLine(List<Cure> cures) {
        return cures.stream()
                .flatMap(cure -> cure.spelledOut().stream())
                .map(FindingText::inOneLine)
                .reduce((before, next) -> before + (before.endsWith("`") ? ". " : " ") + next)
                .orElse("");
    }

    private static String inOneLine(Cure cure) {
        return cure.words().replace('\n', ' ')
                + cure.lines().stream().map(line -> " `" + line + "`").collect(Collectors.joining(","));
    }

    static Report.Row toRow(Clue evidence) {
        var text = Utc.clock(evidence.at()) + "  " + evidence.text();
        return evidence.quoted() ? Report.Row.quote(text) : Report.Row.columns(text);
    }
}
