package dev.quorate.core.mask;

import dev.quorate.core.mask.SecretPattern.Span;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Finds base64 words that decode to plain text with a secret in it: a Kubernetes secret, a header, a dump. Decodes
/// only once: doubly encoded data does not look like text after the first decoding.
final class Base64SecretMatcher {
    /// Enough for `password=x` and little more.
    private static final int MIN_LENGTH = 16;

    private Base64SecretMatcher() {}

    static @Nullable Span match(String text, int at) {
        // The first characters rule out nearly every word.
        if (!startsAsText(text, at)
                || (at > 0 && isBase64Char(text.charAt(at - 1)) && !TextScan.isAfterEscape(text, at))) {
            return null;
        }
        var end = TextScan.skipWhile(text, at, Base64SecretMatcher::isBase64Char);
        if (end - at < MIN_LENGTH) {
            return null;
        }
        var decoded = decodeText(text, at, end);
        return decoded != null && SecretMask.guessesSecretIn(decoded)
                ? new Span("base64", at, TextScan.skipWhile(text, end, c -> c == '='))
                : null;
    }

    /// Checks whether the first four characters decode to three characters of plain text.
    private static boolean startsAsText(String text, int at) {
        if (at + MIN_LENGTH > text.length()) {
            return false;
        }
        var bits = 0;
        for (var i = at; i < at + 4; i++) {
            bits = (bits << 6) | digitValue(text.charAt(i));
        }
        return bits >= 0 && isPrintable(bits >> 16) && isPrintable((bits >> 8) & 0xff) && isPrintable(bits & 0xff);
    }

    /// Returns null if the word does not decode to plain text.
    private static @Nullable String decodeText(String text, int from, int to) {
        // A single last digit has too few bits for a byte, and the decoder would refuse it.
        var digits = text.substring(from, (to - from) % 4 == 1 ? to - 1 : to)
                .replace('-', '+')
                .replace('_', '/');
        var plain = new String(Base64.getDecoder().decode(digits), StandardCharsets.ISO_8859_1);
        return plain.chars().allMatch(Base64SecretMatcher::isPrintable) ? plain : null;
    }

    private static boolean isPrintable(int c) {
        return (c >= ' ' && c <= '~') || c == '\n' || c == '\r' || c == '\t';
    }

    private static boolean isBase64Char(int c) {
        return digitValue(c) >= 0;
    }

    /// Returns the character's value in the standard or the URL-safe alphabet.
    private static int digitValue(int c) {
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
