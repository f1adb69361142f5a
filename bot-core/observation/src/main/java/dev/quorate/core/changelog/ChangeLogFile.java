package dev.quorate.core.changelog;

import dev.quorate.core.cluster.members.ClusterId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/// One file of the log. Its name says all this, so that a listing shows what can be restored.
///
/// - `first`, `last`: its revisions. A file without changes has `last + 1` as `first`, and marks how far the log went
/// - `from`, `to`: when the bot received the first and the last of them
public record ChangeLogFile(LogTimeline timeline, long first, long last, Instant from, Instant to) {

    public static final Comparator<ChangeLogFile> OLDEST_FIRST = ChangeLogFile::compare;

    static final String SUFFIX = ".log";

    /// A larger revision is none of etcd's, and would overflow.
    private static final long MAX_REVISION = Long.MAX_VALUE / 2;

    /// A chain of comparators takes much longer, and a start sorts millions of unmerged files.
    private int compare(ChangeLogFile other) {
        var order = Long.compare(timeline.number(), other.timeline.number());
        order = order != 0 ? order : Long.compare(first, other.first);
        order = order != 0 ? order : Long.compare(last, other.last);
        order = order != 0 ? order : to.compareTo(other.to);
        return order != 0 ? order : from.compareTo(other.from);
    }

    public static ChangeLogFile marker(LogTimeline timeline, long revision, Instant at) {
        var time = at.truncatedTo(ChronoUnit.MILLIS);
        return new ChangeLogFile(timeline, revision + 1, revision, time, time);
    }

    public static Optional<ChangeLogFile> parse(String name) {
        var parts = name.replace(SUFFIX, "").split("-", -1);
        try {
            var timeline = new LogTimeline(
                    Long.parseLong(parts[0]),
                    parseTime(parts[1]),
                    new ClusterId(Long.parseUnsignedLong(parts[2], 16)),
                    LogTimeline.StartReason.valueOf(parts[3].toUpperCase(Locale.ROOT)));
            var file = new ChangeLogFile(
                    timeline,
                    Long.parseLong(parts[4]),
                    Long.parseLong(parts[5]),
                    parseTime(parts[6]),
                    parseTime(parts[7]));
            return file.name().equals(name) && file.last < MAX_REVISION ? Optional.of(file) : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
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
