package dev.quorate.core.mask;

import java.util.Locale;
import java.util.function.IntPredicate;

/// Small helpers for the scanners.
final class TextScan {
    private TextScan() {}

    static boolean isAlphanumeric(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }

    /// Checks for a character of the URL-safe base64 alphabet.
    static boolean isTokenPart(int c) {
        return isAlphanumeric(c) || c == '_' || c == '-';
    }

    static boolean isBlank(int c) {
        return c == ' ' || c == '\t';
    }

    /// Whether what stands before is no word, but a line break or a tab as JSON writes it: `\n`, `\t`.
    static boolean isAfterEscape(String text, int at) {
        return at > 1 && text.charAt(at - 2) == '\\' && "nrtbf".indexOf(text.charAt(at - 1)) >= 0;
    }

    static int skipWhile(String text, int at, IntPredicate allowed) {
        var end = at;
        while (end < text.length() && allowed.test(text.charAt(end))) {
            end++;
        }
        return end;
    }

    static boolean matchesAt(String text, int at, String with) {
        return text.regionMatches(true, at, with, 0, with.length());
    }

    static boolean hasCharAt(String text, int at, char c) {
        return at < text.length() && text.charAt(at) == c;
    }

    /// Lowercases a name and removes its separators: `API-Key` and `api_key` become `apikey`.
    static String normalizeName(String name) {
        var plain = new StringBuilder();
        name.toLowerCase(Locale.ROOT).chars().filter(TextScan::isAlphanumeric).forEach(c -> plain.append((char) c));
        return plain.toString();
    }
}
