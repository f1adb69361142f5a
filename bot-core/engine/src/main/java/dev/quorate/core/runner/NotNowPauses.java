package dev.quorate.core.runner;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How long to wait after each "not now" from etcd. The usual cause is that every voter must have been connected for
/// five seconds before etcd allows an add, which each recovery meets.
final class NotNowPauses {
    private static final Duration MIN_CONNECTED_TIME = Duration.ofSeconds(5);

    /// 18 s in all.
    private static final List<Integer> PAUSE_SECONDS = List.of(2, 1, 1, 1, 1, 3, 4, 5);

    private final Clock clock;
    private Duration connectedLongEnough = Duration.ZERO;

    NotNowPauses(Clock clock) {
        this.clock = clock;
    }

    /// Notes that a member which this run has started is up.
    void onMemberStarted() {
        connectedLongEnough = clock.elapsed().plus(MIN_CONNECTED_TIME);
    }

    /// Returns the pause after this many earlier ones, or empty if it is time to give up. If our own start is the
    /// cause, the first pause ends when etcd's five seconds do.
    Optional<Duration> nextPause(int earlierTries) {
        var left = connectedLongEnough.minus(clock.elapsed());
        if (earlierTries == 0 && left.isPositive()) {
            return Optional.of(left);
        }
        return PAUSE_SECONDS.stream().skip(earlierTries).findFirst().map(Duration::ofSeconds);
    }
}
