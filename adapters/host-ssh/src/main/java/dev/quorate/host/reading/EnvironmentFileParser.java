package dev.quorate.host.reading;

import java.util.LinkedHashMap;
import java.util.Map;

/// Parses an `EnvironmentFile=` as systemd does (src/basic/env-file.c), not as a shell script. A carriage return ends
/// a line too. Comment lines start with `#` or `;`. Quotes count only before a value's first unquoted character;
/// double ones allow a few escapes, single ones none. A trailing backslash joins lines, and before systemd 254 also
/// comments.
public final class EnvironmentFileParser {
    private static final String ESCAPED_IN_QUOTES = "\"\\`$";
    private static final String LINE_ENDS = "\r\n";
    private static final String BLANKS = " \t";

    private final String text;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private int position;

    private EnvironmentFileParser(String text) {
        this.text = text;
    }

    public static Map<String, String> parse(String text) {
        var file = new EnvironmentFileParser(text);
        while (file.position < text.length()) {
            file.parseLine();
        }
        return file.settings;
    }

    private void parseLine() {
        skip(BLANKS + LINE_ENDS);
        if (isAt("#;")) {
            while (isInLine()) {
                position += isAt("\\") ? 2 : 1;
            }
            return;
        }
        // The first character belongs to the name, even if it is `=`.
        var start = position++;
        while (isInLine() && !isAt("=")) {
            position++;
        }
        if (isAt("=")) {
            var key = text.substring(start, position++).stripTrailing();
            var value = parseValue();
            if (isName(key)) {
                settings.put(key, value);
            }
        }
    }

    private String parseValue() {
        var value = new StringBuilder();
        for (skip(BLANKS); isAt("'\""); skip(BLANKS)) {
            parseQuoted(text.charAt(position++), value);
        }
        var keep = value.length();
        while (isInLine()) {
            var blank = isAt(BLANKS);
            if (!isAt("\\")) {
                value.append(text.charAt(position));
            } else if (++position < text.length() && !isAt(LINE_ENDS)) {
                value.append(text.charAt(position));
            }
            position++;
            keep = blank ? keep : value.length();
        }
        return value.substring(0, keep);
    }

    private void parseQuoted(char quote, StringBuilder value) {
        for (; position < text.length() && text.charAt(position) != quote; position++) {
            if (quote == '\'' || !isAt("\\")) {
                value.append(text.charAt(position));
            } else if (++position < text.length() && !isAt("\n")) {
                value.append(isAt(ESCAPED_IN_QUOTES) ? "" : "\\").append(text.charAt(position));
            }
        }
        position++;
    }

    private void skip(String characters) {
        while (isAt(characters)) {
            position++;
        }
    }

    private boolean isAt(String characters) {
        return position < text.length() && characters.indexOf(text.charAt(position)) >= 0;
    }

    private boolean isInLine() {
        return position < text.length() && !isAt(LINE_ENDS);
    }

    private static boolean isName(String key) {
        return !key.isEmpty()
                && !Character.isDigit(key.charAt(0))
                && key.chars().allMatch(c -> c == '_' || (c < 128 && Character.isLetterOrDigit(c)));
    }
}
