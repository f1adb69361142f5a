package dev.quorate.core.cluster.logs;

import dev.quorate.core.cluster.logs.ParsedLine.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Picks the line of a log that best says why etcd ended or does not come up. That is seldom the last one: etcd logs
/// dozens of warnings while it shuts down.
public final class FatalLine {
    /// A line that was logged as fatal or as a panic, whatever it says.
    public static final LogPattern LOGGED_AS_FATAL = LogPattern.of("^").atLeast(Level.FATAL);

    /// A removed member logs its exit as a mere warning.
    private static final LogPattern ENDED_BY_ITSELF = LOGGED_AS_FATAL.or(LogPattern.of(
            "(?:^| )(?:panic|fatal error): ",
            "flag provided but not defined",
            "^server error",
            "has been permanently removed"));

    private static final LogPattern ENDED_BY_HOST = LogPattern.of(
                    "Failed at step ", "start(?:-pre)? operation timed out")
            .orFrom("systemd", "oom-kill", "OOM killer")
            .orFrom("the kernel", "Killed process \\d+ \\(etcd");
    private static final LogPattern ERROR_LINE =
            LogPattern.of("^").atLeast(Level.ERROR).orFrom("Podman", "^Error: ");
    private static final LogPattern EXIT_STATUS_LINE = LogPattern.of("status=[1-9]");
    private static final LogPattern UNIT_FAILURE_LINE = LogPattern.of("Failed (?:to|with) ");
    private static final LogPattern FAILED_EXIT = LogPattern.of("[Mm]ain process exited, code=exited, status=[1-9]");

    private static final List<Predicate<LogLine>> FATAL_KINDS =
            List.of(ENDED_BY_ITSELF::matches, ENDED_BY_HOST::matches);

    /// etcd's errors, its failures to reach peers, and at last the mere exit.
    private static final List<Predicate<LogLine>> ERROR_KINDS = List.of(
            ERROR_LINE::matches, FatalLine::isWarningOfError, EXIT_STATUS_LINE::matches, UNIT_FAILURE_LINE::matches);

    /// Lines that are further apart belong to different exits.
    private static final Duration SAME_EXIT_WINDOW = Duration.ofSeconds(10);

    private FatalLine() {}

    /// Returns the line with which etcd last ended, if it did.
    public static Optional<LogLine> in(List<LogLine> log) {
        var own = log.stream()
                .filter(line -> line.source() != LogLine.Source.KUBELET)
                .toList();
        var last = Stream.concat(own.stream().filter(FatalLine::isFatal), findLineBeforeExit(own).stream())
                .max(Comparator.comparing(LogLine::at));
        return last.map(end -> {
            var lastLines =
                    own.stream().filter(line -> line.at().isAfter(end.at().minus(SAME_EXIT_WINDOW)));
            return findBestMatch(FATAL_KINDS, lastLines.toList()).orElse(end);
        });
    }

    /// Returns that line, or else the most telling error.
    public static Optional<String> orError(List<String> lines) {
        var log =
                lines.stream().map(text -> LogLine.ofEtcd(Instant.EPOCH, text)).toList();
        return findBestMatch(FATAL_KINDS, log)
                .or(() -> findBestMatch(ERROR_KINDS, log))
                .map(LogLine::text);
    }

    private static boolean isFatal(LogLine line) {
        return FATAL_KINDS.stream().anyMatch(kind -> kind.test(line));
    }

    /// Only a line with fields tells whether it has an error.
    private static boolean isWarningOfError(LogLine line) {
        var parsed = line.parsed();
        return parsed.level() == Level.WARNING
                && (parsed.fields().isEmpty() || parsed.error().isPresent());
    }

    /// The journal gets the lines of etcd 3.4 without their level, and a wrapper's have none.
    private static Optional<LogLine> findLineBeforeExit(List<LogLine> log) {
        return log.reversed().stream()
                .dropWhile(line -> !FAILED_EXIT.matches(line))
                .skip(1)
                .findFirst()
                .filter(line -> line.source() == LogLine.Source.ETCD
                        && (line.isTrouble() || line.parsed().level() == Level.UNKNOWN));
    }

    private static Optional<LogLine> findBestMatch(List<Predicate<LogLine>> kinds, List<LogLine> lines) {
        return kinds.stream()
                .flatMap(kind -> lines.reversed().stream().filter(kind))
                .findFirst();
    }
}
