package dev.quorate.core.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes whole terminal sequences (ECMA-48): control sequences, control strings, and short escapes.
public final class AnsiSequences {
    /// Parameters and intermediates, then one final character.
    private static final String CONTROL_SEQUENCE = "(?:\\e\\[|\\x9b)[ -?]*+[@-~]";
    /// Anything up to a bell or a string terminator. It also matches without that end, so that a text with many
    /// openers is read only once.
    private static final String CONTROL_STRING =
            "(?:\\e[\\]PX^_]|[\\x90\\x98\\x9d-\\x9f])[^\\a\\e\\x9c]*+(?:[\\a\\x9c]|\\e\\\\|(?<unterminated>))";
    /// Intermediates, then one final character.
    private static final String SHORT_ESCAPE = "\\e(?![\\[\\]PX^_])[ -/]*+[0-~]";

    private static final Pattern SEQUENCE =
            Pattern.compile(CONTROL_SEQUENCE + "|" + CONTROL_STRING + "|" + SHORT_ESCAPE);

    private static final Pattern INNER_SEQUENCE = Pattern.compile(CONTROL_SEQUENCE);

    private AnsiSequences() {}

    /// An unterminated sequence stays, because it would hide the rest of the line.
    public static String removeFrom(String text) {
        return SEQUENCE.matcher(text)
                .replaceAll(found -> found.group("unterminated") == null
                        ? ""
                        : Matcher.quoteReplacement(
                                INNER_SEQUENCE.matcher(found.group()).replaceAll("")));
    }
}
