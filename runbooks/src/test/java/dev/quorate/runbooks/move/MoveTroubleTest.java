package dev.quorate.runbooks.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

/// Tests what can happen during a move, which takes long if the new member has much to catch up on.
class MoveTroubleTest {
    private static TestBot bot() {
        return new TestBot(new Size(3, 0, 1));
    }

    private static String ask(int number) {
        return "move member 10.0.1." + number + " to 10.0.1.4";
    }

    @Test
    void one_that_comes_to_lead_while_the_new_one_joins_hands_over_the_lead_before_it_goes()
            throws InterruptedException {
        try (var bot = bot()) {
            var old = bot.following();
            var id = bot.cluster.memberOn(old);
            bot.interceptor.before("Promote", () -> bot.leads(old));
            bot.runs(ask(old));
            assertThat(bot.outcome().text()).startsWith("done: ").contains("3 of 3 members");
            assertThat(bot.kinds()).contains("MoveLeader RemoveMember");
            assertThat(bot.cluster.leader()).isNotEqualTo(id);
            assertThat(bot.cluster.leastTolerance()).isEqualTo(1);
        }
    }

    @Test
    void a_leader_that_lost_the_lead_by_itself_need_not_hand_it_over() throws InterruptedException {
        try (var bot = bot()) {
            var old = bot.leading();
            var next = old == 3 ? 1 : 3;
            var heir = bot.cluster.memberOn(next);
            bot.interceptor.before("Promote", () -> bot.leads(next));
            bot.runs(ask(old));
            assertThat(bot.outcome().text()).startsWith("done: ");
            assertThat(bot.kinds()).contains("Enable RemoveMember");
            assertThat(bot.cluster.leader()).isEqualTo(heir);
        }
    }

    @Test
    void a_voter_that_dies_before_the_old_one_leaves_keeps_it_and_nobody_loses_quorum() throws InterruptedException {
        try (var bot = bot()) {
            var old = bot.following();
            var dies = 6 - old - bot.leading();
            bot.interceptor.before("RemoveDropIn", () -> bot.cluster.kill(dies));
            bot.runs(ask(old));
            assertThat(bot.outcome().text()).startsWith("needs a person: ").contains("was running and is now down");
            assertThat(bot.kinds()).doesNotContain("RemoveMember");
            assertThat(bot.cluster.leastTolerance()).isZero();
            bot.cluster.revive(dies);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3 members");
        }
    }

    @Test
    void an_abort_keeps_a_new_voter_that_serves_and_ends_the_run() throws InterruptedException {
        try (var bot = bot()) {
            bot.interceptor.before("Promote", () -> bot.stops("bob"));
            bot.runs(ask(bot.following()));
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).startsWith("aborted: ").contains("Still in effect");
            assertThat(bot.kinds()).doesNotContain("RemoveMember");
            assertThat(bot.answer("bob", "health")).contains("4 of 4 members");
        }
    }

    @Test
    void an_abort_before_the_promotion_takes_the_new_one_out_again() throws InterruptedException {
        try (var bot = bot()) {
            bot.interceptor.before("Start", () -> bot.stops("bob"));
            bot.runs(ask(bot.following()));
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("All changes were undone.");
            assertThat(bot.answer("bob", "health")).contains("3 of 3 members");
            assertThat(bot.cluster.leastTolerance()).isEqualTo(1);
        }
    }

    @Test
    void what_was_moved_away_does_not_come_back_when_its_old_host_reboots() throws InterruptedException {
        try (var bot = bot()) {
            var old = bot.following();
            bot.runs(ask(old));
            bot.outcome();
            bot.cluster.reboot(old);
            assertThat(bot.answer("bob", "health")).contains("3 of 3 members");
            assertThat(bot.cluster.acts()).doesNotHaveDuplicates();
        }
    }
}
