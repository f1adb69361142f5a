package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Charts and volumes that lose data by themselves, and operators that repair by themselves.
@Tag("programs")
final class PodRisksTest {
    private static final String SCRIPTS = "bitnami-deletes-data";
    private static final String NOT_DURABLE = "pod-data-not-durable";

    @Test
    void acceptsBitnamiWithoutItsHookAndItsDisasterRecovery() {
        var cluster = new RecordedCluster("healthy").useBitnami().setVariable("ETCD_DISASTER_RECOVERY", "no");

        assertThat(cluster.diagnose().findings()).allMatch(Findings::isAboutSnapshots);
        assertThat(cluster.refuse("restart members").script()).contains("rollout restart statefulset etcd");
    }

    @Test
    void warnsOnceOfBitnamisHook() {
        var cluster =
                new RecordedCluster("healthy").allowRepairs().useBitnami().setHookScript(RecordedCluster.REMOVING_HOOK);

        assertThat(cluster.diagnose().codes()).containsOnlyOnce(SCRIPTS);
        assertNoRestart(cluster, "removeMemberOnContainerTermination");
    }

    @Test
    void takesBitnamisDisasterRecoveryForCriticalOnlyWithoutAQuorum() {
        var cluster = new RecordedCluster("healthy").useBitnami().setVariable("ETCD_DISASTER_RECOVERY", "yes");
        assertThat(cluster.diagnose().finding(SCRIPTS).severity()).isEqualTo(Severity.NOTE);

        cluster.etcd.silence(Silence.REFUSED, MIDDLE, "etcd-2");
        var answer = cluster.diagnose();
        assertThat(answer.finding(SCRIPTS).severity()).isEqualTo(Severity.CRITICAL);
        assertThat(answer.text()).contains(answer.finding(SCRIPTS).summary());
        assertThat(answer.script() + cluster.refuse("restart member etcd-1").script())
                .doesNotContain("delete pod");
    }

    @Test
    void expectsThatBitnamisHookHasRemovedTheMemberOfAHeldPod() {
        var script = new RecordedCluster("damaged")
                .useBitnami()
                .addPreStopHook()
                .diagnose()
                .script();

        assertThat(script)
                .contains("member_removal.log")
                .contains("*'member not found'*) [[ $* != *' member remove '* ]] || return 0");
    }

    @Test
    void restartsNoPodWhoseDataIsOnAnEmptyDir() {
        var cluster = new RecordedCluster("healthy").useEmptyDir();

        assertThat(cluster.diagnose().codes()).contains(NOT_DURABLE);
        assertNoRestart(cluster, "emptyDir");
    }

    @Test
    void keepsTheVolumeOfADeletedClaim() {
        var answer = new RecordedCluster("healthy").deleteClaim().diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly(NOT_DURABLE);
        assertThat(answer.text()).containsSubsequence("patch pv disk-2", "Retain");
    }

    @Test
    void restartsNoPodWhoseClaimIsDeleted() {
        assertNoRestart(new RecordedCluster("healthy").deleteClaim(), "claim of etcd-1");
        assertThat(new RecordedCluster("liveness")
                        .deleteClaim()
                        .refuse("restart member etcd-1")
                        .text())
                .contains("claim of etcd-1")
                .doesNotContain("delete pod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"damaged", "liveness"})
    void removesTheMemberAndKeepsTheVolumeBeforeADownPodLosesItsDeletedClaim(String fault) {
        var cluster = new RecordedCluster(fault).deleteClaim();
        var answer = cluster.diagnose();

        assertThat(answer.text()).contains("claim of etcd-1 was deleted");
        assertThat(answer.script())
                .containsSubsequence("member remove", "Retain", "delete pod etcd-1")
                .containsOnlyOnce("delete pod")
                .doesNotContain("member add");

        cluster.etcd.silence(Silence.REFUSED, "etcd-2");
        assertThat(cluster.diagnose().script()).contains("Retain").doesNotContain("delete pod");
    }

    @Test
    void setsNoDataAsideOnAVolumeWhoseClaimIsDeleted() {
        var answer = new RecordedCluster("damaged").deleteClaim().refuse("replace member etcd-1");

        assertThat(answer.script())
                .containsSubsequence("member remove", "Retain", "delete pod etcd-1")
                .doesNotContain("member add");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost-node", "lost-node-evicted"})
    void keepsTheVolumeOfADeletedClaimBeforeItForcesAPodOffALostNode(String fault) {
        assertThat(new RecordedCluster(fault).deleteClaim().diagnose().script())
                .containsSubsequence("Retain", "delete pod etcd-1 --force");
    }

    @Test
    void changesNoTemplateOfPodsWhoseDataIsOnAnEmptyDir() {
        var answer = new RecordedCluster("liveness").useEmptyDir().diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-killed-by-probe");
        assertThat(answer.shell()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "removed", "damaged", "lost-node", "liveness", "image", "stuck-rollout"})
    void leavesEachFaultToTheOperatorThatOwnsTheStatefulSet(String fault) {
        assertLeftToOperator(own(new RecordedCluster(fault)).diagnose());
    }

    @Test
    void leavesALostQuorumToTheOperator() {
        assertLeftToOperator(own(new RecordedCluster("wiped").spreadFault()).diagnose());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replace member etcd-1",
                "restart member etcd-1",
                "restart members",
                "stop member etcd-1",
                "remove member etcd-1",
                "promote member etcd-1",
                "recover cluster from etcd-0",
                "restore cluster from latest"
            })
    void leavesEachRequestToTheOperator(String command) {
        var cluster = own(new RecordedCluster("healthy"));
        cluster.etcd.list(MIDDLE, command.startsWith("promote"));

        assertLeftToOperator(cluster.refuse(command));
    }

    private static void assertNoRestart(RecordedCluster cluster, String reason) {
        assertThat(List.of("restart member etcd-1", "restart members"))
                .allSatisfy(command -> assertThat(cluster.refuse(command).text())
                        .contains(reason)
                        .doesNotContain("delete pod", "rollout restart"));
    }

    private static void assertLeftToOperator(Answer answer) {
        assertThat(answer.text()).contains("EtcdCluster main");
        assertThat(answer.shell())
                .isNotEmpty()
                .allMatch(line -> line.matches("kubectl .*\\b(get|describe|logs) [^;|&]*"));
        assertThat(answer.findings()).flatMap(Finding::commands).noneMatch(command -> command.contains(" member"));
    }

    private static RecordedCluster own(RecordedCluster cluster) {
        cluster.api.edit(
                "statefulset",
                set -> set.withArray("/metadata/ownerReferences")
                        .addObject()
                        .put("kind", "EtcdCluster")
                        .put("name", "main")
                        .put("controller", true));
        return cluster;
    }
}
