package dev.quorate.core.layout;

import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One line of text, made of spans with one style each. Every span is escaped when it is added.
public record Line(List<Span> spans) {
    public enum Style {
        PLAIN,
        BOLD,
        CODE,
        /// A whole line of a code block, which it shares with its neighbors of this style.
        BLOCK,
        /// A chat shows it in the reader's own time zone, as the time of day.
        TIME
    }

    /// `second` is the epoch second of a span that shows a time.
    public record Span(String text, Style style, long second) {}

    public Line {
        spans = List.copyOf(spans);
    }

    public static Line of(String text) {
        return new Line(List.of()).and(text);
    }

    public static Line bold(String text) {
        return new Line(List.of()).appendSpan(text, Style.BOLD);
    }

    public static Line inBlock(String text) {
        return new Line(List.of()).appendSpan(text, Style.BLOCK);
    }

    public boolean isInBlock() {
        return spans.size() == 1 && spans.getFirst().style() == Style.BLOCK;
    }

    /// Splits the lines wherever a code block begins or ends.
    public static List<List<Line>> splitAtBlocks(List<Line> lines) {
        var parts = new ArrayList<List<Line>>();
        for (var line : lines) {
            if (parts.isEmpty() || parts.getLast().getFirst().isInBlock() != line.isInBlock()) {
                parts.add(new ArrayList<>());
            }
            parts.getLast().add(line);
        }
        return parts;
    }

    /// Returns sentences of ours as one line, with their commands as code.
    public static Line fromProse(String text) {
        return of("").andWithBackticks(text.replace('\n', ' '));
    }

    public Line and(String text) {
        return appendSpan(text, Style.PLAIN);
    }

    public Line and(Line more) {
        return new Line(Stream.concat(spans.stream(), more.spans.stream()).toList());
    }

    public Line andBold(String text) {
        return appendSpan(text, Style.BOLD);
    }

    public Line andCode(String text) {
        return appendSpan(text, Style.CODE);
    }

    public Line andTime(Instant at) {
        return and(new Line(List.of(new Span(Utc.clock(at), Style.TIME, at.getEpochSecond()))));
    }

    /// Appends text, styling parts between backticks as code. The core marks commands that way.
    public Line andWithBackticks(String text) {
        // A backtick in a secret would split it.
        var parts = SecretMask.apply(text).split("`", -1);
        var line = this;
        for (var at = 0; at < parts.length; at++) {
            var open = at % 2 == 1 && at == parts.length - 1;
            line = open
                    ? line.and("`" + parts[at])
                    : line.appendSpan(parts[at], at % 2 == 1 ? Style.CODE : Style.PLAIN);
        }
        return line;
    }

    /// Returns the line with pods under their own names.
    Line withPodNames(PodNames names) {
        return new Line(spans.stream()
                .map(span -> switch (span.style()) {
                    case PLAIN, BOLD -> new Span(names.shorten(span.text()), span.style(), 0);
                    case CODE -> new Span(names.shortenCommand(span.text()), span.style(), 0);
                    case BLOCK, TIME -> span;
                })
                .toList());
    }

    Line withProse(UnaryOperator<String> rewrite) {
        return new Line(spans.stream()
                .map(span -> span.style() == Style.PLAIN ? new Span(rewrite.apply(span.text()), Style.PLAIN, 0) : span)
                .toList());
    }

    /// Styles URLs as code, for chats that turn every URL outside of code into a link.
    public Line withUrlsAsCode() {
        return restyleMatches("https?://[\\w.:\\[\\]-]{1,253}:\\d{1,5}", Style.CODE, 0);
    }

    /// Styles these times as times. Any other time in the text, such as one that a person wrote, stays text.
    Line withTimes(List<Instant> times) {
        var line = this;
        for (var time : times) {
            line = line.restyleMatches(Utc.clock(time), Style.TIME, time.getEpochSecond());
        }
        return line;
    }

    private Line restyleMatches(String pattern, Style style, long second) {
        var parted = new ArrayList<Span>();
        for (var span : spans) {
            var parts = span.style() == Style.PLAIN
                    ? span.text().splitWithDelimiters(pattern, -1)
                    : new String[] {span.text()};
            for (var at = 0; at < parts.length; at++) {
                if (!parts[at].isEmpty()) {
                    var isMatch = at % 2 == 1;
                    parted.add(new Span(parts[at], isMatch ? style : span.style(), isMatch ? second : span.second()));
                }
            }
        }
        return new Line(parted);
    }

    /// Counts the characters of all lines, line ends included.
    public static int countCharacters(List<Line> lines) {
        return lines.stream().mapToInt(line -> line.length() + 1).sum();
    }

    public int length() {
        return spans.stream().mapToInt(span -> span.text().length()).sum();
    }

    public String toPlainText() {
        return String.join("", spans.stream().map(Span::text).toList());
    }

    /// Returns the text with its code between backticks, for a terminal.
    String toBacktickText() {
        return spans.stream()
                .map(span -> span.style() == Style.CODE ? "`" + span.text() + "`" : span.text())
                .collect(Collectors.joining());
    }

    /// Cuts the line to `most` characters, and marks the cut. Code stays whole or goes: half a command is another one.
    public Line truncate(int most) {
        if (length() <= most) {
            return this;
        }
        var kept = new ArrayList<Span>();
        var remaining = most;
        for (var span : spans) {
            if ((span.style() == Style.CODE || span.style() == Style.BLOCK)
                    && span.text().length() > remaining - 6) {
                kept.add(new Span(" [cut]", Style.PLAIN, 0));
                break;
            }
            var text = span.text().length() <= remaining - 6
                    ? span.text()
                    : TextEscaper.truncate(span.text() + "      ", remaining);
            kept.add(new Span(text, span.style(), span.second()));
            remaining -= text.length();
            if (remaining <= 6) {
                break;
            }
        }
        return new Line(kept);
    }

    private Line appendSpan(String text, Style style) {
        var safe = TextEscaper.escapeForChat(text);
        if (safe.isEmpty()) {
            return this;
        }
        var more = new ArrayList<>(spans);
        more.add(new Span(safe, style, 0));
        return new Line(more);
    }
}
