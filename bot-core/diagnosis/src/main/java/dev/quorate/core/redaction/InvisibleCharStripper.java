package dev.quorate.core.redaction;

import dev.quorate.core.text.AnsiSequences;

/// Removes what is invisible on a screen but could keep a secret from being recognized: terminal sequences, and
/// invisible characters such as zero-width and bidirectional ones.
final class InvisibleCharStripper {
    private InvisibleCharStripper() {}

    /// Returns the text without them, or the same string if it has none.
    static String strip(String text) {
        for (var at = 0; at < text.length(); at++) {
            if (mayBeInvisible(text.charAt(at))) {
                return stripFrom(text, at);
            }
        }
        return text;
    }

    private static boolean mayBeInvisible(char c) {
        return c < ' ' ? c == 0x1b : c > '~' && (isControl(c) || isFormat(c) || Character.isSurrogate(c));
    }

    private static String stripFrom(String text, int from) {
        var seen = new StringBuilder(text.length()).append(text, 0, from);
        for (var at = from; at < text.length(); ) {
            var after = AnsiSequences.skipSequence(text, at);
            if (after > at) {
                at = after;
                continue;
            }
            var c = text.codePointAt(at);
            if (!isFormat(c)) {
                seen.appendCodePoint(c);
            }
            at += Character.charCount(c);
        }
        return seen.toString();
    }

    /// The C1 control characters can begin a terminal sequence.
    private static boolean isControl(char c) {
        return c >= 0x80 && c < 0xa0;
    }

    private static boolean isFormat(int c) {
        return Character.getType(c) == Character.FORMAT;
    }
}
