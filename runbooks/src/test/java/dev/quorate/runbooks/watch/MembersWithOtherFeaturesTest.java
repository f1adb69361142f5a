package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.SnapshotScheduleState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The known members, the team's approvals and `ack`, together with restores, aborts and other incidents.
@Tag("slow")
final class MembersWithOtherFeaturesTest {
    @AutoClose
    private final UneditedBot site = new UneditedBot();

    private final TestBot bot = site.bot;

    @Test
    void two_people_restore_a_snapshot_from_before_a_move_onto_the_present_members() throws InterruptedException {
        bot.configuration.onCall("alice", "bob");
        site.start();
        var _ = site.runs(UneditedBot.MOVE);
        site.cluster.powerOff(3);
        List.of(1, 2, 4).forEach(site.cluster::wipeMemberData);
        site.start();

        var plan = bot.plan("restore cluster from latest because all is lost");
        var told = bot.told();
        bot.says("bob", "approve " + plan + " on prod-eu because it is time");

        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3");
        assertThat(site.machines.hostsIfAllServe()).containsExactlyInAnyOrder(1, 2, 4);
        assertThat(site.ask("diagnose")).contains("3 of 3").doesNotContain("10.0.1.3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_replacement_that_is_aborted_after_the_removal_still_misses_its_host(boolean watchedWhileHalted)
            throws InterruptedException {
        bot.leads(1);
        var _ = site.watch();
        bot.interceptor.before("Remove", () -> bot.stops("bob"));
        bot.runs("replace member 10.0.1.3");
        var _ = bot.outcome();
        if (watchedWhileHalted) {
            var _ = site.watch();
        }
        bot.says("bob", "abort");
        var _ = bot.awaitNotice(notice -> notice.text().contains("aborted: "));
        assertThat(site.cluster.members()).hasSize(2);
        var _ = site.watch();

        assertThat(site.ask("diagnose")).contains("10.0.1.3 is missing from the cluster");
    }

    @Test
    void an_ack_takes_the_call_about_the_backups_beside_an_acknowledged_incident() throws InterruptedException {
        try (var night = new WatchingBot(true, "prod")) {
            night.cluster().kill(2);
            night.seconds(60);
            var _ = night.reply("alice", "ack");
            night.passes(Duration.ofMinutes(30));
            night.backups = new SnapshotScheduleState(
                    Optional.empty(), Map.of(SnapshotScheduleState.Fault.LATE, "my disk is full"));
            night.passes(Duration.ofMinutes(20));
            assertThat(night.calls()).as("premise").hasSize(2);

            assertThat(night.reply("bob", "ack").text()).contains("snapshot").doesNotContain("takes over from alice");
        }
    }
}
