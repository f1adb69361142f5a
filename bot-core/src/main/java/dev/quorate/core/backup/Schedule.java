package dev.quorate.core.backup;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// How often a cluster's snapshot is taken, and which are kept.
public record Schedule(Duration every, KeepPolicy keep) {
    private static final Duration SECOND = Duration.ofSeconds(1);

    public Schedule(Duration every, int keep) {
        this(every, KeepPolicy.last(keep));
    }

    /// The pause after a failure.
    Duration retry() {
        return share(10, Duration.ofMinutes(5));
    }

    /// How late a snapshot may be before it counts as missed. An election or a run is no news.
    Duration grace() {
        return share(2, Duration.ofMinutes(15));
    }

    /// How soon a snapshot that a plan saved is noticed.
    Duration poll() {
        return share(4, Duration.ofMinutes(1));
    }

    private Duration share(int parts, Duration most) {
        return Collections.min(List.of(most, Collections.max(List.of(SECOND, every.dividedBy(parts)))));
    }
}
