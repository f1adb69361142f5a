package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Optional;

/// How often a cluster's snapshot is taken, which are kept, and whether the changes between them are.
public record SnapshotSchedule(Duration every, RetentionPolicy keep, Optional<ChangeLogSettings> changeLog) {
    private static final Duration MIN_DELAY = Duration.ofSeconds(1);

    /// The pause after a failure.
    Duration retryDelay() {
        return fractionOfInterval(10, Duration.ofMinutes(5));
    }

    /// How late a snapshot may be before it counts as missed. An election or a run is no news.
    Duration gracePeriod() {
        return fractionOfInterval(2, Duration.ofMinutes(15));
    }

    /// How soon a snapshot that a plan saved is noticed.
    Duration pollInterval() {
        return fractionOfInterval(4, Duration.ofMinutes(1));
    }

    private Duration fractionOfInterval(int parts, Duration max) {
        return Comparators.min(max, Comparators.max(MIN_DELAY, every.dividedBy(parts)));
    }
}
