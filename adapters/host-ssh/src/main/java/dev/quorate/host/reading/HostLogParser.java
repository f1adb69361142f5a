package dev.quorate.host.reading;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.redaction.LineRedactor;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the logs in the report of examine.sh or warnings.sh, and merges them by time.

public record HostLogParser(ScriptOutput report, Redactor redaction) {
    private static final int MAX_LINES = 400;

    /// journalctl's short-unix: `SECONDS.MICROS HOST PROGRAM[PID]: TEXT`.
    private static final Pattern JOURNAL_LINE = Pattern.compile("(?s)(\\d{1,11})\\.(\\d{6}) \\S+ (\\S+): (.*)");

    /// A pod's file has `TIME STREAM F|P TEXT`; `docker logs` leaves out the middle.
    private static final Pattern CONTAINER_LINE =
            Pattern.compile("(?s)(\\d{4}-\\S{15,40}) (?:std(?:out|err) [FP] )?(.*)");

    private static final Pattern COUNTED_LINE = Pattern.compile("(?s)(\\d{1,9}) (.*)");

    /// Returns empty if warnings.sh has found no log, or did not come to its end.
    public Optional<WarningLog> parseWarnings() {
        var all = Stream.concat(
                        parseSamples("journal", line -> parseJournalLine(line, Source.ETCD)),
                        parseSamples("container", HostLogParser::parseContainerLine))
                .sorted(Comparator.comparing(sample -> sample.line().at()))
                .toList();
        if (!report.has("ended") || !(report.has("journal") || report.has("container"))) {
            return Optional.empty();
        }
        return Optional.of(new WarningLog(
                all.stream().filter(sample -> sample.count() > 0).toList(),
                all.stream()
                        .filter(sample -> sample.count() == 0)
                        .map(WarningLog.Sample::line)
                        .toList(),
                !report.has("partial")));
    }

    private Stream<WarningLog.Sample> parseSamples(String key, Function<String, Optional<LogLine>> reader) {
        var blocks = new LineRedactor(redaction);
        return report.values(key).stream()
                .flatMap(String::lines)
                .map(COUNTED_LINE::matcher)
                .filter(Matcher::matches)
                .flatMap(parts -> reader.apply(parts.group(2)).stream()
                        .map(line -> new WarningLog.Sample(redact(line, blocks), Long.parseLong(parts.group(1)))));
    }

    private static LogLine redact(LogLine line, LineRedactor blocks) {
        return LogLine.parse(line.at(), line.source(), blocks.redactNext(line.text()));
    }

    List<LogLine> parseLines() {
        var all = Stream.of(
                        parseAndRedact("journal", line -> parseJournalLine(line, Source.ETCD)),
                        parseAndRedact("kubelet", line -> parseJournalLine(line, Source.KUBELET)),
                        parseAndRedact("container", HostLogParser::parseContainerLine),
                        parseAndRedact("kernel", line -> parseJournalLine(line, Source.KERNEL)))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(LogLine::at))
                .toList();
        return all.subList(Math.max(0, all.size() - MAX_LINES), all.size());
    }

    /// Returns earlier lines of the journal, which are read apart from its end.
    List<LogLine> parseExcerpt(String key) {
        return parseAndRedact(key, line -> parseJournalLine(line, Source.ETCD)).stream()
                .distinct()
                .sorted(Comparator.comparing(LogLine::at))
                .limit(MAX_LINES)
                .toList();
    }

    private List<LogLine> parseAndRedact(String key, Function<String, Optional<LogLine>> reader) {
        var blocks = new LineRedactor(redaction);
        return report.values(key).stream()
                .flatMap(String::lines)
                .flatMap(line -> reader.apply(line).stream())
                .map(line -> redact(line, blocks))
                .toList();
    }

    /// systemd's child reports a failed start under the name of the program in parentheses, or as `systemd`.
    private static Optional<LogLine> parseJournalLine(String line, Source defaultSource) {
        var parts = JOURNAL_LINE.matcher(line);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var at = Instant.ofEpochSecond(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)) * 1000);
        var bySystemd = parts.group(3).startsWith("systemd[") || parts.group(3).startsWith("(");
        return Optional.of(LogLine.parse(at, bySystemd ? Source.SYSTEMD : defaultSource, parts.group(4)));
    }

    private static Optional<LogLine> parseContainerLine(String line) {
        var parts = CONTAINER_LINE.matcher(line);
        return parts.matches()
                ? Utc.parse(parts.group(1)).map(at -> LogLine.ofEtcd(at, parts.group(2)))
                : Optional.empty();
    }
}
