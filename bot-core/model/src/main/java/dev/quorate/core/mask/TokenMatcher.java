package dev.quorate.core.mask;

import dev.quorate.core.mask.SecretPattern.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds secrets by their shape alone, in any context. Called only at the start of a word.
final class TokenMatcher {
    private static final int SHORTEST_AWS = 20;
    private static final int LONGEST_AWS = 21;
    private static final List<String> AWS_KEY_PREFIXES = List.of("AKIA", "ASIA", "AROA", "AIDA", "ABIA", "ACCA");

    private TokenMatcher() {}

    /// A JWT has three base64 parts, or five if encrypted. The first begins with the encoding of `{"`.
    static @Nullable Span matchJwt(String text, int at) {
        if (!text.startsWith("eyJ", at)) {
            return null;
        }
        var first = findPartEnd(text, at, 10);
        var second = first < 0 ? -1 : findPartEnd(text, first + 1, 10);
        if (second < 0) {
            return null;
        }
        return new Span("jwt", at, TextScan.skipWhile(text, second + 1, c -> TextScan.isTokenPart(c) || c == '.'));
    }

    static @Nullable Span matchSlack(String text, int at) {
        var prefix = TextScan.matchesAt(text, at, "xapp-")
                || (TextScan.matchesAt(text, at, "xox") && TextScan.hasCharAt(text, at + 4, '-'));
        if (!prefix) {
            return null;
        }
        var end = TextScan.skipWhile(text, at, TextScan::isTokenPart);
        return end - at >= 15 ? new Span("slack", at, end) : null;
    }

    static @Nullable Span matchAws(String text, int at) {
        if (AWS_KEY_PREFIXES.stream().noneMatch(prefix -> text.startsWith(prefix, at))) {
            return null;
        }
        var end = TextScan.skipWhile(text, at, c -> (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'));
        var ends = end == text.length() || !TextScan.isTokenPart(text.charAt(end));
        return ends && end - at >= SHORTEST_AWS && end - at <= LONGEST_AWS ? new Span("aws", at, end) : null;
    }

    /// The bot's id, a time and a signature in base64.
    static @Nullable Span matchDiscord(String text, int at) {
        var id = findPartEnd(text, at, 23);
        var time = id < 0 || id - at > 28 ? -1 : findPartEnd(text, id + 1, 6);
        if (time < 0 || time - id > 8) {
            return null;
        }
        var end = TextScan.skipWhile(text, time + 1, TextScan::isTokenPart);
        return end - time > 27 ? new Span("discord", at, end) : null;
    }

    /// Returns the index of the dot that ends a part of at least this length, or -1.
    private static int findPartEnd(String text, int at, int least) {
        var end = TextScan.skipWhile(text, at, TextScan::isTokenPart);
        return end - at >= least && TextScan.hasCharAt(text, end, '.') ? end : -1;
    }
}
