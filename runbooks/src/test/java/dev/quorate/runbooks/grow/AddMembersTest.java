package dev.quorate.runbooks.grow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

class AddMembersTest {
    private static final String ASK = "add members 10.0.1.4,10.0.1.5";

    @Test
    void three_voters_become_five_in_one_plan() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 2))) {
            bot.runs("add member 10.0.1.4,10.0.1.5");

            assertThat(bot.outcome().text()).startsWith("done: ").contains("5 of 5 members");
            assertThat(bot.kinds()).containsSubsequence("AddLearner", "Promote", "AddLearner", "Promote");
        }
    }

    @Test
    void an_abort_keeps_the_member_that_has_joined() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 2))) {
            bot.cluster.breakEtcd(5);
            bot.runs(ASK);
            assertThat(bot.outcome().text()).startsWith("needs a person: ");

            var told = bot.told();
            bot.says("bob", "abort");

            assertThat(bot.outcomeAfter(told).text()).contains("10.0.1.4 has finished joining by then, and stays");
            assertThat(bot.answer("alice", "health")).contains("4 of 4 members");
        }
    }

    @Test
    void one_unfit_host_refuses_the_whole_plan() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 2))) {
            assertThat(bot.refusal("alice", "add members 10.0.1.4,10.0.1.4")).contains("A host is named twice.");
            assertThat(bot.refusal("alice", "add members 10.0.1.4,10.0.1.2")).contains("10.0.1.2 is already a member.");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }
}
