package dev.quorate.core.text;

import com.google.common.base.CharMatcher;
import dev.quorate.core.mask.SecretMask;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/// Escapes text from people and hosts, so that it cannot move a cursor, hide text or reverse the reading direction.
/// Control, bidirectional and invisible characters become visible escapes; a tab becomes a space.
public final class TextEscaper {
    private static final int MAX_LINE_CHARS = 4096;
    private static final int MAX_NAME_CHARS = 80;
    private static final CharMatcher PRINTABLE_ASCII = CharMatcher.inRange(' ', '~');

    private static final Pattern LINK_SIGN = Pattern.compile("(?iu):(?=//)|:(?<=mailto:)|\\.(?<=www\\.)");

    private TextEscaper() {}

    /// Escapes one line. Cuts it after 4096 characters and marks the cut.
    public static String escapeLine(String text) {
        if (text.length() <= MAX_LINE_CHARS && isPrintableAscii(text)) {
            return text;
        }
        var clean = new StringBuilder();
        text.codePoints().limit(MAX_LINE_CHARS).forEach(c -> appendEscaped(clean, c));
        var more = text.codePointCount(0, text.length()) - MAX_LINE_CHARS;
        return more > 0 ? clean + " [" + more + " more characters]" : clean.toString();
    }

    /// Checks whether the text is all printable ASCII and needs no escaping, like nearly every log line.
    public static boolean isPrintableAscii(String text) {
        return PRINTABLE_ASCII.matchesAllOf(text);
    }

    private static void appendEscaped(StringBuilder clean, int c) {
        if (c == '\t') {
            clean.append(' ');
        } else if (isHidden(c)) {
            clean.append(String.format("\\u{%x}", c));
        } else {
            clean.appendCodePoint(c);
        }
    }

    /// Checks whether a character is invisible, moves the cursor, or changes the reading direction.
    public static boolean isHidden(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }

    /// Splits the text at its line breaks and escapes each line.
    public static List<String> escapeLines(String text) {
        return Arrays.stream(text.split("\n", -1)).map(TextEscaper::escapeLine).toList();
    }

    public static String escapeText(String text) {
        return String.join("\n", escapeLines(text));
    }

    /// Escapes one line for a chat. Removes whole terminal sequences, and makes visible every other character that
    /// hides text, moves the cursor or changes the direction.
    public static String escapeForChat(String text) {
        // All text for a chat or the page passes here, so this is where its secrets are masked.
        return SecretMask.apply(makeVisible(text));
    }

    private static String makeVisible(String text) {
        if (isPrintableAscii(text)) {
            return text;
        }
        var clean = new StringBuilder(text.length());
        AnsiSequences.removeFrom(text).codePoints().forEach(c -> appendVisible(clean, c));
        return clean.toString();
    }

    /// Escapes a title or label for a chat. These have no markup of their own.
    public static String escapeLabel(String text) {
        return breakLinks(escapeForChat(text))
                .replace('<', '‹')
                .replace('>', '›')
                .replace('&', '＆')
                .replace('`', '\'');
    }

    /// Cuts the text to `most` characters, between code points, and marks the cut.
    public static String truncate(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        var sign = " [cut]";
        var end = Math.max(0, most - sign.length());
        if (end > 0 && Character.isHighSurrogate(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end) + sign;
    }

    /// Breaks up bare addresses and names, which chats would turn into links. They stay readable.
    public static String breakLinks(String text) {
        return LINK_SIGN.matcher(text).replaceAll("[$0]").replace("@", "(at)");
    }

    private static void appendVisible(StringBuilder clean, int c) {
        if (c == '\t' || Character.getType(c) == Character.SPACE_SEPARATOR) {
            clean.append(' ');
        } else if (c < 0x20) {
            clean.appendCodePoint(0x2400 + c);
        } else if (c == 0x7f) {
            clean.append('␡');
        } else if (isHidden(c) || isBlank(c)) {
            clean.append("\\u{").append(Integer.toHexString(c)).append('}');
        } else {
            clean.appendCodePoint(c);
        }
    }

    /// Checks for letters and marks that are invisible: fillers, variation selectors, joiners.
    private static boolean isBlank(int c) {
        return switch (c) {
            case 0x034f, 0x115f, 0x1160, 0x17b4, 0x17b5, 0x2800, 0x3164, 0xffa0 -> true;
            default -> (c >= 0x180b && c <= 0x180f) || (c >= 0xfe00 && c <= 0xfe0f) || (c >= 0xe0100 && c <= 0xe01ef);
        };
    }

    /// Makes a name that others have chosen, such as a key or a certificate's subject, fit to stand in a sentence.
    public static String sanitizeName(String name) {
        var plain = name.replaceAll("[^\\w ./:=,*-]", "?");
        return plain.length() > MAX_NAME_CHARS ? plain.substring(0, MAX_NAME_CHARS) + "..." : plain;
    }
}
