package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.deploy.statefulset.RecordedKubernetes;
import dev.quorate.deploy.statefulset.WritableKubernetes;
import dev.quorate.kubernetes.PodHosts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RepairsAllowedTest {
    private final WritableKubernetes api = new WritableKubernetes("healthy");

    @Test
    void one_line_says_whether_repairs_are_allowed() {
        var allowed = observe(api.hosts(), "etcd-0");
        var barred = observe(new RecordedKubernetes("healthy").hosts(new SettableClock(Instant.EPOCH)), "etcd-1");
        assertThat(describe(allowed)).startsWith("ok").contains("repairs are allowed;");
        assertThat(describe(barred)).startsWith("ok").contains("not allowed", "apply quorate-repair-role.yaml");
        assertThat(describe(allowed, barred)).startsWith("warn").contains("but not for etcd-1");
        assertThat(describe()).startsWith("warn").contains("I cannot tell");
    }

    private static HostView observe(PodHosts hosts, String pod) {
        return hosts.observe(RecordedKubernetes.addressOf(pod), Optional.empty(), Duration.ofSeconds(30));
    }

    private static String describe(HostView... pods) {
        var seen = new ClusterState(
                new ClusterName("main"),
                Instant.EPOCH,
                List.of(),
                List.of(pods),
                List.of(),
                Map.of(),
                Optional.empty());
        return new RepairReadinessCheck(seen).describeStatefulSet().format();
    }
}
