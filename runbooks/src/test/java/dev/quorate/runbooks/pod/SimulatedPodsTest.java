package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedPods;
import dev.quorate.runbooks.stage.PodBot;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The simulated pods show the bot what real ones do.
class SimulatedPodsTest {

    static Stream<Arguments> faults() {
        return Stream.of(
                fault(pods -> pods.wipe(1), "etcd is down in etcd-1 because its volume is empty"),
                fault(pods -> pods.damageDatabase(1), "because its database is damaged"),
                fault(pods -> pods.damageLog(1), "because its write-ahead log is damaged"),
                fault(pods -> pods.removeMember(1), "The member of etcd-1 was removed from the cluster"),
                fault(pods -> pods.loseNode(1), "etcd-1 does not answer, and its node node-1-1 is lost"),
                fault(pods -> pods.hold(1), "etcd is held down in etcd-1"),
                fault(SimulatedPods::breakTemplate, "The rollout is stuck, because etcd does not come up in etcd-2"),
                fault(pods -> pods.setApiAway(true), "the API server does not answer"),
                fault(pods -> pods.kill(1), "prod-eu is healthy"),
                fault(pods -> pods.evict(1), "prod-eu is healthy"),
                fault(SimulatedPods::changeTemplate, "prod-eu is healthy"));
    }

    private static Arguments fault(Consumer<SimulatedPods> fault, String diagnosis) {
        return Arguments.of(diagnosis, fault);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void diagnose_names_the_cause(String diagnosis, Consumer<SimulatedPods> fault) throws InterruptedException {
        try (var bot = new PodBot(3)) {
            fault.accept(bot.pods);
            bot.waitAWhile();

            assertThat(bot.answer("alice", "diagnose")).contains(diagnosis);
        }
    }

    @Test
    void a_new_template_deletes_a_healthy_pod_while_another_is_held() {
        try (var bot = new PodBot(3)) {
            bot.pods.hold(1);
            bot.waitAWhile();
            assertThat(bot.cluster.leastTolerance()).isZero();

            bot.pods.changeTemplate();
            bot.waitAWhile();

            assertThat(bot.cluster.leastTolerance()).isNegative();
            assertThat(bot.pods.areAllReady()).isTrue();
        }
    }

    @Test
    void a_stuck_rollout_is_named_when_it_has_cost_the_quorum() throws InterruptedException {
        try (var bot = new PodBot(3)) {
            bot.pods.breakTemplate();
            bot.pods.evict(1);
            bot.waitAWhile();

            assertThat(bot.answer("alice", "diagnose"))
                    .contains("without quorum", "The rollout is stuck", "rollout undo");
        }
    }

    @Test
    void two_wiped_pods_found_an_empty_cluster_once_a_probe_has_killed_the_survivor() throws InterruptedException {
        try (var bot = new PodBot(3)) {
            bot.pods.useProbesThatNeedQuorum();
            bot.answer("alice", "health");
            bot.pods.wipe(1);
            bot.pods.wipe(2);
            bot.waitAWhile();

            assertThat(bot.pods.countProbeKills()).isOne();
            assertThat(Stream.of(0, 1, 2).filter(bot.pods::isReady)).containsExactly(1, 2);
            assertThat(Stream.of(0, 1, 2).filter(bot.pods::hasVoterData)).containsExactly(0);
            assertThat(bot.answer("alice", "diagnose")).contains("lost data");
        }
    }

    @Test
    void a_lone_pod_is_a_cluster() throws InterruptedException {
        try (var bot = new PodBot(1)) {
            bot.pods.useProbesThatNeedQuorum();
            bot.pods.evict(0);
            bot.waitAWhile();

            assertThat(bot.pods.areAllReady()).isTrue();
            assertThat(bot.pods.countProbeKills()).isZero();
            assertThat(bot.answer("alice", "health")).contains("healthy");
        }
    }
}
