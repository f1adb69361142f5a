package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster of five, which can lose another member while one is down.
@Tag("slow")
final class MarginTest {
    @AutoClose
    private final WatchingBot bot;

    MarginTest() throws InterruptedException {
        bot = WatchingBot.withMembers(5);
    }

    private void minutes(int count) throws InterruptedException {
        bot.passes(Duration.ofMinutes(count));
    }

    @Test
    void hosts_that_are_rebooted_in_turn_are_posted_and_call_nobody() throws InterruptedException {
        for (var member = 1; member <= 5; member++) {
            bot.cluster().kill(member);
            bot.seconds(20);
            assertThat(bot.messages().getLast().text())
                    .contains("10.0.1." + member, "It can lose 1", "I have called nobody yet", "10 min");
            minutes(8);
            bot.cluster().revive(member);
            bot.seconds(10 * member);
        }
        assertThat(bot.messages().getLast().text()).startsWith("Resolved.");
        assertThat(bot.told()).allMatch(told -> told.calls().isEmpty());
        assertThat(bot.pager.pages).isEmpty();
    }

    @Test
    void a_member_that_stays_down_calls_once_although_the_bot_restarts() throws InterruptedException {
        bot.cluster().kill(2);
        minutes(6);
        bot.restarts();
        minutes(4);
        assertThat(bot.calls()).isEmpty();

        bot.seconds(20);
        assertThat(bot.calls())
                .singleElement()
                .asString()
                .contains("on 10.0.1.2 is stopped", "I detected this at 02:12:50")
                .doesNotContain("called nobody");
        minutes(60);
        assertThat(bot.calls()).hasSize(1);
        assertThat(bot.pager.pages).hasSize(1);
    }

    @Test
    void the_member_that_uses_up_the_margin_calls_at_once_and_so_does_the_quorum() throws InterruptedException {
        bot.cluster().kill(2);
        minutes(1);
        bot.cluster().kill(3);
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().contains("One more failure stops it");

        bot.cluster().kill(4);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(2).last().asString().startsWith("prod is without quorum");
        bot.cluster().revive(3);
        bot.cluster().revive(4);
        minutes(30);
        assertThat(bot.calls()).hasSize(2);
    }

    @Test
    void a_short_restart_of_a_second_member_neither_calls_nor_puts_off_the_call() throws InterruptedException {
        bot.cluster().kill(2);
        minutes(9);
        bot.cluster().kill(3);
        bot.seconds(10);
        bot.cluster().revive(3);
        bot.seconds(40);
        assertThat(bot.calls()).isEmpty();
        bot.seconds(30);
        assertThat(bot.calls()).hasSize(1);
    }

    @Test
    void a_crash_loop_calls_when_it_has_lasted_as_long_as_one_absence_may() throws InterruptedException {
        for (var minute = 1; minute <= 12; minute++) {
            bot.cluster().kill(2);
            bot.seconds(30);
            bot.cluster().revive(2);
            bot.seconds(30);
            assertThat(bot.calls()).hasSize(minute <= 10 ? 0 : 1);
        }
    }

    @Test
    void the_next_member_after_a_call_gets_its_own_time() throws InterruptedException {
        bot.cluster().kill(2);
        minutes(11);
        bot.cluster().revive(2);
        bot.cluster().kill(3);
        minutes(9);
        assertThat(bot.calls()).hasSize(1);
        assertThat(bot.reminders()).isEmpty();
        assertThat(bot.messages().getLast().text()).contains("on 10.0.1.3 is stopped");
        minutes(2);
        assertThat(bot.calls()).hasSize(2);
    }

    @Test
    void a_dead_member_does_not_hold_back_the_warning_on_another_nor_its_end() throws InterruptedException {
        bot.cluster().kill(2);
        bot.site().etcd().slowDisks.add("10.0.1.4");
        minutes(4);
        assertThat(bot.calls()).singleElement().asString().contains("10.0.1.4").doesNotContain("is stopped");

        bot.site().etcd().slowDisks.clear();
        minutes(4);
        assertThat(bot.messages().getLast().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void the_death_of_a_member_does_not_resolve_the_warning_on_it() throws InterruptedException {
        bot.site().etcd().slowDisks.add("10.0.1.4");
        minutes(4);
        bot.cluster().kill(4);
        minutes(8);
        assertThat(bot.messages()).hasSize(2).noneMatch(told -> told.stage() == Notice.Incident.Stage.OVER);
    }

    @Test
    void a_plan_that_stands_still_excuses_its_member_as_long_as_the_margin_does() throws InterruptedException {
        bot.site().hosts().before("StopMember", () -> bot.reply("alice", "stop"));
        bot.runsUntil("restart member 10.0.1.2", RunState.STOPPED);
        minutes(10);
        assertThat(bot.told()).isEmpty();
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().contains("was stopped");
    }
}
