package dev.quorate.core.mask;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A name and its value in a text, as shells, JSON, YAML and logs write them. A chat may have curled the quotes, and
/// joined the two dashes of a flag.
///
/// - `isSetting`: the name is a flag or a variable, so that only a blank or a quote ends its value
record Assignment(String text, int nameStart, int nameEnd, int valueStart, boolean isSetting) {
    private static final String OPENING_QUOTES = "\"'\u201c\u201e\u2018";
    private static final String CURLED_CLOSING_QUOTES = "\u201c\u201d\u2019";
    private static final String LONG_DASHES = "\u2013\u2014";
    private static final String PUNCTUATION = ".,;)]}'`\\";

    /// What follows a variable's name where its value is a field of its own: in etcd's log, and in a pod's `env`.
    private static final List<String> VALUE_FIELDS = List.of("variable-value", "value");

    private static final List<String> AUTH_SCHEMES = List.of("bearer", "basic", "digest", "token");

    /// Limits the work for a text that is one long word with many names in it.
    private static final int LONGEST_VALUE = 4096;

    private static final int LONGEST_USER = 200;

    /// Returns null unless a name begins at `at`, and has a value.
    static @Nullable Assignment findAt(String text, int at) {
        if (at > 0 && isNamePart(text.charAt(at - 1)) && !TextScan.isAfterEscape(text, at)) {
            return null;
        }
        var nameEnd = TextScan.skipWhile(text, at, Assignment::isNamePart);
        var isFlag = text.charAt(at) == '-'
                || (at > 0 && LONG_DASHES.indexOf(text.charAt(at - 1)) >= 0)
                || text.startsWith("user add ", at - "user ".length());
        var start = findValueStart(text, nameEnd, isFlag);
        return start < 0 || start == text.length()
                ? null
                : new Assignment(text, at, nameEnd, start, isFlag || isVariable(text.substring(at, nameEnd)));
    }

    static boolean isVariable(String name) {
        return !name.isEmpty()
                && !Character.isDigit(name.charAt(0))
                && name.chars().allMatch(c -> (c >= 'A' && c <= 'Z') || Character.isDigit(c) || c == '_');
    }

    String name() {
        return text.substring(nameStart, nameEnd);
    }

    String lastWordOfName() {
        var name = name().toLowerCase(Locale.ROOT);
        return name.substring(Math.max(name.lastIndexOf('-'), name.lastIndexOf('_')) + 1);
    }

    boolean follows(String words) {
        return TextScan.matchesAt(text, nameStart - words.length(), words);
    }

    /// Whether it is written as `name: value`, which a sentence may be too.
    boolean isBareColon() {
        return !isSetting && text.charAt(nameEnd) == ':';
    }

    String value() {
        return text.substring(valueStart, findValueEnd());
    }

    /// Is quick even for a long value.
    boolean valueBeginsWith(String prefix) {
        return text.startsWith(prefix, valueStart);
    }

    /// Returns this assignment with the part of its value that follows the first colon.
    @Nullable
    Assignment findPartAfterColon() {
        var colon = valueStart;
        while (colon - valueStart < LONGEST_USER && colon < text.length() && ": ,\n".indexOf(text.charAt(colon)) < 0) {
            colon++;
        }
        // In `USER:PASSWORD@HOST:PORT` and in `${USER:-root}`, the first colon begins no password.
        var isOtherColon =
                text.charAt(valueStart - 1) == ':' || (valueBeginsWith("${") && text.startsWith(":-", colon));
        if (isOtherColon || colon == valueStart || !TextScan.hasCharAt(text, colon, ':')) {
            return null;
        }
        var isQuoted = colon + 1 < text.length() && isQuote(text.charAt(colon + 1));
        return new Assignment(text, nameStart, nameEnd, colon + (isQuoted ? 2 : 1), true);
    }

    /// A quoted value ends at the closing quote, any other at the end of its word. A scheme includes the next word.
    int findValueEnd() {
        var quote = findOpeningQuote();
        if (quote >= 0) {
            var closing = findClosingQuote(quote);
            // A shell joins `'a'"b"` into one word.
            var goesOn = isSetting && closing + 1 < text.length() && isQuote(text.charAt(closing + 1));
            return goesOn && isQuote(text.charAt(closing)) ? findWordEnd(closing) : closing;
        }
        var end = findWordEnd(valueStart);
        return AUTH_SCHEMES.contains(text.substring(valueStart, end).toLowerCase(Locale.ROOT))
                ? findWordEnd(TextScan.skipWhile(text, end, TextScan::isBlank))
                : end;
    }

