package dev.quorate.core.cluster;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Picks the line of a log that best says why etcd ended or does not come up. That is seldom the last one: etcd logs
/// dozens of warnings while it shuts down.
public final class FatalLine {
    /// etcd's fatal messages, and systemd's reason for ending it. A removed member logs its exit as a mere warning.
    private static final List<Pattern> FATAL_PATTERNS = compileAll(
            "\"level\":\"(fatal|panic)\"| C \\| |(^| )(panic|fatal error): |flag provided but not defined"
                    + "|\"msg\":\"server error\"|has been permanently removed",
            "Failed at step |oom-kill|OOM killer|Killed process \\d+ \\(etcd|start(-pre)? operation timed out");
    /// etcd's errors, its failures to reach peers, and at last the mere exit.
    private static final List<Pattern> ERROR_PATTERNS = compileAll(
            "\"level\":\"error\"| E \\| |^Error: ",
            "\"level\":\"warn\".*\"error\":| W \\| ",
            "status=[1-9]",
            "Failed (to|with) ");
    private static final Pattern FAILED_EXIT = Pattern.compile("[Mm]ain process exited, code=exited, status=[1-9]");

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
            return findBestMatch(FATAL_PATTERNS, lastLines.toList(), LogLine::text)
                    .orElse(end);
        });
    }

    /// Returns that line, or else the most telling error.
    public static Optional<String> orError(List<String> lines) {
        return findBestMatch(FATAL_PATTERNS, lines, line -> line)
                .or(() -> findBestMatch(ERROR_PATTERNS, lines, line -> line));
    }

    private static boolean isFatal(LogLine line) {
        return FATAL_PATTERNS.stream()
                .anyMatch(kind -> kind.matcher(line.text()).find());
    }

    /// The journal gets the lines of etcd 3.4 without their level, and a wrapper's have none.
    private static Optional<LogLine> findLineBeforeExit(List<LogLine> log) {
        return log.reversed().stream()
                .dropWhile(line -> !FAILED_EXIT.matcher(line.text()).find())
                .skip(1)
                .findFirst()
                .filter(line -> line.source() == LogLine.Source.ETCD
                        && (line.isTrouble() || line.text().equals(line.message())));
    }

    private static <T> Optional<T> findBestMatch(List<Pattern> kinds, List<T> lines, Function<T, String> text) {
        return kinds.stream()
                .flatMap(kind -> lines.reversed().stream()
                        .filter(line -> kind.matcher(text.apply(line)).find()))
                .findFirst();
    }

    private static List<Pattern> compileAll(String... kinds) {
        return Stream.of(kinds).map(Pattern::compile).toList();
    }
}
