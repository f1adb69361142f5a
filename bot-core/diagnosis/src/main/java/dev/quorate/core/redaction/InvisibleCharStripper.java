package dev.quorate.core.redaction;

import dev.quorate.core.text.AnsiSequences;
import dev.quorate.core.text.TextEscaper;

/// Removes what is invisible on a screen but could keep a secret from being recognized: terminal sequences, and
/// invisible characters such as zero-width and bidirectional ones.
final class InvisibleCharStripper {
    private InvisibleCharStripper() {}

    static String strip(String text) {
        if (TextEscaper.isPrintableAscii(text)) {
            return text;
        }
        var seen = new StringBuilder(text.length());
        AnsiSequences.removeFrom(text)
                .codePoints()
                .filter(c -> Character.getType(c) != Character.FORMAT)
                .forEach(seen::appendCodePoint);
        return seen.toString();
    }
}
