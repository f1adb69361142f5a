package dev.quorate.core.cluster.snapshots;

import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.Optional;

/// A moment in a cluster's history, as people name it.
public sealed interface RestorePoint {

    record AtRevision(long revision) implements RestorePoint {}

    /// The data with every change that the bot had received by then.
    record AtTime(Instant time) implements RestorePoint {}

    /// Reads `1234`, `03:02`, `03:02:11.5`, `2026-12-30T03:02:11Z`, `yesterday-14:00`, `15:25CET`,
    /// `3pm+0200` or `30m-ago`. A time without a zone is in UTC. One without a day is the nearest to `now`,
    /// so a local time that is ahead of UTC lies in the future, and not a day back.
    static Optional<RestorePoint> parse(String word, Instant now) {
        if (word.matches("\\d{1,18}")) {
            return Optional.of(new AtRevision(Long.parseLong(word)));
        }
        return TypedTime.parse(word, now).map(AtTime::new);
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
