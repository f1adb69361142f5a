package dev.quorate.core.mask;

import dev.quorate.core.mask.SecretPattern.Span;
import org.jspecify.annotations.Nullable;

/// Private keys in the armor of PEM, OpenSSH, SSH2 and PGP, and those of PuTTY.
public final class PrivateKeyMatcher {
    private static final int LONGEST_LABEL = 80;
    private static final String PUTTY_START = "Private-Lines:";
    private static final String PUTTY_END = "Private-MAC:";

    /// The length range of a key's lines, except for the last line.
    private static final int SHORTEST_LINE = 60;

    private static final int LONGEST_LINE = 76;

    private PrivateKeyMatcher() {}

    /// The span extends to the key's end marker, or to the end of the text.
    static @Nullable Span matchPemKey(String text, int at) {
        var body = findBodyStart(text, at);
        return body < 0 ? null : new Span("key", at, findEnd(text, body));
    }

    static @Nullable Span matchPutty(String text, int at) {
        if (!text.startsWith(PUTTY_START, at)) {
            return null;
        }
        var end = text.indexOf(PUTTY_END, at);
        var after = end < 0 ? text.length() : TextScan.skipWhile(text, end + PUTTY_END.length(), c -> c != '"');
        return new Span("key", at, after);
    }

    /// Whether a key begins in this line and does not end in it.
    public static boolean leavesKeyOpen(String line) {
        if (line.contains(PUTTY_START) && !line.contains(PUTTY_END)) {
            return true;
        }
        for (var at = line.indexOf("----"); at >= 0; at = line.indexOf("----", at)) {
            var body = findBodyStart(line, at);
            if (body >= 0 && findEndMarker(line, body) < 0) {
                return true;
            }
            at = body < 0 ? at + 1 : findEndMarker(line, body);
        }
        return false;
    }

    public static boolean endsKey(String line) {
        return findEndMarker(line, 0) >= 0 || line.contains(PUTTY_END);
    }

    /// Checks for a line from the middle of a key whose beginning was not received.
    public static boolean isKeyBody(String line) {
        return line.length() >= SHORTEST_LINE
                && line.length() <= LONGEST_LINE
                && isBase64Only(line)
                && line.chars().anyMatch(c -> c >= 'g' && c <= 'z')
                && line.chars().anyMatch(c -> c >= 'G' && c <= 'Z')
                && line.chars().anyMatch(c -> c >= '0' && c <= '9');
    }

    /// Checks whether the line is only base64.
    public static boolean isBase64Only(String line) {
        var end = TextScan.skipWhile(line, 0, c -> TextScan.isAlphanumeric(c) || c == '+' || c == '/');
        return !line.isEmpty() && TextScan.skipWhile(line, end, c -> c == '=') == line.length();
    }

    /// Returns the index after the label, or -1 if no private key begins at `at`.
    private static int findBodyStart(String text, int at) {
        if (!text.startsWith("-----BEGIN ", at) && !text.startsWith("---- BEGIN ", at)) {
            return -1;
        }
        var label = text.substring(at, Math.min(text.length(), at + LONGEST_LABEL));
        var end = label.indexOf("----", "---- BEGIN ".length());
        return end >= 0 && label.substring(0, end).contains("PRIVATE KEY") ? at + end + 4 : -1;
    }

    private static int findEnd(String text, int body) {
        var close = findEndMarker(text, body);
        return close < 0 ? text.length() : close;
    }

    /// Returns the index after the armor's end line, or -1.
    private static int findEndMarker(String text, int from) {
        for (var at = text.indexOf("----", from); at >= 0; at = text.indexOf("----", at + 1)) {
            if (text.startsWith("-----END ", at) || text.startsWith("---- END ", at)) {
                var label = text.indexOf("----", at + "---- END ".length());
                return label < 0 ? text.length() : TextScan.skipWhile(text, label, c -> c == '-');
            }
        }
        return -1;
    }
}
