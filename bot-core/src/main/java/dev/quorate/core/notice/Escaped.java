package dev.quorate.core.notice;

import java.util.Arrays;
import java.util.List;

/// Text from people and hosts, made harmless: nothing in it can move a cursor, hide, or reverse the reading.
/// Control characters, bidirectional and invisible ones become visible escapes; only the tab becomes a
/// blank.
public final class Escaped {
    private static final int LONGEST = 4096;

    private Escaped() {}

    /// One line; longer than 4096 characters is cut and says so.
    public static String line(String text) {
        if (text.length() <= LONGEST && isPlain(text)) {
            return text;
        }
        var clean = new StringBuilder();
        text.codePoints().limit(LONGEST).forEach(c -> append(clean, c));
        var more = text.codePointCount(0, text.length()) - LONGEST;
        return more > 0 ? clean + " [" + more + " more characters]" : clean.toString();
    }

    /// Whether there is nothing to make harmless: printing ASCII alone, as nearly every line of a log is.
    public static boolean isPlain(String text) {
        for (var at = 0; at < text.length(); at++) {
            var c = text.charAt(at);
            if (c < ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }

    private static void append(StringBuilder clean, int c) {
        if (c == '\t') {
            clean.append(' ');
        } else if (isHidden(c)) {
            clean.append(String.format("\\u{%x}", c));
        } else {
            clean.appendCodePoint(c);
        }
    }

    /// What has no shape of its own, moves the cursor, or turns the direction of reading.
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

    /// Several lines, in which only the line breaks still work.
    public static List<String> lines(String text) {
        return Arrays.stream(text.split("\n", -1)).map(Escaped::line).toList();
    }

    public static String text(String text) {
        return String.join("\n", lines(text));
    }

    /// One line for a chat. Whole terminal sequences are taken out; everything else that hides, moves or turns becomes
    /// something that can be seen.
    public static String forChat(String text) {
        if (isPlain(text)) {
            return text;
        }
        var clean = new StringBuilder(text.length());
        for (var at = 0; at < text.length(); ) {
            var after = Ansi.end(text, at);
            if (after > at) {
                at = after;
                continue;
            }
            var c = text.codePointAt(at);
            show(clean, c);
            at += Character.charCount(c);
        }
        return clean.toString();
    }

    /// For titles and labels of a chat, which have no markup of their own.
    public static String label(String text) {
        return defused(forChat(text))
                .replace('<', '‹')
                .replace('>', '›')
                .replace('&', '＆')
                .replace('`', '\'');
    }

    /// Cuts the text to `most` characters, between code points, and marks the cut.
    public static String cut(String text, int most) {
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

    /// Chats link a bare address, and some a bare name; it is read as well with a mark in it.
    public static String defused(String text) {
        var safe = new StringBuilder(text.length());
        for (var at = 0; at < text.length(); at++) {
            var c = text.charAt(at);
            var colon = c == ':' && (text.startsWith("//", at + 1) || text.regionMatches(true, at - 6, "mailto", 0, 6));
            var dot = c == '.' && text.regionMatches(true, at - 3, "www", 0, 3);
            if (c == '@') {
                safe.append("(at)");
            } else if (colon || dot) {
                safe.append('[').append(c).append(']');
            } else {
                safe.append(c);
            }
        }
        return safe.toString();
    }

    private static void show(StringBuilder clean, int c) {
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

    /// Letters and marks that have no shape: fillers, variation selectors, joiners.
    private static boolean isBlank(int c) {
        return switch (c) {
            case 0x034f, 0x115f, 0x1160, 0x17b4, 0x17b5, 0x2800, 0x3164, 0xffa0 -> true;
            default -> (c >= 0x180b && c <= 0x180f) || (c >= 0xfe00 && c <= 0xfe0f) || (c >= 0xe0100 && c <= 0xe01ef);
        };
    }
}
