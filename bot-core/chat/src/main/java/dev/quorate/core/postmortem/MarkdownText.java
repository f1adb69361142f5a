package dev.quorate.core.postmortem;

import dev.quorate.core.text.TextEscaper;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes any text as one line of Markdown that is only text. It escapes no more than it must, because people read
/// the file as it is. What stands between backticks stays code, where Markdown has no effect.
final class MarkdownText {
    /// An underscore within a word is no markup, and neither is an ampersand before a blank.
    private static final Pattern MARKUP = Pattern.compile("[\\\\*\\[\\]<|~$#]|&(?! )|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");
    /// What would begin a quotation, a list or a rule.
    private static final Pattern BLOCK_START = Pattern.compile("^(?:[>+=-]|\\d++[.)](?= |$))");
    /// Viewers turn these into links or mentions, even if they are escaped.
    private static final Pattern LINK = Pattern.compile("://|(?i:www\\.)|@");

    private static final Pattern WORD = Pattern.compile("[^ \"(),]*[^ \"(),.]");

    private MarkdownText() {}

    static String escape(String text) {
        var parts = TextEscaper.escapeLine(text).split("`", -1);
        var line = new StringBuilder();
        for (var at = 0; at < parts.length; at++) {
            if (at % 2 == 0) {
                appendProse(line, parts[at]);
            } else if (at < parts.length - 1) {
                appendCode(line, parts[at]);
            } else {
                appendProse(line, "'" + parts[at]);
            }
        }
        return BLOCK_START.matcher(line.toString().strip()).replaceFirst(start -> {
            var mark = start.group();
            var last = mark.length() - 1;
            return Matcher.quoteReplacement(mark.substring(0, last) + "\\" + mark.charAt(last));
        });
    }

    private static void appendProse(StringBuilder line, String text) {
        var words = WORD.matcher(text);
        var from = 0;
        while (words.find()) {
            if (LINK.matcher(words.group()).find()) {
                line.append(escapeMarkup(text.substring(from, words.start())));
                appendCode(line, words.group());
                from = words.end();
            }
        }
        line.append(escapeMarkup(text.substring(from)));
    }

    private static String escapeMarkup(String text) {
        return MARKUP.matcher(text).replaceAll("\\\\$0");
    }

    /// Two backticks in a row would be another delimiter, so code that follows code joins it.
    private static void appendCode(StringBuilder line, String code) {
        if (code.isEmpty()) {
            return;
        }
        if (!line.isEmpty() && line.charAt(line.length() - 1) == '`') {
            line.setLength(line.length() - 1);
        } else {
            line.append('`');
        }
        line.append(code).append('`');
    }
}
