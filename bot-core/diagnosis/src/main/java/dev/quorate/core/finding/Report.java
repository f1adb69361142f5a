package dev.quorate.core.finding;

import dev.quorate.core.annotation.Copyable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An answer about a cluster, without any chat's markup.
///
/// - `findings`: those that the rows speak of, for programs
/// - `buttons`: commands that a click sends
/// - `moreFollows`: a second report will come, so a script should wait for it

@Copyable
public record Report(
        Verdict verdict,
        List<Row> rows,
        List<Finding> findings,
        List<String> buttons,
        Optional<Attachment> file,
        boolean moreFollows)
        implements ReportBuilder.With {

    /// NONE is for an answer that does not judge the cluster.
    public enum Verdict {
        NONE,
        HEALTHY,
        UNHEALTHY
    }

    public enum Style {
        HEADLINE,
        TEXT,
        /// Text of a host or of etcd. It is set apart, so that nobody takes it for the bot's.
        QUOTE,
        /// To be pasted as it is.
        COMMAND,
        /// Aligned with its neighbors.
        COLUMNS
    }

    public record Row(Style style, String text) {
        public static final Row GAP = text("");

        public static Row headline(String text) {
            return new Row(Style.HEADLINE, text);
        }

        public static Row text(String text) {
            return new Row(Style.TEXT, text);
        }

        public static Row quote(String text) {
            return new Row(Style.QUOTE, text);
        }

        public static Row command(String text) {
            return new Row(Style.COMMAND, text);
        }

        public static Row columns(String text) {
            return new Row(Style.COLUMNS, text);
        }

        private String toPlainText() {
            return switch (style) {
                case HEADLINE, TEXT -> text;
                case QUOTE -> "  | " + text;
                case COMMAND, COLUMNS -> "  " + text;
            };
        }
    }

    /// A text file. It may hold lines of logs.
    public record Attachment(String name, String title, String text) {}

    public Report {
        rows = List.copyOf(rows);
        findings = List.copyOf(findings);
        buttons = List.copyOf(buttons);
    }

    public static Report of(List<Row> rows) {
        return new Report(Verdict.NONE, rows, List.of(), List.of(), Optional.empty(), false);
    }

    public Report judging(boolean healthy) {
        return withVerdict(healthy ? Verdict.HEALTHY : Verdict.UNHEALTHY);
    }

    public Report about(List<Finding> found) {
        return withFindings(found);
    }

    public Report offering(List<String> commands) {
        return withButtons(commands);
    }

    public Report attaching(Attachment attachment) {
        return withFile(Optional.of(attachment));
    }

    public Report toBeContinued() {
        return withMoreFollows(true);
    }

    /// Returns the report for a chat that would show its file to the whole room.
    public Report withoutFile() {
        var kept = new ArrayList<>(rows);
        file.ifPresent(_ -> kept.add(Row.text("To get all lines as a file, ask me in a direct message.")));
        return withRows(kept).withFile(Optional.empty());
    }

    /// Returns the quoted rows that are confidential: all but the evidence of a named cause.
    public List<Row> listExcerpts() {
        var evidence = findings.stream()
                .flatMap(finding -> finding.forRoom().evidence().stream())
                .map(FindingText::toRow)
                .toList();
        return rows.stream()
                .filter(row -> row.style() == Style.QUOTE && !evidence.contains(row))
                .toList();
    }

    /// Returns the report for all readers of a room. It has a note in place of its excerpts, and no file.
    public Report forRoom() {
        var excerpts = listExcerpts();
        var note = Row.text("I show the lines only in private, to a person in my configuration who asks.");
        var kept = new ArrayList<Row>();
        for (var row : rows) {
            if (!excerpts.contains(row)) {
                kept.add(row);
            } else if (!kept.contains(note)) {
                kept.add(note);
            }
        }
        var shown = findings.stream().map(Finding::forRoom).toList();
        return withRows(kept).withFindings(shown).withFile(Optional.empty());
    }

    /// Returns the report for somebody who may not read the hosts' logs.
    public Report withoutLogs() {
        var kept = new ArrayList<>(
                rows.stream().filter(row -> row.style() != Style.QUOTE).toList());
        if (kept.size() < rows.size() || file.isPresent()) {
            kept.add(Row.text("I show logs only to people who are listed in my configuration."));
        }
        var unquoted = findings.stream().map(Finding::withoutLogs).toList();
        return withRows(kept).withFindings(unquoted).withFile(Optional.empty());
    }

    public String text() {
        return rows.stream().map(Row::toPlainText).collect(Collectors.joining("\n"));
    }
}
