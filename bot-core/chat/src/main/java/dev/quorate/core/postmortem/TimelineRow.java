package dev.quorate.core.postmortem;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/// One moment of a post-mortem. `text` is not escaped yet.
public record TimelineRow(Instant at, Kind kind, String text) {

    public enum Kind {
        /// Something is wrong with the cluster, or with a run.
        FAULT,
        /// A call, or what a person said.
        RESPONSE,
        /// A plan was approved, or changed the cluster.
        REPAIR,
        /// Something got better.
        RECOVERY
    }

    /// Its time of day in UTC, without the zone.
    public String time() {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(
                at.truncatedTo(ChronoUnit.SECONDS).atOffset(ZoneOffset.UTC));
    }
}
