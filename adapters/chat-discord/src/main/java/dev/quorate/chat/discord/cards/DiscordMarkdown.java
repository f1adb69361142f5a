package dev.quorate.chat.discord.cards;

import dev.quorate.core.delivery.chat.CopyableLinks;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.Line.Span;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes lines in Discord's markdown. Only the bot makes text bold or code. No markup, mention or link works in what
/// people or hosts wrote.
///
/// A backslash escapes the next character and is not shown. Patterns that Discord's servers detect before parsing
/// markdown (`@`, `://`, an invitation) are broken up in the text itself.
final class DiscordMarkdown {
    /// The prefix of a line in small print.
    static final String SMALL_PRINT_PREFIX = "-# ";

    private static final String ALWAYS_ESCAPED = "\\*_~`|<>#[";

    private DiscordMarkdown() {}

    static String of(Line line) {
        var text = new StringBuilder();
        for (var span : mergeSpans(line)) {
            switch (span.style()) {
                case PLAIN -> text.append(escape(span.text(), text.isEmpty()));
                case TIME -> text.append("<t:" + span.second() + ":T>");
                case BOLD ->
                    appendMarked(text, "**", span.text(), escape(span.text().strip(), true));
                case CODE, BLOCK ->
                    appendMarked(
                            text, "`", span.text(), escapeForCode(span.text().strip()));
            }
        }
        return text.toString();
    }

    /// Returns at most `maxChars` characters, markup included. A line that is cut says so.
    static String of(Line line, int maxChars) {
        var text = of(line.truncate(maxChars));
        var length = Math.min(line.length(), maxChars);
        while (text.length() > maxChars && length > 0) {
            text = of(line.truncate(length));
            length -= Math.max(1, (text.length() - maxChars) / 4);
        }
        return text;
    }

    /// Renders all lines, cutting each one shorter until they fit into `remaining` together.
    static String of(List<Line> lines, int remaining) {
        var maxLineChars = remaining;
        var text = renderLines(lines, maxLineChars);
        while (text.length() > remaining && maxLineChars > 40) {
            maxLineChars = maxLineChars * 3 / 4;
            text = renderLines(lines, maxLineChars);
        }
        return text;
    }

    /// Renders the lines verbatim in a monospaced code block.
    static String codeBlock(List<Line> lines) {
        var text = lines.stream().map(line -> escapeForCode(line.toPlainText())).collect(Collectors.joining("\n"));
        return "```\n" + (text.isBlank() ? "(blank)" : text) + "\n```";
    }

    private static String renderLines(List<Line> lines, int maxLineChars) {
        return Line.splitAtBlocks(lines).stream()
                .flatMap(part -> part.getFirst().isInBlock()
                        ? Stream.of(codeBlock(part))
                        : part.stream().map(line -> of(line, maxLineChars)))
                .collect(Collectors.joining("\n"));
    }

    /// Merges adjacent spans of the same style, because two markers in a row would be read as one.
    private static List<Span> mergeSpans(Line line) {
        var spans = new ArrayList<Span>();
        for (var span : CopyableLinks.styleAsCode(line).spans()) {
            if (!spans.isEmpty() && span.second() == 0 && spans.getLast().style() == span.style()) {
                var before = spans.removeLast();
                spans.add(new Span(before.text() + span.text(), span.style(), 0));
            } else {
                spans.add(span);
            }
        }
        return spans;
    }

    /// Wraps text in markers and keeps leading and trailing blanks outside them.
    private static void appendMarked(StringBuilder text, String mark, String whole, String inside) {
        var blanks = whole.length() - whole.stripLeading().length();
        text.append(whole, 0, blanks);
        if (!inside.isEmpty()) {
            text.append(mark).append(inside).append(mark);
            text.append(whole, whole.stripTrailing().length(), whole.length());
        }
    }

    /// Escapes text for code, where backslashes would show. Code has no links, so a URL stays copyable, unless it
    /// could be an invitation or a gift.
    private static String escapeForCode(String text) {
        return breakLinks(text)
                .replaceAll("(https?)\\[:]//", "$1://")
                .replace("://www[.]", "://www.")
                .replace("://discord[.]com/channels/", "://discord.com/channels/")
                .replace('`', '\'');
    }

    private static String escape(String text, boolean begins) {
        var safe = breakLinks(text);
        var out = new StringBuilder(safe.length() + 16);
        var opening = begins ? listMarkerIndex(safe) : -1;
        var end = 0;
        var namesEmoji = false;
        for (var at = 0; at < safe.length(); at++) {
            if (at >= end) {
                end = wordEnd(safe, at);
                namesEmoji = mayNameEmoji(safe.substring(at, end));
            }
            var c = safe.charAt(at);
            if (at == opening || ALWAYS_ESCAPED.indexOf(c) >= 0 || (c == ':' && namesEmoji)) {
                out.append('\\');
            }
            out.append(c);
        }
        return out.toString();
    }

    /// Returns the index after the word, or after the blank, at `from`.
    private static int wordEnd(String text, int from) {
        var end = from;
        while (end < text.length() && !Character.isWhitespace(text.charAt(end))) {
            end++;
        }
        return Math.max(end, from + 1);
    }

    /// Returns the index of the character that would make the line a list item or small print, or -1.
    private static int listMarkerIndex(String text) {
        var at = text.length() - text.stripLeading().length();
        if (at < text.length() && "-+".indexOf(text.charAt(at)) >= 0) {
            return at;
        }
        var dot = at;
        while (dot < text.length() && Character.isDigit(text.charAt(dot))) {
            dot++;
        }
        return dot > at && dot < text.length() && text.charAt(dot) == '.' ? dot : -1;
    }

    /// Checks whether the word could contain an emoji like `:fire:`. A time has two colons too, but stays readable.
    private static boolean mayNameEmoji(String word) {
        return word.chars().filter(c -> c == ':').count() > 1 && !isTime(word);
    }

    /// Checks for a time like `02:11:40`, possibly with a date before it or a period after it.
    private static boolean isTime(String word) {
        var hours = word.indexOf(':') - 2;
        var end = hours + "02:11:40".length();
        return hours >= 0
                && end <= word.length()
                && word.charAt(hours + 5) == ':'
                && hasTwoDigitsAt(word, hours)
                && hasTwoDigitsAt(word, hours + 3)
                && hasTwoDigitsAt(word, hours + 6)
                && word.indexOf(':', end) < 0;
    }

    private static boolean hasTwoDigitsAt(String word, int at) {
        return Character.isDigit(word.charAt(at)) && Character.isDigit(word.charAt(at + 1));
    }

    /// Breaks up links and Discord's own domains. Discord detects invitations and gifts even without `://`.
    private static String breakLinks(String text) {
        var safe = TextEscaper.breakLinks(text);
        var out = new StringBuilder(safe.length());
        for (var at = 0; at < safe.length(); at++) {
            var isDot = safe.charAt(at) == '.'
                    && (safe.regionMatches(true, at - 7, "discord", 0, 7)
                            || safe.regionMatches(true, at - 10, "discordapp", 0, 10));
            out.append(isDot ? "[.]" : safe.substring(at, at + 1));
        }
        return out.toString();
    }
}
