package dev.quorate.core.changelog;

import dev.quorate.core.cluster.ClusterId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// One file of the log. Its name says all this, so that a listing shows what can be restored.
///
/// - `first`, `last`: its revisions. A file without changes has `last + 1` as `first`, and marks how far the log went
/// - `from`, `to`: when the bot received the first and the last of them
public record ChangeLogFile(LogTimeline timeline, long first, long last, Instant from, Instant to) {

    public static final Comparator<ChangeLogFile> OLDEST_FIRST = Comparator.comparingLong(
                    (ChangeLogFile file) -> file.timeline.number())
            .thenComparingLong(ChangeLogFile::first)
            .thenComparingLong(ChangeLogFile::last)
            .thenComparing(ChangeLogFile::to)
            .thenComparing(ChangeLogFile::from);

    static final String SUFFIX = ".log";

    private static final Pattern NAME = Pattern.compile(
            "(\\d{1,15})-(\\d{1,15})-([0-9a-f]{1,16})-(first|gap|break)-(\\d{1,18})-(\\d{1,18})-(\\d{1,15})-(\\d{1,15})\\.log");

    public static ChangeLogFile marker(LogTimeline timeline, long revision, Instant at) {
        var time = at.truncatedTo(ChronoUnit.MILLIS);
        return new ChangeLogFile(timeline, revision + 1, revision, time, time);
    }

    public static Optional<ChangeLogFile> parse(String name) {
        var parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return ClusterId.parse(parts.group(3))
                .map(cluster -> new LogTimeline(
                        Long.parseLong(parts.group(1)),
                        parseTime(parts.group(2)),
                        cluster,
                        LogTimeline.StartReason.valueOf(parts.group(4).toUpperCase(Locale.ROOT))))
                .map(timeline -> new ChangeLogFile(
                        timeline,
                        Long.parseLong(parts.group(5)),
                        Long.parseLong(parts.group(6)),
                        parseTime(parts.group(7)),
                        parseTime(parts.group(8))))
                .filter(file -> file.name().equals(name));
    }

    private static Instant parseTime(String millis) {
        return Instant.ofEpochMilli(Long.parseLong(millis));
    }

    public String name() {
        return timeline.number() + "-" + timeline.startedAt().toEpochMilli() + "-"
                + timeline.cluster().hex() + "-"
                + timeline.reason().name().toLowerCase(Locale.ROOT) + "-" + first + "-" + last + "-"
                + from.toEpochMilli() + "-" + to.toEpochMilli() + SUFFIX;
    }

    public boolean hasChanges() {
        return first <= last;
    }

    /// Returns whether this file has all that the other one has. A marker counts only between two of its changes.
    public boolean covers(ChangeLogFile other) {
        return timeline.equals(other.timeline)
                && (other.hasChanges()
                        ? first <= other.first && other.last <= last
                        : first < other.first && other.last < last);
    }

    /// Returns this file with one more revision.
    ChangeLogFile plus(long revision, Instant at) {
        return new ChangeLogFile(timeline, first, revision, hasChanges() ? from : at, at);
    }
}
