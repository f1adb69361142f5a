package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.notice.Escaped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lays out the journals of several steps of one run that arrive too late to be watched live: one file with a heading
/// for each journal, and one message with the file's head and tail.
public final class LateOutput {
    private static final int HEAD = 9;
    private static final int TAIL = 12;

    private LateOutput() {}

    /// Takes at least one journal, all of one run, in the order in which they were written.
    public static Sheet of(List<HostJournal> journals, Budget budget) {
        var lines = new ArrayList<String>();
        journals.forEach(journal -> {
            lines.add(heading(journal));
            journal.lines().forEach(line -> lines.add("| " + Escaped.forChat(line)));
        });
        var total =
                journals.stream().mapToLong(journal -> journal.lines().size()).sum();
        var document = document(journals, lines, total);
        var heading = title(journals) + ", posted late: " + Amounts.count(total, "line") + " in "
                + Amounts.count(journals.size(), "journal") + ", all in the file " + document.fileName() + ".";
        var shown =
                HostOutput.headAndTail(lines.stream().map(LateOutput::line).toList(), 0, HEAD, TAIL, budget.output());
        return Sheet.ofHostOutput(HostOutput.heading(heading), shown, Optional.of(document));
    }

    private static Line line(String text) {
        return Line.of(Escaped.cut(text, HostOutput.LINE));
    }

    /// A host's line cannot be mistaken for a heading, because it begins with a gutter.
    private static String heading(HostJournal journal) {
        var about = journal.about();
        return "== " + about.mark() + ": " + Escaped.forChat(about.unit()) + " on " + about.host() + ", "
                + Amounts.count(journal.lines().size(), "line");
    }

    private static Document document(List<HostJournal> journals, List<String> lines, long total) {
        var text = String.join("\n", lines) + "\n";
        var end = "# " + Amounts.count(total, "line") + " in " + Amounts.count(journals.size(), "journal")
                + "; SHA-256 of everything above: " + Fingerprint.sha256(text) + "\n";
        return new Document(
                "plan-" + journals.getFirst().about().plan() + "-late.log", Escaped.label(title(journals)), text + end);
    }

    private static String title(List<HostJournal> journals) {
        var first = journals.getFirst().about();
        var last = journals.getLast().about();
        return "Journals of plan " + first.plan() + ", "
                + (first.mark().equals(last.mark()) ? first.mark() : first.mark() + " to " + last.mark());
    }
}
