package dev.quorate.kubernetes;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.redaction.LineRedactor;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads the log of one run of a container, and keeps of it what `examine.sh` keeps on a host: the end without stack
/// traces, the line with which etcd last ended, and the mark of the start after it.
record RunLogParser(Redactor redaction) {
    private static final int MAX_LINES = 200;
    private static final int MAX_CHARS = 150_000;
    private static final int MAX_LINE_CHARS = 1200;

    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*+m");
    private static final Pattern CRASH = Pattern.compile("panic|fatal error|unexpected fault");
    private static final Pattern GOROUTINE = Pattern.compile("goroutine \\d");
    private static final Pattern DATABASE_FRAME = Pattern.compile("[^ (]*/b?bolt[./]");
    private static final Pattern STACK_LINE = Pattern.compile(
            "\\t|\\s*+$|goroutine \\d|created by |runtime stack:|[a-z0-9]++ ++0x[0-9a-f]++$|[^ (]++\\(.*\\)$");
    private static final Pattern FATAL = Pattern.compile(
            "\"level\":\"(?:fatal|panic)\"|^\\S*+\\t(?:fatal|panic)\\t| C \\| |^(?:panic|fatal error): |has been"
                    + " permanently removed");
    private static final Pattern START = Pattern.compile("[\"\\t]Running: |etcd Version: |configuring peer listeners");
    private static final Pattern READY = Pattern.compile("ready to serve client requests|serving client traffic");

    record Line(Instant at, String text) {}

    /// Each line of `log` begins with Kubernetes' timestamp.
    List<LogLine> parse(String log) {
        return redact(keepEnd(splitLines(log)));
    }

    /// Like `parse`, with all lines that are no stack trace.
    List<LogLine> parseWhole(String log) {
        return redact(splitLines(log));
    }

    private static List<Line> splitLines(String log) {
        return dropStackTraces(Arrays.stream(log.split("\r?\n"))
                .flatMap(line -> parseLine(line).stream())
                .toList());
    }

    private List<LogLine> redact(List<Line> lines) {
        var blocks = new LineRedactor(redaction);
        return lines.stream()
                .map(line -> LogLine.ofEtcd(line.at(), blocks.redactNext(line.text())))
                .toList();
    }

    static Optional<Line> parseLine(String line) {
        var parts = line.split(" ", 2);
        var text = parts.length < 2 ? "" : shorten(COLOR.matcher(parts[1]).replaceAll(""));
        return Utc.parse(parts[0]).map(at -> new Line(at, text));
    }

    /// Cuts between two words, since nobody would recognize half of a secret.
    private static String shorten(String text) {
        return text.length() <= MAX_LINE_CHARS
                ? text
                : text.substring(
                        0, Math.max(text.lastIndexOf(' ', MAX_LINE_CHARS), text.lastIndexOf(',', MAX_LINE_CHARS)) + 1);
    }

    /// The first frame of the database library in the crashed goroutine stays: it tells a damaged file from a bug.
    private static List<Line> dropStackTraces(List<Line> lines) {
        var kept = new ArrayList<Line>();
        var goroutinesLeft = 0;
        for (var line : lines) {
            if (CRASH.matcher(line.text()).lookingAt()) {
                goroutinesLeft = 2;
            } else if (GOROUTINE.matcher(line.text()).lookingAt()) {
                goroutinesLeft--;
            }
            if (goroutinesLeft > 0 && DATABASE_FRAME.matcher(line.text()).lookingAt()) {
                goroutinesLeft = 0;
                kept.add(line);
            } else if (!STACK_LINE.matcher(line.text()).lookingAt()) {
                kept.add(line);
            }
        }
        return kept;
    }

    private static List<Line> keepEnd(List<Line> lines) {
        var from = lines.size();
        var chars = 0;
        while (from > 0 && lines.size() - from < MAX_LINES && chars < MAX_CHARS) {
            from--;
            chars += lines.get(from).text().length();
        }
        var first = from;
        return IntStream.concat(findLastExit(lines).filter(at -> at < first), IntStream.range(first, lines.size()))
                .mapToObj(lines::get)
                .toList();
    }

    /// Returns the indexes of the last fatal line and of the start after it, unless etcd has been ready since.
    private static IntStream findLastExit(List<Line> lines) {
        var start = -1;
        for (var at = lines.size() - 1;
                at >= 0 && !READY.matcher(lines.get(at).text()).find();
                at--) {
            if (FATAL.matcher(lines.get(at).text()).find()) {
                return start < 0 ? IntStream.of(at) : IntStream.of(at, start);
            }
            start = START.matcher(lines.get(at).text()).find() ? at : start;
        }
        return IntStream.empty();
    }
}
