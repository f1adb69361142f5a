package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostExam;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class HostCheckTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long MIB = 1 << 20;

    @Test
    void without_the_setting_the_watch_logs_in_nowhere() throws InterruptedException {
        try (var bot = new WatchingBot(true, "prod")) {
            var atStart = bot.site().hosts().visits();
            fill(bot, 2, 1500);
            bot.passes(HOUR.plusMinutes(5));

            assertThat(bot.site().hosts().visits()).isEqualTo(atStart);
            assertThat(bot.told()).isEmpty();
        }
    }

    @Test
    void each_cluster_is_checked_once_an_hour_at_its_own_time_and_healthy_hosts_cause_no_message()
            throws InterruptedException {
        try (var bot = WatchingBot.checkingHosts("a", "b", "c")) {
            var minutes = new ArrayList<String>();
            for (var minute = 0; minute < 110; minute++) {
                var before =
                        bot.sites.stream().map(site -> site.hosts().visits()).toList();
                bot.seconds(60);
                for (var at = 0; at < before.size(); at++) {
                    if (bot.sites.get(at).hosts().visits() > before.get(at)) {
                        minutes.add(at + " at " + minute);
                    }
                }
            }

            assertThat(minutes).containsExactly("1 at 19", "2 at 39", "0 at 59", "1 at 79", "2 at 99");
            assertThat(bot.told()).isEmpty();
        }
    }

    @Test
    void a_filling_disk_is_posted_once_without_a_call_or_a_page_and_ends_with_the_cleanup()
            throws InterruptedException {
        try (var bot = WatchingBot.checkingHosts("prod")) {
            fill(bot, 2, 1500);
            bot.passes(HOUR);
            assertThat(bot.message().text())
                    .startsWith("prod works, but a disk is filling up.")
                    .contains("10.0.1.2 is 85% full", "every hour");

            bot.restarts();
            bot.passes(HOUR.multipliedBy(2));
            assertThat(bot.told()).hasSize(1);

            fill(bot, 2, 6000);
            bot.passes(HOUR);
            assertThat(bot.message().text()).startsWith("Resolved.");
            assertThat(bot.calls()).isEmpty();
            assertThat(bot.watch().incidents().recentIncidents()).isEmpty();
        }
    }

    @Test
    void a_forecast_outlasts_a_restart_of_the_bot_and_diagnose_has_it_too() throws InterruptedException {
        try (var bot = WatchingBot.checkingHosts("prod")) {
            for (var free = 9000; free > 5000; free -= 1000) {
                fill(bot, 2, free);
                bot.passes(HOUR);
            }
            assertThat(bot.message().text()).contains("will be full in 6 hours");

            bot.restarts();
            bot.seconds(120);
            assertThat(bot.told()).hasSize(1);
            assertThat(bot.reply("alice", "health").text()).contains("will be full in");
        }
    }

    @Test
    void a_host_that_cannot_be_checked_ends_nothing_and_is_told_of_after_the_second_check()
            throws InterruptedException {
        try (var bot = WatchingBot.checkingHosts("prod")) {
            fill(bot, 2, 1500);
            bot.passes(HOUR);
            bot.cluster().unreachable(2);
            bot.passes(HOUR.plusMinutes(5));
            assertThat(bot.told()).hasSize(1);

            bot.passes(HOUR.plusMinutes(30));
            assertThat(bot.messages())
                    .extracting(message -> message.text().lines().findFirst().orElseThrow())
                    .containsExactly(
                            "prod works, but a disk is filling up.", "prod works, but I cannot check all hosts.");
            assertThat(bot.calls()).isEmpty();
        }
    }

    @Test
    void a_member_that_would_not_come_back_is_posted_unless_it_is_muted() throws InterruptedException {
        try (var bot = WatchingBot.checkingHosts("prod")) {
            var inMemory = new HostExam.FileSystem(
                    "/var/lib/etcd", "tmpfs", 9000 * MIB, 8000 * MIB, 0, 0, false, List.of(), 0, Map.of());
            bot.site().hosts().disks.put("10.0.1.3", inMemory);
            bot.reply("alice", "quiet member 10.0.1.3 90m");
            bot.passes(HOUR.plusMinutes(10));
            assertThat(bot.told()).isEmpty();

            bot.passes(HOUR);
            assertThat(bot.message().text()).contains("may not come back after a restart", "10.0.1.3 is in memory");
            assertThat(bot.calls()).isEmpty();
        }
    }

    private static void fill(WatchingBot bot, int host, long freeMib) {
        var disk = new HostExam.FileSystem(
                "/", "/dev/vda1", 10_000 * MIB, freeMib * MIB, 0, 0, false, List.of(), 0, Map.of());
        bot.site().hosts().disks.put("10.0.1." + host, disk);
    }
}
