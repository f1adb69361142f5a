package dev.quorate.core.cluster.logs;

import java.time.Duration;
import java.util.List;

/// What one member has logged as a warning or worse within the [#WINDOW], without secrets.
///
/// - `samples`: the oldest first. Every kind of line has at least one
/// - `others`: other lines, among them those that mark a start, a stop, or the removal of a member
/// - `isWhole`: false if only the newer part of the window was read
public record WarningLog(List<Sample> samples, List<LogLine> others, boolean isWhole) {
    public static final Duration WINDOW = Duration.ofHours(1);

    /// A line that stands for `count` lines of its kind, of which it is the newest.
    public record Sample(LogLine line, long count) {}

    public WarningLog {
        samples = List.copyOf(samples);
        others = List.copyOf(others);
    }

    /// For lines that nobody has counted yet.
    public static WarningLog of(List<LogLine> lines, boolean isWhole) {
        return new WarningLog(
                lines.stream()
                        .filter(LogLine::isTrouble)
                        .map(line -> new Sample(line, 1))
                        .toList(),
                lines.stream().filter(line -> !line.isTrouble()).toList(),
                isWhole);
    }
}
