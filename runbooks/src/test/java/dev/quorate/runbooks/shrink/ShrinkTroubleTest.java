package dev.quorate.runbooks.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

/// What may happen before a member is gone, and after it.
class ShrinkTroubleTest {
    private static final String ASK = "remove member 10.0.1.2";

    /// Returns a bot with this many voters, where the member on 10.0.1.2 does not lead.
    private static TestBot following(int voters) {
        var bot = new TestBot(new Size(voters, 0, 0));
        if (bot.leading() == 2) {
            bot.leads(3);
        }
        return bot;
    }

    private static String acts(TestBot bot) {
        return bot.kinds().replace("MoveLeader", "").strip();
    }

    @Test
    void another_voter_that_dies_before_the_removal_makes_the_plan_void() throws InterruptedException {
        try (var bot = following(5)) {
            var plan = bot.plan(ASK + " because it is time");
            bot.cluster.kill(4);
            bot.approve(plan);
            assertThat(bot.outcome().text()).startsWith("void: ").contains("was running and is now down");
            assertThat(acts(bot)).isEmpty();
        }
    }

    /// If the log were already set aside, restarting the member could not restore the quorum.
    @Test
    void the_log_of_a_dead_one_stays_until_it_is_removed() throws InterruptedException {
        try (var bot = following(3)) {
            bot.cluster.kill(2);
            bot.interceptor.before("Remove", () -> bot.cluster.kill(bot.leading() == 1 ? 3 : 1));
            bot.runs(ASK);
            assertThat(bot.outcome().text()).contains("happened: the cluster has no quorum");
            assertThat(acts(bot)).doesNotContain("Fence", "SetAside");
        }
    }

    @Test
    void a_host_that_is_lost_after_the_removal_leaves_its_fence_to_a_person() throws InterruptedException {
        try (var bot = following(4)) {
            bot.interceptor.before("Disable", () -> bot.cluster.powerOff(2));
            bot.runs(ASK);
            assertThat(bot.outcome().text())
                    .contains("there is no route to the host", "Can 10.0.1.2 be brought back online?", "`retry ");
            assertThat(acts(bot)).isEqualTo("RemoveMember");
            bot.cluster.powerOn(2);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
        }
    }

    /// Guards against unmasking, enabling and restarting the member with its old log.
    @Test
    void an_abort_after_the_removal_does_not_start_again_what_was_removed() throws InterruptedException {
        try (var bot = following(5)) {
            bot.interceptor.before("SetAside", () -> bot.stops("bob"));
            bot.runs(ASK);
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text())
                    .contains("aborted: ", "a removed member can only rejoin as a new member");
            assertThat(acts(bot)).isEqualTo("RemoveMember Disable Fence LockStart SetAside");
        }
    }

    @Test
    void the_dead_one_of_two_that_are_down_goes_and_the_end_asks_for_no_more_than_was_healthy()
            throws InterruptedException {
        try (var bot = new TestBot(new Size(5, 0, 0))) {
            bot.cluster.kill(2);
            bot.cluster.kill(3);
            bot.runs(ASK);
            assertThat(bot.outcome().text()).startsWith("done: ").contains("3 of 4 members");
            assertThat(bot.cluster.leastTolerance()).isZero();
        }
    }

    @Test
    void a_stale_directory_with_another_member_s_log_is_not_touched() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.swapDisk(2, bot.cluster.memberOn(3));
            assertThat(bot.refusal("alice", ASK)).contains("the wrong host, the wrong disk or an old copy");
            assertThat(bot.refusal("alice", "replace member 10.0.1.2"))
                    .contains("the wrong host, the wrong disk or an old copy");
        }
    }
}
