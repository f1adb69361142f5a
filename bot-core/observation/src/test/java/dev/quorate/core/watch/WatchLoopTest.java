package dev.quorate.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// When a check that is overdue counts as late.
final class WatchLoopTest {
    private final SettableClock clock = new SettableClock(Instant.EPOCH);

    @Test
    void the_second_round_may_wait_for_the_first_ones_of_other_clusters() {
        var loop = afterOneRound(Duration.ofSeconds(1));

        clock.advance(Duration.ofSeconds(45));
        assertThat(loop.isLate()).isFalse();

        clock.advance(Duration.ofSeconds(80));
        assertThat(loop.isLate()).isTrue();
    }

    @Test
    void after_the_start_a_lag_of_half_a_minute_is_late() {
        var loop = afterOneRound(Duration.ofMinutes(2));

        clock.advance(Duration.ofSeconds(25));
        assertThat(loop.isLate()).isFalse();

        clock.advance(Duration.ofSeconds(10));
        assertThat(loop.isLate()).isTrue();
    }

    private WatchLoop afterOneRound(Duration length) {
        var hasRun = new AtomicBoolean();
        WatchLoop.Round round = () -> {
            clock.advance(length);
            hasRun.set(true);
            return Duration.ZERO;
        };
        var loop = new WatchLoop("prod", round, Duration.ZERO, WatchSettings.DEFAULT_INTERVAL, clock, hasRun::get);
        loop.run();
        return loop;
    }
}
