package dev.quorate.runbooks.grow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests what can go wrong while a host joins, and what the user then sees and can do.
class GrowTroubleTest {
    private static final String PROMOTE = "promote proxy 10.0.1.4";
    private static final String ADD = "add member node4 at 10.0.1.4";
    private static final String DIRECTORY = "/etc/systemd/system/etcd2.service.d/";

    private static TestBot proxy() {
        return new TestBot(new Size(3, 1, 0));
    }

    private static TestBot spare() {
        return new TestBot(new Size(3, 0, 1));
    }

    @Test
    void a_joiner_that_never_starts_stops_the_plan_and_an_abort_removes_the_learner_again()
            throws InterruptedException {
        try (var bot = proxy()) {
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(4));
            bot.runs(PROMOTE);
            assertThat(bot.outcome().text())
                    .contains(
                            "does not answer yet; etcd2.service is activating (auto-restart), restarted ",
                            " times. I waited 2 minutes for that to change",
                            "say `retry`.");
            assertThat(bot.answer("bob", "members")).contains("learner");
            bot.cluster.repairEtcd(4);
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("All changes were undone.");
            assertThat(bot.kinds())
                    .isEqualTo("Fence SetAside AddLearner WriteDropIn UnmaskAndReload Start"
                            + " Fence SetAside RemoveDropIn Reload RemoveMember PutBack UnmaskAndReload"
                            + " UnmaskAndStart");
            assertThat(bot.answer("bob", "members")).doesNotContain("learner");
            assertThat(bot.cluster.leastTolerance()).isEqualTo(1);
        }
    }

    @Test
    void a_joiner_that_starts_in_the_end_is_found_by_a_retry() throws InterruptedException {
        try (var bot = spare()) {
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(4));
            bot.runs(ADD);
            bot.outcome();
            bot.cluster.repairEtcd(4);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("4 of 4 members");
        }
    }

    /// If started, the spare would found its own cluster, and that log would get the next plan refused.
    @Test
    void an_abort_does_not_start_a_spare_that_has_nothing_to_begin_with() throws InterruptedException {
        try (var bot = spare()) {
            bot.interceptor.before("Fence", () -> bot.stops("bob"));
            bot.runs(ADD);
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("All changes were undone.");
            assertThat(bot.kinds()).isEqualTo("Fence UnmaskAndReload");
            bot.clock.advance(Duration.ofSeconds(1));
            told = bot.told();
            bot.runs(ADD);
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("4 of 4 members");
        }
    }

    @Test
    void a_host_that_is_gone_for_good_is_left_as_it_is_and_the_learner_is_removed_all_the_same()
            throws InterruptedException {
        try (var bot = spare()) {
            bot.interceptor.before("Start", () -> bot.cluster.powerOff(4));
            bot.runs(ADD);
            assertThat(bot.outcome().text())
                    .contains("10.0.1.4 cannot be reached (SSH: there is no route to the host)");
            var left = 0;
            var told = bot.told();
            bot.says("bob", "abort");
            var text = bot.outcomeAfter(told).text();
            while (text.startsWith("needs a person: ") && left++ < 6) {
                assertThat(text).contains("I could not undo step ", "Saying `abort` again leaves step ");
                told = bot.told();
                bot.says("bob", "abort");
                text = bot.outcomeAfter(told).text();
            }
            assertThat(text)
                    .startsWith("aborted: Still in effect: step ")
                    .contains("2 (Stop and mask etcd2.service on 10.0.1.4)");
            assertThat(bot.answer("bob", "members")).doesNotContain("learner");
            assertThat(bot.cluster.leastTolerance()).isEqualTo(1);
        }
    }

    @Test
    void a_file_in_etc_that_hides_our_drop_in_is_found_before_anything_starts() throws InterruptedException {
        try (var bot = spare()) {
            var clash = DIRECTORY + "zz-quorate-20261122T021140Z.conf";
            bot.interceptor.before("WriteDropIn", () -> bot.cluster.leave(4, clash, "[Service]\n"));
            bot.runs(ADD);
            assertThat(bot.outcome().text()).contains("the settings are not as planned: the drop-in", clash);
            assertThat(bot.kinds()).doesNotContain("Start");
        }
    }

    @Test
    void a_forgotten_force_new_cluster_on_whatever_host_blocks_the_plan() throws InterruptedException {
        try (var bot = spare()) {
            bot.cluster.leave(
                    2,
                    DIRECTORY + "98-force-new-cluster.conf",
                    "[Service]\nEnvironment=\"ETCD_FORCE_NEW_CLUSTER=true\"\n");
            assertThat(bot.refusal("alice", ADD))
                    .contains("force-new-cluster is still set on 10.0.1.2. At its next restart, it would remove all"
                            + " other");
        }
    }

    @Test
    void somebody_else_s_learner_after_the_plan_was_posted_makes_it_void() throws InterruptedException {
        try (var bot = spare()) {
            var plan = bot.plan(ADD + " because it is time");
            bot.cluster.addExternally(new Url("http", "10.0.1.9", 2380));
            bot.approve(plan);
            assertThat(bot.outcome().text()).startsWith("void: ").contains("10.0.1.9 was added as a learner");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_voter_that_dies_before_the_promotion_stops_it_for_a_fourth_voter_would_cost_the_tolerance()
            throws InterruptedException {
        try (var bot = spare()) {
            var dies = bot.following();
            bot.interceptor.before("Start", () -> bot.cluster.kill(dies));
            bot.runs(ADD);
            assertThat(bot.outcome().text()).startsWith("needs a person: ").contains("was running and is now down");
            assertThat(bot.kinds()).endsWith("Start");
            bot.cluster.revive(dies);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
            assertThat(bot.cluster.leastTolerance()).isZero();
        }
    }

    @Test
    void the_leader_may_change_while_the_learner_joins() throws InterruptedException {
        try (var bot = spare()) {
            var next = bot.following();
            bot.interceptor.before("Start", () -> bot.leads(next));
            bot.runs(ADD);
            assertThat(bot.outcome().text()).startsWith("done: ");
            assertThat(bot.leading()).isEqualTo(next);
        }
    }

    @Test
    void two_proxies_make_five_of_three_and_tolerance_is_never_less() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 2, 0))) {
            bot.runs(PROMOTE);
            bot.outcome();
            var told = bot.told();
            bot.runs("promote proxy 10.0.1.5");
            assertThat(bot.outcomeAfter(told).text()).contains("5 of 5 members up, can lose 2");
            assertThat(bot.cluster.leastTolerance()).isEqualTo(1);
        }
    }
}
