package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The advice keeps the best copy of the data, and asks for no work by hand where that is not at stake.
class LeastLossTest {
    @Test
    void an_empty_member_is_stopped_before_a_host_returns_to_a_cluster_without_quorum() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.powerOff(3);

            assertThat(bot.answer("alice", "diagnose"))
                    .containsSubsequence("If so: Stop etcd on 10.0.1.2", "check the power")
                    .doesNotContain("Stop etcd on 10.0.1.1");
        }
    }

    @Test
    void nothing_is_stopped_beside_a_quorum_that_has_all_data() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.powerOff(3);

            assertThat(bot.answer("alice", "diagnose")).contains("If so: Check the power");
        }
    }

    @Test
    void the_last_copy_on_a_host_that_never_became_a_voter_can_be_recovered_as_advised() throws InterruptedException {

        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1))) {
            var plan = bot.plan("add member node4 at 10.0.1.4");
            bot.interceptor.before("Start", () -> {
                IntStream.range(0, 10).forEach(_ -> bot.cluster.write());
                bot.stops("bob");
            });
            bot.approve(plan);
            bot.awaits(RunState.STOPPED);
            bot.says("bob", "abort");
            bot.awaits(RunState.FAILED);
            IntStream.rangeClosed(1, 3).forEach(bot.cluster::kill);
            IntStream.rangeClosed(1, 3).forEach(bot.cluster::wipeMemberData);

            var answer = bot.answer("alice", "diagnose");
            assertThat(answer).containsSubsequence("10.0.1.4 is no member now", "recover cluster from 10.0.1.4 backup");

            bot.runs(answer.lines().toList().getLast().strip());
            assertThat(bot.awaits(RunState.DONE).text()).contains("4 of 4 members up", "hold the same data");
        }
    }

    @ParameterizedTest
    @CsvSource({"quorate-20261122T020000Z, 10, true", "quorate-20261122T020000Z, 0, false", "second, 10, false"})
    void only_further_data_that_a_plan_set_aside_is_put_back(String suffix, int writes, boolean isAdvised)
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(1);
            IntStream.range(0, writes).forEach(_ -> bot.cluster.write());
            bot.cluster.kill(2);
            bot.cluster.wipeMemberData(3);
            var _ = bot.cluster.execute(
                    new Action.SetAside(new Address("10.0.1.2"), "/var/lib/etcd2", suffix), Duration.ZERO);

            var answer = bot.answer("alice", "diagnose");

            assertThat(answer.contains(" backup member." + suffix)).as(answer).isEqualTo(isAdvised);
            assertThat(answer)
                    .contains("recover cluster from " + (isAdvised ? "10.0.1.2" : "10.0.1.1"))
                    .doesNotContain("`endpoints`");
        }
    }
}
