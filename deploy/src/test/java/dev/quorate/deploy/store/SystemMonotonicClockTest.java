package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Tests the lower and upper bounds of elapsed time, with a wall clock that is set by hand. Java's own counter keeps
/// running, but by much less than the minutes used here.
final class SystemMonotonicClockTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final WallClock wall = new WallClock();
    private final SystemMonotonicClock ticks = new SystemMonotonicClock(wall);

    @Test
    void a_wall_clock_that_is_set_forward_makes_nobody_lead_too_early() {
        wall.now = wall.now.plus(HOUR);
        assertThat(ticks.elapsedAtLeast()).isLessThan(HOUR);
    }

    /// While a machine is suspended only the wall clock goes on.
    @Test
    void a_machine_that_was_suspended_knows_that_its_lease_is_over() {
        wall.now = wall.now.plus(HOUR);
        assertThat(ticks.elapsedAtMost()).isGreaterThanOrEqualTo(HOUR);
    }

    @Test
    void a_wall_clock_that_is_set_back_makes_no_lease_longer() {
        wall.now = wall.now.plus(HOUR);
        var before = ticks.elapsedAtMost();
        wall.now = wall.now.minus(HOUR.multipliedBy(3));
        var after = ticks.elapsedAtMost();
        assertThat(after).isGreaterThan(before);
        wall.now = wall.now.plus(HOUR);
        assertThat(ticks.elapsedAtMost()).isGreaterThanOrEqualTo(after.plus(HOUR));
    }

    @Test
    void both_go_on_where_the_wall_clock_stands_still() {
        var least = ticks.elapsedAtLeast();
        var most = ticks.elapsedAtMost();
        assertThat(ticks.elapsedAtLeast()).isGreaterThan(least);
        assertThat(ticks.elapsedAtMost()).isGreaterThan(most);
    }

    private static final class WallClock implements Clock {
        private Instant now = Instant.parse("2026-11-22T02:11:40Z");

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public void pause(Duration time) {
            throw new IllegalStateException("nobody pauses here");
        }
    }
}