    /// The quote stands before the value, before the user of a login, or before a whole setting: `"NAME=a b"`.
    private int findOpeningQuote() {
        var at = valueStart - 1;
        while (at > nameEnd && !isQuote(text.charAt(at)) && text.charAt(valueStart - 1) == ':') {
            at--;
        }
        if (isQuote(text.charAt(at))) {
            return at;
        }
        return isSetting && text.charAt(nameEnd) == '=' && nameStart > 0 && isQuote(text.charAt(nameStart - 1))
                ? nameStart - 1
                : -1;
    }

    /// In JSON within a string, both quotes are escaped. Elsewhere an escaped quote belongs to the value.
    private int findClosingQuote(int opening) {
        var quote = text.charAt(opening);
        var closing = quote < 128 ? String.valueOf(quote) : CURLED_CLOSING_QUOTES;
        var isNested = opening > 0 && text.charAt(opening - 1) == '\\';
        var end = valueStart;
        while (isInReach(end) && text.charAt(end) != '\n' && closing.indexOf(text.charAt(end)) < 0) {
            if (text.charAt(end) == '\\' && isNested && TextScan.hasCharAt(text, end + 1, quote)) {
                return end;
            }
            end += text.charAt(end) == '\\' && quote == '"' ? 2 : 1;
        }
        return Math.min(end, text.length());
    }

    private int findWordEnd(int start) {
        var end = start;
        while (isInReach(end) && text.charAt(end) > ' ' && !isSeparator(end)) {
            end += isSetting && text.startsWith("\\ ", end) ? 2 : 1;
        }
        while (end > start && PUNCTUATION.indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return end;
    }

    /// A quote ends a setting only where it can end a string of JSON.
    private boolean isSeparator(int at) {
        if (!isSetting) {
            return ",;&\"')}]<>`".indexOf(text.charAt(at)) >= 0;
        }
        return text.charAt(at) == '"' && (at + 1 == text.length() || " \n,:;)]}\\".indexOf(text.charAt(at + 1)) >= 0);
    }

    private boolean isInReach(int at) {
        return at < text.length() && at - valueStart < LONGEST_VALUE;
    }

    /// Returns where the value starts: after `=`, `:` or `=>`, a list's `[` and a quote. Blanks or a list's comma alone
    /// separate only a flag from its value.
    private static int findValueStart(String text, int nameEnd, boolean isFlag) {
        var sign = TextScan.skipWhile(text, nameEnd, c -> TextScan.isBlank(c) || isQuoting(c));
        if (TextScan.hasCharAt(text, sign, '=') || TextScan.hasCharAt(text, sign, ':')) {
            var after = TextScan.skipWhile(text, sign, c -> c == '=' || c == ':' || c == '>');
            var isEmpty = after == nameEnd + 1 && text.charAt(sign) == '=' && TextScan.hasCharAt(text, after, ' ');
            return isEmpty ? -1 : skipOpening(text, TextScan.skipWhile(text, after, TextScan::isBlank));
        }
        var next = TextScan.skipWhile(text, sign, c -> c <= ' ' || c == '\u00a0' || c == ',' || isQuoting(c));
        if (isFlag) {
            return isValueOfFlag(text, nameEnd, next) ? next : -1;
        }
        return next > nameEnd && !TextScan.isBlank(text.charAt(nameEnd)) ? findValueOfField(text, next) : -1;
    }

    /// A flag has no value if it ends its line or a part of a sentence, or if another flag follows.
    private static boolean isValueOfFlag(String text, int nameEnd, int next) {
        return next > nameEnd
                && !text.startsWith(", ", nameEnd)
                && !text.startsWith("\n", nameEnd)
                && (!text.startsWith("--", next) || isQuote(text.charAt(next - 1)));
    }

    private static int findValueOfField(String text, int at) {
        for (var field : VALUE_FIELDS) {
            if (text.startsWith(field, at)) {
                var colon = TextScan.skipWhile(text, at + field.length(), Assignment::isQuoting);
                return TextScan.hasCharAt(text, colon, ':') ? findValueStart(text, colon, false) : -1;
            }
        }
        return -1;
    }

    /// A quote before a blank closes a prompt, as in `read -p 'Password: ' answer`. A marker also begins with `[`.
    private static int skipOpening(String text, int from) {
        var isList = TextScan.hasCharAt(text, from, '[') && !text.startsWith(SecretMask.MARKER_PREFIX, from);
        var start = isList ? from + 1 : from;
        var quote = TextScan.skipWhile(text, start, c -> c == '\\');
        if (quote == text.length() || !isQuote(text.charAt(quote))) {
            return start;
        }
        return TextScan.hasCharAt(text, quote + 1, ' ') ? -1 : quote + 1;
    }

    private static boolean isNamePart(int c) {
        return TextScan.isTokenPart(c) || c == '.';
    }

    private static boolean isQuoting(int c) {
        return isQuote(c) || c == '\\';
    }

    private static boolean isQuote(int c) {
        return OPENING_QUOTES.indexOf(c) >= 0;
    }
}
