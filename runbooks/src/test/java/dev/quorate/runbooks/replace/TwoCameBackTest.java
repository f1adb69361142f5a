package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// After a power failure a majority comes back without its data, and looks healthy.
class TwoCameBackTest {
    @Test
    void health_names_the_member_that_has_more_and_the_revision_that_was() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.reply("alice", "health").text()).startsWith("prod-eu is healthy: ");
            bot.cluster.comeBackAt(1, List.of(2, 3));
            assertThat(bot.reply("alice", "health").text())
                    .contains(
                            "revision was 41 at ",
                            " and is 1 now",
                            "10.0.1.1 has data that the cluster lacks.",
                            "the running cluster has revision 1, while 10.0.1.1 has revision 41",
                            "Keep etcd stopped on 10.0.1.1",
                            "\n  recover cluster from 10.0.1.1\n");
        }
    }

    @Test
    void nobody_replaces_it() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.comeBackAt(20, List.of(2, 3));
            assertThat(bot.refusal("alice", "replace member 10.0.1.1 because it does not come back"))
                    .contains("the running cluster has revision 20, while 10.0.1.1 has revision 41");
        }
    }

    /// The member's log is read again once its unit is fenced.
    @Test
    void a_run_stops_before_the_point_of_no_return() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.breakEtcd(1);
            bot.cluster.kill(1);
            bot.cluster.revive(1);
            var plan = bot.plan("replace member 10.0.1.1 because it does not come back");
            bot.interceptor.before("Fence", () -> bot.cluster.comeBackAt(20, List.of(2, 3)));
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text())
                    .contains("the running cluster has revision 20, while 10.0.1.1 has revision 4");
            assertThat(bot.cluster.members()).hasSize(3);
        }
    }

    /// If the member ran with the other two, its data would be overwritten.
    @Test
    void an_abort_does_not_start_it_again() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.breakEtcd(1);
            bot.cluster.kill(1);
            bot.cluster.revive(1);
            var plan = bot.plan("replace member 10.0.1.1 because it does not come back");
            bot.interceptor.before("Fence", () -> bot.cluster.comeBackAt(20, List.of(2, 3)));
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text())
                    .contains(
                            "End this run with `abort`, which leaves etcd stopped there",
                            "`abort` will start etcd on 10.0.1.1 again, if that is safe.");
            bot.cluster.repairEtcd(1);
            bot.says("bob", "abort");
            assertThat(bot.awaits(RunState.FAILED).text())
                    .contains(
                            "10.0.1.1 has data that the cluster lacks: the running cluster has revision 20, while"
                                    + " 10.0.1.1 has revision 41",
                            "Keep etcd stopped there, and ask `diagnose`.");
            assertThat(bot.kinds()).isEqualTo("Fence UnmaskAndReload LockStart");
        }
    }
}
