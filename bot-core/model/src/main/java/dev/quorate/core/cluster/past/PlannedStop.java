package dev.quorate.core.cluster.past;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A `stop member` that is done. `at` is the end of its run, and `reason` is as the asker typed it.
public record PlannedStop(String asker, Instant at, Optional<String> reason) {
    /// For so long after the stop, the watch calls nobody about the member.
    public static final Duration QUIET_TIME = Duration.ofHours(2);

    public Instant quietUntil() {
        return at.plus(QUIET_TIME);
    }
}
