package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.rehearsal.SimulatedMachines;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `quiet member` excuses one member, and nothing else.
@Tag("slow")
final class QuietMemberTest {
    @AutoClose
    private final WatchingBot bot;

    QuietMemberTest() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quiet member 10.0.1.2 30m",
                "Quiet Member NODE2 for 30 minutes on prod because of patches",
                "quiet prod member https://10.0.1.2:2379 0.5h"
            })
    void the_member_is_excused_until_the_time_is_over_even_if_the_bot_restarts(String command)
            throws InterruptedException {
        assertThat(bot.reply("alice", command).text())
                .startsWith("alice has muted my calls about the member 10.0.1.2 of prod until 2026-11-22 02:42");
        bot.cluster().kill(2);
        bot.restarts();
        bot.passes(Duration.ofMinutes(29));
        assertThat(bot.told()).isEmpty();
        assertThat(bot.reply("alice", "status").text()).contains("the member 10.0.1.2 of prod are muted until");

        bot.seconds(80);
        assertThat(bot.calls()).singleElement().asString().contains("on 10.0.1.2 is stopped");
    }

    @Test
    void another_member_and_the_quorum_call_as_ever() throws InterruptedException {
        bot.reply("alice", "quiet member 10.0.1.2 1h");
        bot.cluster().kill(3);
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().startsWith("prod is degraded");

        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(2).last().asString().startsWith("prod is without quorum");
    }

    @Test
    void an_excused_member_uses_up_the_margin_of_the_others() throws InterruptedException {
        try (var five = WatchingBot.withMembers(5)) {
            five.reply("alice", "quiet member 10.0.1.2 1h");
            five.cluster().kill(2);
            five.cluster().kill(3);
            five.seconds(20);
            assertThat(five.calls()).hasSize(1);
        }
    }

    @Test
    void its_warnings_are_excused_and_its_alarm_is_not() throws InterruptedException {
        bot.reply("alice", "quiet member 10.0.1.2 1h");
        bot.site().etcd().slowDisks.add("10.0.1.2");
        bot.seconds(300);
        assertThat(bot.told()).isEmpty();

        bot.cluster().raise(new Alarm(bot.cluster().memberOn(2), Alarm.Kind.CORRUPT));
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().contains("alarm CORRUPT");
    }

    @Test
    void the_data_that_only_the_excused_member_has_is_called() throws InterruptedException {
        var machines = new SimulatedMachines(bot.cluster(), bot.clock);
        bot.reply("alice", "quiet member 10.0.1.3 1h");
        machines.copyDisks();
        IntStream.range(0, 5).forEach(_ -> bot.cluster().write());
        bot.cluster().kill(3);
        bot.seconds(60);
        IntStream.of(1, 2).forEach(machines::putOldDiskBack);
        IntStream.of(1, 2).forEach(bot.cluster()::revive);
        IntStream.range(0, 20).forEach(_ -> bot.cluster().write());
        bot.seconds(30);

        assertThat(bot.calls()).singleElement().asString().contains("10.0.1.3 has data that the cluster lacks");
    }

    @Test
    void it_ends_the_reminders_of_a_member_that_is_down_already() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        bot.reply("alice", "quiet member node2 1h");
        bot.passes(Duration.ofMinutes(30));
        assertThat(bot.reminders()).isEmpty();
        assertThat(bot.message().text()).startsWith("prod is degraded");
    }

    @Test
    void the_member_and_the_cluster_are_unmuted_each_by_its_own_command() throws InterruptedException {
        bot.reply("alice", "quiet member 10.0.1.2 1h");
        bot.reply("alice", "quiet 1h");
        bot.reply("alice", "quiet off");
        bot.cluster().kill(2);
        bot.seconds(60);
        assertThat(bot.told()).isEmpty();
        assertThat(bot.reply("alice", "quiet off").text()).contains("`quiet member 10.0.1.2 off on prod`");

        bot.reply("alice", "quiet member 10.0.1.2 off on prod");
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        quiet member 10.0.1.9 1h          | No member of prod is called `10.0.1.9`
        quiet member 10.0.1.2             | `quiet member 10.0.1.2 30m`
        quiet member 10.0.1.2 10.0.1.3 1h | needs one member and a time
        quiet member 10.0.1.2 1M          | `quiet member 10.0.1.2 30m`
        quiet member 10.0.1.2 8d          | 7 days at most
        quiet member 10.0.1.2 off         | are not muted
        quiet member 1h                   | member
        """)
    void a_command_that_is_refused_mutes_nothing(String command, String reason) throws InterruptedException {
        assertThat(bot.reply("alice", command).text()).contains(reason).doesNotContain("has muted");
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(1);
    }
}
