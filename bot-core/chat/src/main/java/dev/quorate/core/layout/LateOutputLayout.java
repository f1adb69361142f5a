package dev.quorate.core.layout;

import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// Lays out the journals of several steps of one run that arrive too late to be watched live: one file with a heading
/// for each journal, and one message with an excerpt of each.
public final class LateOutputLayout {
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
        var excerpts = new TreeMap<Integer, LogExcerpt>();
        // The errors of all journals get their room first, so that no milestone pushes one out.
        addExcerpts(journals, excerpts, LogExcerpt::ofErrors, sizeLimits.output());
        addExcerpts(journals, excerpts, LogExcerpt::of, Math.min(HostOutputLayout.MAX_LIVE_CHARS, sizeLimits.output()));
        var heading = title(journals) + ", posted late: " + Amounts.count(total, "line") + " in "
                + Amounts.count(journals.size(), "journal") + "." + LogExcerpt.describe(excerpts.values());
        return MessageLayout.ofHostOutput(
                HostOutputLayout.heading(heading), toLines(journals, excerpts), Optional.of(textAttachment));
    }

    /// Lets each journal's excerpt grow into the room that is left. `excerpts` has them by the journals' positions.
    private static void addExcerpts(
            List<HostJournal> journals,
            SortedMap<Integer, LogExcerpt> excerpts,
            BiFunction<List<String>, Integer, LogExcerpt> choose,
            int room) {
        for (var at = 0; at < journals.size(); at++) {
            var journal = journals.get(at);
            var own = excerpts.containsKey(at)
                    ? Line.countCharacters(excerpts.get(at).lines())
                    : -(heading(journal).length() + 1);
            var left = room - Line.countCharacters(toLines(journals, excerpts));
            if (left > 0) {
                var excerpt = choose.apply(journal.lines(), left + own);
                if (!excerpt.lines().isEmpty()) {
                    excerpts.put(at, excerpt);
                }
            }
        }
    }

    private static List<Line> toLines(List<HostJournal> journals, SortedMap<Integer, LogExcerpt> excerpts) {
        var lines = new ArrayList<Line>();
        excerpts.forEach((at, excerpt) -> {
            lines.add(Line.of(heading(journals.get(at))));
            lines.addAll(excerpt.lines());
        });
        return lines;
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
                + "; SHA-256 of everything above: " + Sha256.of(text) + "\n";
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
