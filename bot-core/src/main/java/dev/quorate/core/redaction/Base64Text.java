package dev.quorate.core.redaction;

import dev.quorate.core.redaction.Secret.Span;
import org.jspecify.annotations.Nullable;

/// A word that is plain text in base64, with a secret in that text: a Kubernetes secret, a header, a dump. Looked
/// through once: what is in base64 twice is no text at the first look.
final class Base64Text {
    /// `password=x` and little more.
    private static final int SHORTEST = 16;

    private static final Classes INSIDE = Classes.all();

    private Base64Text() {}

    static @Nullable Span secret(String text, int at) {
        // Nearly every word is none: its first characters say so.
        if (!isText(text, at) || (at > 0 && isDigit(text.charAt(at - 1)) && !Scan.isAfterEscape(text, at))) {
            return null;
        }
        var end = Scan.skip(text, at, Base64Text::isDigit);
        if (end - at < SHORTEST) {
            return null;
        }
        var decoded = decoded(text, at, end);
        return decoded != null && INSIDE.next(decoded, 0) != null
                ? new Span("base64", at, Scan.skip(text, end, c -> c == '='))
                : null;
    }

    /// Whether the first four are three characters of plain text.
    private static boolean isText(String text, int at) {
        if (at + SHORTEST > text.length()) {
            return false;
        }
        var bits = 0;
        for (var i = at; i < at + 4; i++) {
            bits = (bits << 6) | digit(text.charAt(i));
        }
        return bits >= 0 && isPlain(bits >> 16) && isPlain((bits >> 8) & 0xff) && isPlain(bits & 0xff);
    }

    /// Null where it is no plain text.
    private static @Nullable String decoded(String text, int from, int to) {
        var plain = new StringBuilder((to - from) * 3 / 4);
        var bits = 0;
        var count = 0;
        for (var at = from; at < to; at++) {
            var digit = digit(text.charAt(at));
            if (digit < 0) {
                return null;
            }
            bits = ((bits << 6) | digit) & 0xffff;
            count += 6;
            if (count >= 8) {
                count -= 8;
                var c = (bits >> count) & 0xff;
                if (!isPlain(c)) {
                    return null;
                }
                plain.append((char) c);
            }
        }
        return plain.toString();
    }

    private static boolean isPlain(int c) {
        return (c >= ' ' && c <= '~') || c == '\n' || c == '\r' || c == '\t';
    }

    private static boolean isDigit(int c) {
        return digit(c) >= 0;
    }

    /// The character's value in the alphabet of files or of URLs.
    private static int digit(int c) {
        if (c >= 'A' && c <= 'Z') {
            return c - 'A';
        }
        if (c >= 'a' && c <= 'z') {
            return c - 'a' + 26;
        }
        if (c >= '0' && c <= '9') {
            return c - '0' + 52;
        }
        return c == '+' || c == '-' ? 62 : c == '/' || c == '_' ? 63 : -1;
    }
}
