package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.recording.RetentionClock;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RetentionClockTest {
    private static final Instant START = Instant.parse("2027-01-09T03:00:00Z");
    private static final Duration MONTH = Duration.ofDays(30);

    private final SettableClock wall = new SettableClock(START);
    private SqliteAuditRecord audit;
    private RetentionClock clock;

    @BeforeEach
    void start(@TempDir Path folder) {
        audit = SqliteAuditRecord.open(folder.resolve("quorate.db"));
        clock = new RetentionClock(wall, audit, START);
    }

    @AfterEach
    void stop() {
        audit.close();
    }

    @Test
    void it_equals_a_right_clock() {
        for (var hour = 0; hour < 100; hour++) {
            runForHours(1);
            assertThat(clock.retentionTime()).isEqualTo(wall.now());
        }
    }

    @Test
    void a_clock_that_is_ahead_for_less_than_a_day_is_not_followed_whenever_that_begins() {
        for (var round = 0; round < 24; round++) {
            runForHours(2);
            wall.set(MONTH);
            runForHours(23);
            assertThat(clock.retentionTime()).isEqualTo(wall.now().minus(MONTH));
            wall.set(MONTH.negated());
        }
    }

    @Test
    void a_restart_does_not_make_it_trust_a_clock_that_is_ahead() {
        wall.set(MONTH);
        restartAfter(Duration.ZERO);
        runForHours(1);

        assertThat(clock.retentionTime()).isEqualTo(START.plus(Duration.ofHours(1)));
    }

    @Test
    void a_clock_that_is_behind_only_delays() {
        wall.set(MONTH.negated());
        assertThat(clock.retentionTime()).isEqualTo(wall.now());
        wall.set(MONTH);
        runForHours(48);

        assertThat(clock.retentionTime()).isEqualTo(wall.now());
    }

    @Test
    void what_is_dated_by_a_clock_that_is_behind_does_not_age_by_the_correction() {
        runForHours(20);
        wall.set(MONTH.negated());
        var written = wall.now();
        clock.save();
        wall.set(MONTH);
        restartAfter(Duration.ZERO);

        for (var hour = 1; hour <= 25; hour++) {
            runForHours(1);
            assertThat(clock.retentionTime()).isEqualTo(written.plus(Duration.ofHours(hour)));
        }
    }

    @Test
    void it_catches_up_with_downtime_within_two_days_although_the_bot_restarts_often() {
        restartAfter(MONTH);
        assertThat(clock.retentionTime()).isEqualTo(START);
        for (var round = 0; round < 8; round++) {
            runForHours(6);
            restartAfter(Duration.ZERO);
        }

        assertThat(clock.retentionTime()).isEqualTo(wall.now());
    }

    @Test
    void without_a_stored_state_it_begins_when_the_bot_last_ran() {
        wall.set(MONTH);

        assertThat(new RetentionClock(wall, audit, START).retentionTime()).isEqualTo(START);
    }

    private void runForHours(int hours) {
        for (var hour = 0; hour < hours; hour++) {
            wall.advance(Duration.ofHours(1));
            var _ = clock.retentionTime();
        }
    }

    private void restartAfter(Duration downtime) {
        clock.save();
        wall.advance(downtime);
        clock = new RetentionClock(wall, audit, wall.now());
    }
}
