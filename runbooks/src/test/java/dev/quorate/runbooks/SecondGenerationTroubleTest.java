package dev.quorate.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

/// Tests failures where plans for etcd 2 differ: while the quorum depends on a second voter that has not started, and
/// while stopping a leader that cannot hand over.
class SecondGenerationTroubleTest {
    private static TestBot loneSurvivor() {
        var bot = new TestBot(new Size(3, 0, 0), "2.3.8");
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        return bot;
    }

    @Test
    void a_second_voter_that_does_not_start_is_waited_for_and_a_retry_goes_on_when_it_can()
            throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(2));
            bot.runs("recover cluster from 10.0.1.1");
            assertThat(bot.outcome().text())
                    .containsPattern("^needs a person: step 18 \\(.*\\) failed: ")
                    .contains("failed: the cluster has no quorum", "say `retry`.");
            bot.cluster.repairEtcd(2);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3 members");
            assertThat(bot.cluster.acts()).doesNotHaveDuplicates();
        }
    }

    @Test
    void given_up_there_it_stays_as_it_is_and_the_last_word_says_so() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(2));
            bot.runs("recover cluster from 10.0.1.1");
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("Steps 1 to 18 are still in effect", "ask `diagnose`");
            bot.cluster.repairEtcd(2);
            assertThat(bot.answer("bob", "health")).contains("2 of 2 members");
        }
    }

    @Test
    void a_leader_is_not_stopped_when_another_voter_has_died_since() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0), "2.3.8")) {
            var follower = bot.following();
            bot.interceptor.before("Disable", () -> bot.cluster.kill(follower));
            bot.runs("remove member 10.0.1." + bot.leading());
            assertThat(bot.outcome().text()).startsWith("needs a person: ");
            assertThat(bot.kinds()).doesNotContain("StopMember", "RemoveMember");
            assertThat(bot.cluster.leastTolerance()).isZero();
        }
    }

    @Test
    void a_leader_that_was_stopped_comes_back_by_an_abort() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0), "2.3.8")) {
            var leader = bot.leading();
            bot.interceptor.before("StopMember", () -> bot.stops("bob"));
            bot.runs("remove member 10.0.1." + leader);
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("aborted: ");
            assertThat(bot.kinds()).isEqualTo("BackUpData Disable StopMember UnmaskAndReload UnmaskAndStart Enable");
            assertThat(bot.answer("bob", "health")).contains("3 of 3 members");
        }
    }
}
