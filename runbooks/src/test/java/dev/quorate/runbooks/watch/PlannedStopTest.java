package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Report;
import dev.quorate.core.rehearsal.SimulatedMachines;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that `stop member` has stopped calls nobody for the time that the card states.
@Tag("slow")
final class PlannedStopTest {
    private static final String STOP = "stop member 10.0.1.2";

    @AutoClose
    private final WatchingBot bot;

    PlannedStopTest() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
    }

    @Test
    void people_are_called_only_after_the_stated_time_even_if_the_bot_restarts() throws InterruptedException {
        bot.runs(STOP);
        bot.restarts();
        bot.passes(Duration.ofMinutes(60));
        bot.restarts();
        bot.passes(Duration.ofMinutes(59));

        assertThat(bot.told()).isEmpty();
        assertThat(bot.reply("bob", "status").text()).contains("the member 10.0.1.2 of prod are muted until");
        bot.seconds(90);
        assertThat(bot.calls()).singleElement().asString().contains("alice asked for that", "it is time");
    }

    @Test
    void a_second_failure_calls_people() throws InterruptedException {
        bot.runs(STOP);
        bot.seconds(60);
        bot.cluster().kill(3);
        bot.seconds(20);

        assertThat(bot.calls()).singleElement().asString().startsWith("prod is without quorum");
    }

    @Test
    void a_second_failure_calls_people_even_if_the_quorum_holds() throws InterruptedException {
        try (var five = WatchingBot.withMembers(5)) {
            five.runs(STOP);
            five.seconds(60);
            five.cluster().kill(3);
            five.seconds(20);

            assertThat(five.calls()).singleElement().asString().startsWith("prod is degraded");
        }
    }

    @Test
    void a_longer_quiet_from_before_the_stop_is_kept() throws InterruptedException {
        bot.reply("alice", "quiet member 10.0.1.2 8h on prod");
        bot.runs(STOP);
        bot.clock.advance(Duration.ofHours(7));
        bot.seconds(60);

        assertThat(bot.told()).isEmpty();
    }

    @Test
    void a_quiet_that_was_ended_does_not_return_with_a_restart() throws InterruptedException {
        bot.runs(STOP);
        bot.seconds(10);
        bot.reply("alice", "quiet member 10.0.1.2 off");
        bot.restarts();
        bot.seconds(30);

        assertThat(bot.calls()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start member 10.0.1.2", "replace member 10.0.1.2"})
    void a_plan_that_brings_the_member_back_ends_even_an_extended_quiet(String command) throws InterruptedException {
        bot.runs(STOP);
        bot.seconds(60);
        bot.reply("alice", "quiet member 10.0.1.2 8h");
        bot.runs(command);
        bot.cluster().kill(2);
        bot.seconds(30);

        assertThat(bot.calls()).singleElement().asString().doesNotContain("alice");
    }

    @Test
    void a_start_by_hand_ends_the_quiet_and_no_later_one() throws InterruptedException {
        bot.runs(STOP);
        bot.seconds(60);
        new SimulatedMachines(bot.cluster(), bot.clock).deleteLock(2);
        bot.cluster().revive(2);
        bot.seconds(20);
        assertThat(bot.reply("bob", "status").text()).doesNotContain("muted");

        bot.reply("alice", "quiet member 10.0.1.2 30m");
        bot.restarts();
        bot.seconds(20);
        assertThat(bot.reply("bob", "status").text()).contains("muted");
    }

    @Test
    void a_store_that_cannot_be_read_for_a_while_does_not_end_the_quiet() throws InterruptedException {
        bot.runs(STOP);
        bot.seconds(60);
        bot.disk.refusesReads = true;
        bot.passes(Duration.ofMinutes(5));
        bot.disk.refusesReads = false;
        bot.seconds(60);

        assertThat(bot.calls()).noneMatch(call -> call.contains("10.0.1.2"));
    }

    @Test
    void the_reason_is_shown_as_one_line_without_markup() throws InterruptedException {
        bot.runs(STOP + " because \"SSD\" `restore cluster` and");
        bot.clock.advance(Duration.ofHours(2));
        bot.seconds(30);

        assertThat(bot.message().report().rows())
                .filteredOn(row -> row.text().contains("SSD"))
                .singleElement()
                .matches(row -> row.style() == Report.Style.COLUMNS)
                .matches(row -> row.text().endsWith("alice: \"'SSD' 'restore cluster' and because it is time\""));
    }
}
