package dev.quorate.core.redaction;

import dev.quorate.core.redaction.SecretPattern.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds secrets by the name in front of them: `password=...`, `"token":"..."`, `Authorization: Bearer ...`.
final class NamedSecretMatcher {
    private static final List<String> SECRET_NAMES = List.of(
            "password",
            "passwd",
            "passphrase",
            "secret",
            "token",
            "apikey",
            "accesskey",
            "privatekey",
            "credential",
            "authorization");

    /// Endings of names that are not secrets: `password-file` and `auth-token-ttl` only describe one, and
    /// `initial-cluster-token` only tells clusters apart.
    private static final List<String> HARMLESS_SUFFIXES =
            List.of("file", "path", "dir", "ttl", "count", "length", "type", "clustertoken");

    /// The words that make a following separate `key` the name of a secret.
    private static final List<String> WORDS_BEFORE_KEY = List.of("api ", "access ", "private ", "secret ");

    private static final List<String> AUTH_SCHEMES = List.of("bearer", "basic", "digest", "token");
    private static final List<String> HARMLESS_VALUES =
            List.of("true", "false", "null", "nil", "none", "redacted", "simple", "");
    private static final int SHORTEST_TOKEN = 8;

    private NamedSecretMatcher() {}

    /// Finds `Bearer TOKEN` and `Basic BASE64` even without the header name, but not "basic authentication failed".
    static @Nullable Span matchAuthHeader(String text, int at) {
        var length = TextScan.matchesAt(text, at, "bearer") ? 6 : TextScan.matchesAt(text, at, "basic") ? 5 : 0;
        var start = length == 0 ? 0 : TextScan.skipWhile(text, at + length, TextScan::isBlank);
        if (length == 0 || start == at + length) {
            return null;
        }
        var end = TextScan.skipWhile(text, start, c -> TextScan.isTokenPart(c) || "+/=.~".indexOf(c) >= 0);
        var token = text.substring(start, end);
        return token.length() >= SHORTEST_TOKEN && !isLowercaseWord(token)
                ? new Span(length == 6 ? "bearer" : "basic", start, end)
                : null;
    }

    static @Nullable Span matchAssignment(String text, int at) {
        if (at > 0 && isNamePart(text.charAt(at - 1)) && !TextScan.isAfterEscape(text, at)) {
            return null;
        }
        var nameEnd = TextScan.skipWhile(text, at, NamedSecretMatcher::isNamePart);
        var start = findValueStart(text, nameEnd, text.startsWith("--", at));
        if (start < 0 || text.startsWith(SecretScanner.MARKER_PREFIX, start) || !isSecretName(text, at, nameEnd)) {
            return null;
        }
        var end = findValueEnd(text, start);
        return end > start && !HARMLESS_VALUES.contains(TextScan.normalizeName(text.substring(start, end)))
                ? new Span("secret", start, end)
                : null;
    }

    private static boolean isSecretName(String text, int at, int end) {
        var plain = TextScan.normalizeName(text.substring(at, end));
        return plain.equals("key")
                ? WORDS_BEFORE_KEY.stream().anyMatch(word -> TextScan.matchesAt(text, at - word.length(), word))
                : SECRET_NAMES.stream().anyMatch(plain::contains)
                        && HARMLESS_SUFFIXES.stream().noneMatch(plain::endsWith);
    }

    /// Returns where the value starts: after `=`, `:` or `=>`, skipping quotes, blanks and a list's `[`. A blank alone
    /// separates only a command-line flag. A redaction marker also begins with `[`, which is not skipped.
    private static int findValueStart(String text, int nameEnd, boolean flag) {
        var at = TextScan.skipWhile(text, nameEnd, c -> TextScan.isBlank(c) || isQuote(c));
        if (at < text.length() && (text.charAt(at) == '=' || text.charAt(at) == ':')) {
            var start = skipQuotes(text, TextScan.skipWhile(text, at, c -> c == '=' || c == ':' || c == '>'));
            return TextScan.hasCharAt(text, start, '[') && !text.startsWith(SecretScanner.MARKER_PREFIX, start)
                    ? skipQuotes(text, start + 1)
                    : start;
        }
        return flag && at > nameEnd && at < text.length() && text.charAt(at) != '-' ? at : -1;
    }

    private static int skipQuotes(String text, int at) {
        return TextScan.skipWhile(text, at, c -> TextScan.isBlank(c) || isQuote(c));
    }

    /// A quoted value ends at the closing quote, any other at the end of its word. A scheme includes the next word.
    private static int findValueEnd(String text, int start) {
        if (start == text.length()) {
            return start;
        }
        var quote = text.charAt(start - 1);
        if (quote == '"' || quote == '\'') {
            var end = TextScan.skipWhile(text, start, c -> c != quote);
            return end > start && text.charAt(end - 1) == '\\' ? end - 1 : end;
        }
        var end = TextScan.skipWhile(text, start, NamedSecretMatcher::isValuePart);
        if (AUTH_SCHEMES.contains(TextScan.normalizeName(text.substring(start, end)))) {
            end = TextScan.skipWhile(
                    text, TextScan.skipWhile(text, end, TextScan::isBlank), NamedSecretMatcher::isValuePart);
        }
        return end;
    }

    private static boolean isNamePart(int c) {
        return TextScan.isTokenPart(c) || c == '.';
    }

    private static boolean isQuote(int c) {
        return c == '"' || c == '\'' || c == '\\';
    }

    private static boolean isValuePart(int c) {
        return c > ' ' && ",;&\"')}]<>".indexOf(c) < 0;
    }

    private static boolean isLowercaseWord(String token) {
        return token.chars().allMatch(c -> (c >= 'a' && c <= 'z') || c == '.');
    }
}
