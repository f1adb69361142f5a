package dev.quorate.chat.console.client;

import dev.quorate.chat.console.ConsoleProtocol;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.layout.CardSymbols;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats a room's lines for people: the time, then the text, which begins with the state. A host's output is
/// prefixed with `|`. A card is shown only once, because a terminal cannot edit what has scrolled away.
///
/// A run gets the same few lines as in a thread, and an excerpt of its hosts' journals, unless all is asked for.
final class TranscriptFormatter {
    private static final String MARGIN = " ".repeat("02:11:40 UTC ".length());
    private static final int WIDTH = 100;

    /// A row of a card: its label, then its text in a column.
    private static final Pattern CARD_ROW = Pattern.compile("([^\\s\\d]\\S*(?: \\S+){0,5} {2,})(.*)");

    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<'(\\w+)'\n");

    private final LineColors colors;
    private final boolean showsJournal;

    /// The journal of the current step of each run.
    private final Map<String, JournalExcerpt> journalsByRun = new HashMap<>();

    TranscriptFormatter(LineColors colors, boolean showsJournal) {
        this.colors = colors;
        this.showsJournal = showsJournal;
    }

    List<String> format(ChatLine line) {
        if (showsJournal) {
            return formatByKind(line, line.text("text"));
        }
        if (line.kind().equals("journal") && !line.run().isEmpty()) {
            var isShown = journalsByRun
                    .computeIfAbsent(line.run(), _ -> new JournalExcerpt())
                    .accept(line);
            return isShown ? formatGist(line) : List.of();
        }
        var lines = new ArrayList<String>();
        if (line.kind().equals("run")
                || (line.kind().equals("step") && line.state().equals("verified"))) {
            var journal = journalsByRun.remove(line.run());
            if (journal != null && line.needsPerson()) {
                journal.lastHiddenLines().forEach(host -> lines.addAll(formatGist(host)));
            }
        }
        if (!line.json().has(ConsoleProtocol.BRIEF_FIELD)) {
            lines.addAll(formatByKind(line, line.text("text")));
        } else if (!line.text(ConsoleProtocol.BRIEF_FIELD).isEmpty()) {
            lines.addAll(formatByKind(line, line.text(ConsoleProtocol.BRIEF_FIELD)));
        }
        return lines;
    }

    /// Leaves out the time, the level and the JSON of a line of etcd's log.
    private List<String> formatGist(ChatLine journal) {
        return formatByKind(
                journal, LogLine.ofEtcd(Instant.EPOCH, journal.text("text")).gist());
    }

    private List<String> formatByKind(ChatLine line, String text) {
        return switch (line.kind()) {
            case "card" -> List.of();
            case "plan" -> formatCard(line, text);
            case "journal" -> {
                var source = line.text("pod").isEmpty() ? line.text("host") : line.text("pod");
                yield withTimestamp(line, "| " + source + " " + line.text("unit") + ": " + text);
            }
            case "said" -> withTimestamp(line, line.text("who") + "> " + text);
            case "refusal" -> withTimestamp(line, (line.flag("hint") ? "" : "refusal: ") + splitOffAdvice(line, text));
            case "error" -> withTimestamp(line, "error: " + text);
            default -> withTimestamp(line, text);
        };
    }

    /// What to do stands last, on a line of its own.
    private static String splitOffAdvice(ChatLine refusal, String text) {
        var instead = refusal.text("instead");
        return instead.isEmpty() ? text : text.replace(" " + instead, "\n" + instead);
    }

    /// A terminal without color may have no symbols either.
    private List<String> formatCard(ChatLine line, String text) {
        var rows = TextEscaper.escapeLines(colors.on() ? text : CardSymbols.toAscii(text));
        var lines = new ArrayList<>(List.of(formatTime(line) + colors.bold(rows.getFirst())));
        rows.stream().skip(1).map(this::wrapRow).forEach(lines::addAll);
        return lines;
    }

    /// Wraps a row in its column: between steps where it has them, or else between words. Commands stay whole.
    private List<String> wrapRow(String text) {
        var row = CARD_ROW.matcher(text);
        if (!row.matches()) {
            return List.of(text);
        }
        var indent = " ".repeat(CardSymbols.toAscii(row.group(1)).length());
        var between = row.group(2).contains("   ") ? "   " : " ";
        var lines = new ArrayList<>(List.of(""));
        for (var piece : row.group(2).split(between, -1)) {
            var last = lines.getLast();
            var isInCommand = last.chars().filter(c -> c == '`').count() % 2 == 1;
            if (last.isEmpty() || isInCommand || (indent + last + between + piece).length() <= WIDTH) {
                lines.set(lines.size() - 1, last.isEmpty() ? piece : last + between + piece);
            } else {
                lines.add(piece);
            }
        }
        var first = colors.bold(row.group(1)) + lines.getFirst();
        lines.replaceAll(indent::concat);
        lines.set(0, first);
        return lines;
    }

    private List<String> withTimestamp(ChatLine line, String text) {
        var lines = new ArrayList<>(TextEscaper.escapeLines(text));
        var first = formatTime(line) + lines.getFirst();
        // A pasted here-document ends only at a line that is not indented.
        var ends =
                HERE_DOCUMENT.matcher(text).results().map(one -> one.group(1)).collect(Collectors.toSet());
        lines.replaceAll(one -> ends.contains(one) ? one : MARGIN + one);
        lines.set(0, first);
        return colors.colorize(line, lines);
    }

    private static String formatTime(ChatLine line) {
        return Utc.parse(line.text("at")).map(at -> Utc.clock(at) + " ").orElse(MARGIN);
    }
}
