package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("programs")
final class UnresolvedPodsTest {
    @Test
    void theAdviceIsAPortForwardAndNoRepairOfDns() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.loseNames();

        assertThat(cluster.diagnose().text())
                .contains("I cannot resolve", "connect: port-forward")
                .doesNotContain("resolv.conf");
    }
}
