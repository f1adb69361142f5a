package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

class ReplaceStoryTest {
    @Test
    void a_dead_voter_leaves_before_its_successor_joins() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var old = bot.cluster.memberOn(2);
            bot.cluster.wipeMemberData(2);
            var plan = bot.plan("replace member 10.0.1.2 because its disk died");
            assertThat(bot.refusal("alice", "approve " + plan)).contains("approve their own plan");
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(RunState.DONE, RunState.NEEDS_PERSON).text()).contains("3 of 3 members");
            assertThat(bot.cluster.leastTolerance()).isZero();
            assertThat(bot.cluster.memberOn(2)).isNotEqualTo(old);
            assertThat(bot.kinds())
                    .isEqualTo("Fence RemoveMember AddLearner WriteDropIn UnmaskAndReload Start Promote RemoveDropIn"
                            + " Reload");
        }
    }

    @Test
    void an_answer_that_is_lost_is_found_out_by_looking() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            var plan = bot.plan("replace member node2 because it is dead");
            for (var i = 0; i < 20; i++) {
                bot.cluster.inject(Failure.ANSWER_LOST);
            }
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(RunState.DONE, RunState.NEEDS_PERSON))
                    .isInstanceOfSatisfying(
                            Notice.RunChanged.class,
                            run -> assertThat(run.state()).isEqualTo(RunState.DONE));
            assertThat(bot.cluster.acts()).doesNotHaveDuplicates();
        }
    }
}
