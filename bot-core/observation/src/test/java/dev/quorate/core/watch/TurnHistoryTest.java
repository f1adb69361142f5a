package dev.quorate.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.incident.Service;
import dev.quorate.core.notice.IncidentTurn.Kind;
import dev.quorate.core.watch.Standing.Phase;
import dev.quorate.core.watch.TurnHistory.Occasion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TurnHistoryTest {
    private static final Standing WIPED = down(Service.SERVING, 2, "data-wiped/2");
    private static final Standing NO_QUORUM = down(Service.NO_QUORUM, 1, "data-wiped/2", "stopped/3");

    private Instant now = Instant.parse("2026-11-22T02:00:00Z");
    private TurnHistory history = TurnHistory.of("first", Standing.OVER, now);

    private static Standing down(Service service, int healthy, String... faults) {
        return new Standing(Phase.DIAGNOSED, service, healthy, List.of(faults), List.of("restart"));
    }

    /// Each turn goes through the stored form, as if the bot had restarted.
    private Kind next(Standing standing, Occasion occasion) {
        now = now.plusSeconds(30);
        var next = history.next(
                standing, occasion == Occasion.OBSERVATION ? history.message() : "at " + now, occasion, now);
        history = TurnHistory.fromRows(next.history().toRows());
        assertThat(history).isEqualTo(next.history());
        return next.kind();
    }

    private Kind calls(Standing standing) {
        return next(standing, Occasion.NEW_FAULT);
    }

    private Kind sees(Standing standing) {
        return next(standing, Occasion.OBSERVATION);
    }

    private void flapsUntilItIsTold() {
        assertThat(List.of(calls(WIPED), sees(Standing.OVER), sees(WIPED), sees(Standing.OVER), sees(WIPED)))
                .containsExactly(Kind.ALARM, Kind.NEWS, Kind.NEWS, Kind.NEWS, Kind.NEWS);
        assertThat(history.isFlapping()).isTrue();
    }

    @Test
    void worse_and_over_go_into_the_channel_and_better_into_the_thread() {
        assertThat(List.of(calls(WIPED), sees(WIPED), calls(NO_QUORUM), sees(WIPED), sees(Standing.OVER)))
                .containsExactly(Kind.ALARM, Kind.STATE, Kind.NEWS, Kind.DETAIL, Kind.NEWS);
        assertThat(history.isFlapping()).isFalse();
    }

    @Test
    void another_cause_or_cure_is_a_turn_and_a_cure_that_goes_away_is_none() {
        calls(WIPED);
        assertThat(sees(new Standing(Phase.DIAGNOSED, Service.SERVING, 2, WIPED.faults(), List.of())))
                .isEqualTo(Kind.STATE);
        assertThat(sees(new Standing(Phase.DIAGNOSED, Service.SERVING, 2, WIPED.faults(), List.of("replace"))))
                .isEqualTo(Kind.DETAIL);
        assertThat(sees(down(Service.SERVING, 2, "disk-full/2"))).isEqualTo(Kind.DETAIL);
    }

    @Test
    void the_cause_that_a_call_has_promised_goes_into_the_channel() {
        calls(new Standing(Phase.CAUSE_PENDING, Service.NO_QUORUM, 1, List.of(), List.of()));
        assertThat(sees(NO_QUORUM)).isEqualTo(Kind.NEWS);
    }

    @Test
    void a_running_plan_makes_a_turn_only_if_clients_notice() {
        calls(WIPED);
        assertThat(sees(new Standing(Phase.UNDER_REPAIR, Service.SERVING, 1, List.of(), List.of())))
                .isEqualTo(Kind.STATE);
        assertThat(sees(new Standing(Phase.UNDER_REPAIR, Service.NO_QUORUM, 0, List.of(), List.of())))
                .isEqualTo(Kind.DETAIL);
    }

    @Test
    void a_flapping_fault_is_held_back_until_a_state_has_lasted_five_minutes() {
        flapsUntilItIsTold();
        for (var flap = 0; flap < 100; flap++) {
            assertThat(List.of(sees(Standing.OVER), sees(WIPED))).containsExactly(Kind.HELD, Kind.STATE);
        }
        for (var look = 0; look < 10; look++) {
            assertThat(sees(Standing.OVER)).isEqualTo(Kind.HELD);
        }
        assertThat(sees(Standing.OVER)).isEqualTo(Kind.NEWS);
    }

    @Test
    void flapping_holds_back_neither_a_new_fault_nor_the_end_of_a_repair() {
        flapsUntilItIsTold();
        assertThat(calls(NO_QUORUM)).isEqualTo(Kind.NEWS);
        assertThat(next(Standing.OVER, Occasion.AWAITED)).isEqualTo(Kind.NEWS);
    }

    @Test
    void an_outage_that_flaps_calls_in_the_thread_and_after_a_calm_in_the_channel() {
        calls(WIPED);
        for (var flap = 0; flap < 2; flap++) {
            assertThat(calls(NO_QUORUM)).isEqualTo(Kind.NEWS);
            sees(WIPED);
        }
        assertThat(calls(NO_QUORUM)).isEqualTo(Kind.DETAIL);

        sees(WIPED);
        now = now.plus(Duration.ofMinutes(16));
        assertThat(calls(NO_QUORUM)).isEqualTo(Kind.NEWS);
    }

    @Test
    void another_fault_after_the_end_begins_a_thread() {
        calls(WIPED);
        var first = history.alarm();
        sees(Standing.OVER);
        assertThat(calls(down(Service.SERVING, 2, "stopped/3"))).isEqualTo(Kind.ALARM);
        assertThat(history.alarm()).isNotEqualTo(first);
    }
}
