package dev.quorate.core.layout;

import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.PlanPlainText;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A plan with every command of it and the content of every file that it writes.
public final class FullPlanLayout {
    /// Each part reserves this much for its heading.
    private static final int HEADING_CHARS = 60;

    private FullPlanLayout() {}

    public static List<Line> lines(Card card) {
        var text = PlanPlainText.of(card.plan()) + "\n\n" + PlanPlainText.listCommands(card);
        return Arrays.stream(text.split("\n", -1)).map(Line::of).toList();
    }

    public static String fileName(Card card) {
        return "plan-" + card.digest().brief() + ".txt";
    }

    /// Returns the plan as a file. The same plan gives the same bytes, so that its checksum can be compared.
    public static TextAttachment toAttachment(Card card) {
        var plan = card.plan();
        var digest = card.digest();
        var text = String.join("\n", lines(card).stream().map(Line::toPlainText).toList());
        return new TextAttachment(
                fileName(card),
                TextEscaper.escapeLabel("Plan " + digest.brief() + ": " + plan.title()),
                text + "\n\ndigest of the plan: " + digest.hex() + "\n");
    }

    /// Returns a preview as a file. Nothing follows its script, because a pasted line would reach the script's prompt.
    public static TextAttachment toAttachment(Notice.PlanPreviewed preview) {
        var file = toAttachment(preview.card());
        var text = preview.text().lines().map(line -> Line.of(line).toPlainText() + "\n");
        return new TextAttachment(file.fileName(), file.title(), text.collect(Collectors.joining()));
    }

    /// Splits the plan into numbered parts of at most `most` characters. A line that is too long for one part
    /// continues in the next.
    public static List<String> splitIntoMessages(Card card, int most) {
        return split(card, toAttachment(card).text(), most);
    }

    /// Like `splitIntoMessages`, for readers who have no card. It begins with the reason, the risk and the warnings.
    public static List<String> splitWithSummary(Card card, int most) {
        var summary = CardRow.labelOnce(new CardSummaryRows(card).rows()).stream()
                .map(row -> row.toLine().toPlainText() + "\n")
                .collect(Collectors.joining());
        return split(card, summary + "\n" + toAttachment(card).text(), most);
    }

    private static List<String> split(Card card, String text, int most) {
        var remaining = most - HEADING_CHARS;
        var parts = new ArrayList<StringBuilder>();
        parts.add(new StringBuilder());
        for (var line : text.stripTrailing().split("\n", -1)) {
            for (var piece : splitLongLine(line, remaining)) {
                if (parts.getLast().length() + piece.length() >= remaining) {
                    parts.add(new StringBuilder());
                }
                parts.getLast().append('\n').append(piece);
            }
        }
        var brief = card.digest().brief();
        return IntStream.rangeClosed(1, parts.size())
                .mapToObj(part ->
                        "All of plan " + brief + ", part " + part + " of " + parts.size() + ":" + parts.get(part - 1))
                .toList();
    }

    /// Lines are cut between characters, never in the middle of one.
    private static List<String> splitLongLine(String line, int remaining) {
        var longest = remaining / 2;
        var pieces = new ArrayList<String>();
        var from = 0;
        while (line.length() - from > longest) {
            var to = Character.isHighSurrogate(line.charAt(from + longest - 1)) ? from + longest - 1 : from + longest;
            pieces.add(line.substring(from, to));
            from = to;
        }
        pieces.add(line.substring(from));
        return pieces;
    }

    public static Line referenceTo(TextAttachment textAttachment) {
        return Line.of("Every command and every file is in ")
                .andCode(textAttachment.fileName())
                .and(" in the thread of the card, SHA-256 ")
                .andCode(textAttachment.sha256())
                .and(".");
    }
}
