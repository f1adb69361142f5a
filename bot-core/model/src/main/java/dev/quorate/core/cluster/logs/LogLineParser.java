package dev.quorate.core.cluster.logs;

import dev.quorate.core.cluster.logs.ParsedLine.Level;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Reads each format in which etcd and Kubernetes log, in one pass. It refuses nothing: a line may have been cut or
/// redacted anywhere, and its tabs may have become blanks.
final class LogLineParser {
    /// zap's `--log-format=console`: time, level, an optional logger, the caller, the message, and fields in JSON.
    private static final Pattern CONSOLE_PREFIX = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\dT\\S++\\s(debug|info|warn|error|d?panic|fatal)\\s(?:\\S++\\s)??([^\\s:]++:\\d++)\\s");

    private static final Pattern CONSOLE_FIELDS = Pattern.compile("\\s\\{\"[^\"]{1,80}+\": ");

    /// Each has the first letter of the level as its group.
    private static final List<Pattern> TEXT_PREFIXES = List.of(
            // etcd up to 3.4: `2026-01-02 03:04:05.678901 C | etcdmain: `
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d [\\d:.]+ ([A-Z]) \\| (?:[\\w/]+: )?"),
            // Its raft library: `raft2026/01/02 03:04:05 INFO: `
            Pattern.compile("raft\\d{4}/\\d\\d/\\d\\d [\\d:.]+ (?:([A-Z])[A-Z]+: )?"),
            // Kubernetes: `E0102 03:04:05.678901  812 file.go:187] `
            Pattern.compile("([IWEF])\\d{4} [\\d:.]+ +\\d+ \\S+\\] "));

    private final String text;
    private int at;

    private LogLineParser(String text, int from) {
        this.text = text;
        this.at = from;
    }

    static ParsedLine parse(String text) {
        if (text.startsWith("{\"")) {
            var fields = new LogLineParser(text, 0).readFields();
            return new ParsedLine(
                    toLevel(fields.getOrDefault("level", "")),
                    fields.getOrDefault("msg", text).strip(),
                    fields);
        }
        var console = CONSOLE_PREFIX.matcher(text);
        if (console.lookingAt()) {
            var json = CONSOLE_FIELDS.matcher(text);
            var end = json.find(console.end()) ? json.start() : text.length();
            var fields = new LogLineParser(text, end).readFields();
            fields.put("caller", console.group(2));
            return new ParsedLine(
                    toLevel(console.group(1)),
                    text.substring(console.end(), end).strip(),
                    fields);
        }
        for (var form : TEXT_PREFIXES) {
            var prefix = form.matcher(text);
            if (prefix.lookingAt()) {
                var level = toLevel(prefix.group(1) == null ? "" : prefix.group(1));
                return new ParsedLine(level, text.substring(prefix.end()).strip(), Map.of());
            }
        }
        return new ParsedLine(text.startsWith("panic: ") ? Level.PANIC : Level.UNKNOWN, text.strip(), Map.of());
    }

    private static Level toLevel(String name) {
        return switch (name) {
            case "debug", "info", "T", "D", "I", "N" -> Level.INFO;
            case "warn", "W" -> Level.WARNING;
            case "error", "dpanic", "E" -> Level.ERROR;
            case "fatal", "C", "F" -> Level.FATAL;
            case "panic", "P" -> Level.PANIC;
            default -> Level.UNKNOWN;
        };
    }

    /// Returns the names that have a string or a number, at any depth. Of two with the same name the first counts.
    private Map<String, String> readFields() {
        var fields = new HashMap<String, String>();
        while (at < text.length()) {
            if (text.charAt(at++) != '"') {
                continue;
            }
            var name = readString();
            if (!skip(':')) {
                continue;
            }
            skip(' ');
            var value = skip('"') ? readString() : readBareValue();
            if (!value.isEmpty() || name.equals("msg")) {
                fields.putIfAbsent(name, value);
            }
        }
        return fields;
    }

    private String readBareValue() {
        var from = at;
        while (at < text.length() && ",\"{}[]".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(from, at);
    }

    private String readString() {
        var value = new StringBuilder();
        while (at < text.length() && !skip('"')) {
            value.append(skip('\\') ? readEscape() : text.charAt(at++));
        }
        return value.toString();
    }

    /// The line was made harmless before it came here, so an escape may yield only a printable ASCII character. Any
    /// other stays as it is written.
    private char readEscape() {
        if (skip('n') || skip('r') || skip('t')) {
            return ' ';
        }
        if (skip('"') || skip('\\') || skip('/')) {
            return text.charAt(at - 1);
        }
        if (text.startsWith("u00", at)
                && at + 5 <= text.length()
                && HexFormat.isHexDigit(text.charAt(at + 3))
                && HexFormat.isHexDigit(text.charAt(at + 4))) {
            var code = HexFormat.fromHexDigits(text, at + 3, at + 5);
            if (code >= ' ' && code <= '~') {
                at += 5;
                return (char) code;
            }
        }
        return '\\';
    }

    private boolean skip(char expected) {
        var isThere = at < text.length() && text.charAt(at) == expected;
        if (isThere) {
            at++;
        }
        return isThere;
    }
}
