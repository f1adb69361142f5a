package dev.quorate.http.page;

import dev.quorate.core.layout.CardSymbols;
import dev.quorate.core.layout.Line;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/// A line whose commands and stressed parts are marked, for the template `words`.
record RichText(List<Part> parts) {

    record Part(String text, boolean code, boolean bold) {}

    /// Takes what stands between backticks as a command.
    static RichText of(String text) {
        return of(Line.of("").andWithBackticks(text.replace('\n', ' ')));
    }

    /// Leaves out the symbols of a chat, because the page draws its own.
    static RichText of(Line line) {
        return new RichText(line.spans().stream().map(RichText::toPart).toList());
    }

    private static Part toPart(Line.Span span) {
        var style = span.style();
        return new Part(CardSymbols.toAscii(span.text()), style == Line.Style.CODE, style == Line.Style.BOLD);
    }

    static String formatCount(long count, String thing) {
        return String.format(Locale.ROOT, "%,d %s", count, Amounts.plural(count, thing, thing + "s"));
    }

    static String formatTimeBetween(Instant from, Instant to) {
        return Amounts.roughly(Duration.between(from, to));
    }
}
