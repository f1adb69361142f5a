package dev.quorate.core.layout;

import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lays out a report: prose first, and the columns at its end as a table.
final class ReportLayout {
    private ReportLayout() {}

    /// Lays out a refusal like a diagnosis, with a button for its cure.
    static MessageLayout of(Notice.Refused refused, MessageSizeLimits limits) {
        var refusal = refused.refusal();
        var rows = Stream.concat(
                refusal.isHint()
                        ? refusal.why().lines().map(Report.Row::text)
                        : Stream.of(Report.Row.headline(refusal.what()), Report.Row.text(refusal.why())),
                refusal.instead().lines().map(Report.Row::text));
        return of(Report.of(rows.toList()).offering(refused.commands()), limits);
    }

    /// For a message that must not depend on a file. If rows were cut, it ends with `rest`, and still has the file.
    static MessageLayout inOneMessage(Report report, String rest, MessageSizeLimits limits) {
        var layout = of(report, limits);
        if (layout.file().isEmpty()) {
            return layout;
        }
        var lines = new ArrayList<>(layout.lines());
        lines.set(lines.size() - 1, Line.of("").andWithBackticks(rest));
        return MessageLayout.of(lines, layout.columns(), false, layout.file()).withCommandButtons(report.buttons());
    }

    static MessageLayout of(Report report, MessageSizeLimits limits) {
        var rows = report.rows();
        var prose = rows.size();
        while (prose > 1 && rows.get(prose - 1).style() == Report.Style.COLUMNS) {
            prose--;
        }
        var lines = new ArrayList<Line>();
        var columns = new ArrayList<Line>();
        var closing = findClosingRow(rows.subList(0, prose), limits);
        var kept = IntStream.range(closing, prose)
                .mapToObj(at -> styleRow(rows, at))
                .toList();
        var remaining = limits.message() - 200 - Line.countCharacters(kept);
        for (var at = 0; at < rows.size(); at++) {
            var line = at < prose ? styleRow(rows, at) : Line.of(rows.get(at).text());
            remaining -= at >= closing && at < prose ? 0 : line.length() + 1;
            // Half a command is another command, and the lines after a missing one may depend on it.
            if (remaining < 0 || line.length() > limits.line()) {
                while (line.isInBlock() && !lines.isEmpty() && lines.getLast().isInBlock()) {
                    lines.removeLast();
                }
                if (at <= closing) {
                    lines.addAll(kept);
                }
                lines.add(Line.of("The whole answer is in the attached file."));
                return MessageLayout.of(lines, columns, false, Optional.of(asAttachment(report)))
                        .withCommandButtons(report.buttons());
            }
            (at < prose ? lines : columns).add(line);
        }
        return MessageLayout.of(lines, columns, false, report.file().map(ReportLayout::toAttachment))
                .withCommandButtons(report.buttons());
    }

    /// Returns where the short paragraphs with a headline begin that end the rows, or the number of rows if there are
    /// none. They are warnings, so they stay when the rows before them are cut.
    private static int findClosingRow(List<Report.Row> rows, MessageSizeLimits limits) {
        var closing = rows.size();
        var room = Math.min(limits.line(), limits.message() / 3);
        for (var at = rows.size() - 1; at > 0; at--) {
            var row = rows.get(at);
            room -= row.text().length() + 1;
            if (room < 0 || (row.style() != Report.Style.HEADLINE && row.style() != Report.Style.TEXT)) {
                break;
            }
            if (row.style() == Report.Style.HEADLINE) {
                closing = at;
            }
        }
        return closing;
    }

    /// Several commands in a row are pasted as a whole, so they share a code block.
    private static Line styleRow(List<Report.Row> rows, int at) {
        var row = rows.get(at);
        var hasNeighbor = IntStream.of(at - 1, at + 1)
                .anyMatch(next ->
                        next >= 0 && next < rows.size() && rows.get(next).style() == Report.Style.COMMAND);
        return switch (row.style()) {
            case HEADLINE -> Line.bold(row.text());
            case TEXT -> Line.of("").andWithBackticks(row.text());
            case QUOTE -> Line.of("| ").andCode(row.text());
            case COMMAND -> hasNeighbor ? Line.inBlock(row.text()) : Line.of("").andCode(row.text());
            case COLUMNS -> Line.of("\u2022 " + row.text());
        };
    }

    private static TextAttachment asAttachment(Report report) {
        return toAttachment(new Report.Attachment(
                "answer.txt",
                "The whole answer",
                report.text() + "\n"
                        + report.file().map(file -> "\n" + file.text()).orElse("")));
    }

    private static TextAttachment toAttachment(Report.Attachment file) {
        return new TextAttachment(
                file.name(),
                file.title(),
                file.text()
                        .lines()
                        .map(line -> TextEscaper.escapeLine(line) + "\n")
                        .collect(Collectors.joining()));
    }
}
