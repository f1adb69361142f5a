package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Verdict;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Target;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `check reboot`, `logs` and `defragment`, for members that people name by their pod or their node.
@Tag("programs")
final class PodQuestionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"node2", "etcd-1"})
    void allowsTheRebootOfANodeWithOneMember(String name) {
        assertThat(checkReboot(new RecordedCluster("healthy"), name, Verdict.HEALTHY))
                .contains("node2", "quiet member etcd-1");
    }

    @Test
    void allowsOnlyTheRebootOfTheNodeWhoseMemberIsDown() {
        var cluster = new RecordedCluster("image");

        assertThat(checkReboot(cluster, "node3", Verdict.UNHEALTHY)).contains("quorum", MIDDLE);
        assertThat(checkReboot(cluster, "node2", Verdict.HEALTHY)).contains("node2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node2", "etcd-2"})
    void refusesTheRebootOfANodeWithTwoMembers(String name) {
        var cluster = new RecordedCluster("healthy")
                .editPod("etcd-2", pod -> pod.withObject("/spec").put("nodeName", "node2"));

        assertThat(checkReboot(cluster, name, Verdict.UNHEALTHY)).contains("node2", "quorum");
    }

    @Test
    void listsThePodsAndTheirNodesForAnUnknownNode() {
        assertThat(checkReboot(new RecordedCluster("healthy"), "node9", Verdict.UNHEALTHY))
                .contains("etcd-1 on node2");
    }

    @Test
    void refusesARebootThatWouldCostAMemberItsData() {
        assertThat(checkReboot(new RecordedCluster("healthy").useEmptyDir(), "node2", Verdict.UNHEALTHY))
                .contains("emptyDir");
    }

    @Test
    void refusesARebootWhileAnotherPodCannotBeRead() {
        var cluster = new RecordedCluster("healthy");
        cluster.api.fail("pod-etcd-2", Kind.THROTTLED);

        assertThat(checkReboot(cluster, "node2", Verdict.UNHEALTHY)).contains("THROTTLED");
    }

    @Test
    void showsTheLogOfAPodByItsName() {
        var report = new RecordedCluster("wiped").ask("logs", Optional.of(new Target(MIDDLE)));

        assertThat(report.rows())
                .anyMatch(row -> row.style() == Report.Style.QUOTE && row.text().contains("already been bootstrapped"));
    }

    @Test
    void defragmentsOnlyWithinThePatienceOfTheLivenessProbe() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.fill(100L << 20);
        assertThat(cluster.plan("defragment cluster")).isInstanceOf(Plan.class);

        cluster.etcd.fill(2L << 30);
        assertThat(cluster.refuse("defragment cluster").text()).contains("liveness probe", "failureThreshold");

        cluster.editContainers(
                container -> container.withObject("/livenessProbe").put("failureThreshold", 60));
        assertThat(cluster.plan("defragment cluster")).isInstanceOf(Plan.class);
    }

    private static String checkReboot(RecordedCluster cluster, String name, Verdict expected) {
        var report = cluster.ask("check reboot", Optional.of(new Target(name)));
        assertThat(report.verdict()).as(report.text()).isEqualTo(expected);
        return report.text();
    }
}
