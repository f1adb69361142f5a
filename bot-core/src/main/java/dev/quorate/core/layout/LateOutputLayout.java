package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.notice.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lays out the journals of several steps of one run that arrive too late to be watched live: one file with a heading
/// for each journal, and one message with the file's head and tail.
public final class LateOutputLayout {
    private static final int HEAD_LINES = 9;
    private static final int TAIL_LINES = 12;

    private LateOutputLayout() {}

    /// Takes at least one journal, all of one run, in the order in which they were written.
    public static MessageLayout of(List<HostJournal> journals, MessageSizeLimits sizeLimits) {
        var lines = new ArrayList<String>();
        journals.forEach(journal -> {
            lines.add(heading(journal));
            journal.lines().forEach(line -> lines.add("| " + TextEscaper.escapeForChat(line)));
        });
        var total =
                journals.stream().mapToLong(journal -> journal.lines().size()).sum();
        var textAttachment = buildJournalFile(journals, lines, total);
        var heading = title(journals) + ", posted late: " + Amounts.count(total, "line") + " in "
                + Amounts.count(journals.size(), "journal") + ", all in the file " + textAttachment.fileName() + ".";
        var shown = HostOutputLayout.headAndTail(
                lines.stream()
                        .filter(line -> !HostOutputLayout.isExpected(line))
                        .map(LateOutputLayout::truncatedLine)
                        .toList(),
                0,
                HEAD_LINES,
                TAIL_LINES,
                sizeLimits.output());
        return MessageLayout.ofHostOutput(HostOutputLayout.heading(heading), shown, Optional.of(textAttachment));
    }

    private static Line truncatedLine(String text) {
        return Line.of(TextEscaper.truncate(text, HostOutputLayout.MAX_LINE_CHARS));
    }

    /// A host's line cannot be mistaken for a heading, because it begins with a gutter.
    private static String heading(HostJournal journal) {
        var about = journal.about();
        return "== " + about.mark() + ": " + TextEscaper.escapeForChat(about.unit()) + " on " + about.host() + ", "
                + Amounts.count(journal.lines().size(), "line");
    }

    private static TextAttachment buildJournalFile(List<HostJournal> journals, List<String> lines, long total) {
        var text = String.join("\n", lines) + "\n";
        var end = "# " + Amounts.count(total, "line") + " in " + Amounts.count(journals.size(), "journal")
                + "; SHA-256 of everything above: " + Fingerprint.sha256(text) + "\n";
        return new TextAttachment(
                "plan-" + journals.getFirst().about().plan() + "-late.log",
                TextEscaper.escapeLabel(title(journals)),
                text + end);
    }

    private static String title(List<HostJournal> journals) {
        var first = journals.getFirst().about();
        var last = journals.getLast().about();
        return "Journals of plan " + first.plan() + ", "
                + (first.mark().equals(last.mark()) ? first.mark() : first.mark() + " to " + last.mark());
    }
}
