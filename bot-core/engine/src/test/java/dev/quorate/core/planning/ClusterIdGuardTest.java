package dev.quorate.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.plan.Refusal;
import org.junit.jupiter.api.Test;

/// Tests that the cluster found under a name is the one that the bot knows by that name.
final class ClusterIdGuardTest {
    private static final Lineage OTHER = Lineage.of(new ClusterId(0xb));

    private static Scene silent() {
        return Scene.of(3).silent(1).silent(2).silent(3);
    }

    @Test
    void endpoints_that_answer_as_another_cluster_are_not_worked_on() {
        assertThat(ClusterIdGuard.findRefusal(Scene.of(3).state().withLineage(OTHER)))
                .map(Refusal::why)
                .contains("Its endpoints belong to cluster 181c969f82c4656, but I expect b.");
    }

    /// Two clusters share three hosts, and each host shows the etcd of the healthy one.
    @Test
    void logs_of_another_cluster_on_the_hosts_of_one_that_is_silent_are_not_touched() {
        assertThat(ClusterIdGuard.findRefusal(silent().state().withLineage(OTHER)))
                .map(Refusal::why)
                .contains("10.0.1.1 has data of cluster 181c969f82c4656, but I expect b.");
    }

    @Test
    void its_own_logs_and_those_of_a_cluster_that_we_never_knew_are_worked_on() {
        assertThat(ClusterIdGuard.findRefusal(silent().state().withLineage(Lineage.of(Scene.CLUSTER))))
                .isEmpty();
        assertThat(ClusterIdGuard.findRefusal(silent().state())).isEmpty();
    }
}
