package dev.quorate.core.cluster;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Pattern;

/// A moment in a cluster's history, as people name it.
public sealed interface RestorePoint {

    record AtRevision(long revision) implements RestorePoint {}

    /// The data with every change that the bot had received by then.
    record AtTime(Instant time) implements RestorePoint {}

    /// Reads `1234`, `03:02`, `03:02:11.5` or `2026-12-30T03:02:11Z`. Times are in UTC. One without a date is
    /// the nearest to `now`, so a local time that is ahead of UTC lies in the future, and not a day back.
    static Optional<RestorePoint> parse(String word, Instant now) {
        if (word.matches("\\d{1,18}")) {
            return Optional.of(new AtRevision(Long.parseLong(word)));
        }
        var parts = Pattern.compile(
                        "(?i)(?:(\\d{4}-\\d\\d-\\d\\d)T)?(\\d?\\d)(:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)(?:Z|UTC)?")
                .matcher(word);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            var time = LocalTime.parse((parts.group(2).length() == 1 ? "0" : "") + parts.group(2) + parts.group(3));
            if (parts.group(1) != null) {
                return Optional.of(
                        new AtTime(LocalDate.parse(parts.group(1)).atTime(time).toInstant(ZoneOffset.UTC)));
            }
            var earliest = now.minus(Duration.ofHours(12));
            var sameDay =
                    LocalDate.ofInstant(earliest, ZoneOffset.UTC).atTime(time).toInstant(ZoneOffset.UTC);
            return Optional.of(new AtTime(sameDay.isBefore(earliest) ? sameDay.plus(Duration.ofDays(1)) : sameDay));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// The one word that `parse` reads back.
    default String word() {
        return switch (this) {
            case AtRevision(var revision) -> Long.toString(revision);
            case AtTime(var time) -> time.toString();
        };
    }

    /// Returns `revision 1234` or `2026-12-30 03:02:00 UTC`.
    default String describe() {
        return switch (this) {
            case AtRevision(var revision) -> "revision " + revision;
            case AtTime(var time) -> Utc.day(time);
        };
    }
}
