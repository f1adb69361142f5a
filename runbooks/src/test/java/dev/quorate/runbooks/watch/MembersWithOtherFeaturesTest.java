package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The known members and the team's approvals, together with restores and aborts.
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
        site.cluster.wipeMemberData(3);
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
}
