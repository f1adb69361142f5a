package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Two bots on one PostgreSQL execute the same run in virtual time, paused at random for 1 to 60 s between any two
/// actions. No step takes effect twice. A seed determines each schedule. `-Dschedules=10000` runs that many.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("simulations")
@Tag("programs")
final class ScheduleTest {
    private static final int SCHEDULES = Sample.size("schedules", 10, 100);

    @Test
    void however_two_bots_are_held_up_each_step_has_its_effect_once(Postgres postgres) {
        var address = postgres.database();
        var monotonic = new SettableMonotonicClock();
        var turns = 0L;
        var pauses = 0L;
        var epoch = 0L;
        try (var ada = new ScheduledBot(address, "ada", monotonic);
                var bob = new ScheduledBot(address, "bob", monotonic)) {
            for (int seed = 1; seed <= SCHEDULES; seed++) {
                var schedule = new Schedule(seed, new SplittableRandom(seed), monotonic, ada, bob);
                schedule.play();
                assertThat(schedule.faults()).as("seed %d", seed).isEmpty();
                turns += schedule.turns();
                pauses += schedule.pauses();
                epoch = schedule.highestEpoch();
            }
        }
        // The schedules are worth something only if the lead changed hands in them.
        assertThat(epoch).isGreaterThan(SCHEDULES / 2);
        System.out.println("schedules: " + SCHEDULES + ", acts of bots: " + turns + ", pauses of 1 to 60 s: " + pauses
                + ", leaders: " + epoch);
    }
}
