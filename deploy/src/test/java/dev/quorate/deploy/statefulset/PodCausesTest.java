package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.pod.EmptyStartCause;
import dev.quorate.core.detect.warnings.RecentWarnings;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which cause `diagnose` names for a pod.
@Tag("programs")
final class PodCausesTest {
    private static final String CONTAINER = "/status/containerStatuses/0";

    @ParameterizedTest
    @CsvSource({
        "wiped, etcd-1, data-wiped",
        "removed, etcd-1, data-of-removed-member",
        "damaged, etcd-1, database-damaged",
        "damaged-wal, etcd-1, wal-damaged",
        "unbound-claim, etcd-1, pod-claim-unbound",
        "unmountable-volume, etcd-1, pod-volume-unattached",
        "lost-node, etcd-1, pod-node-lost",
        "lost-node-evicted, etcd-1, pod-node-lost",
        "liveness, etcd-1, pod-killed-by-probe",
        "image, etcd-1, pod-image-unavailable",
        "stuck-rollout, etcd-2, pod-rollout-stuck"
    })
    void namesOneCauseForEachRecordedFault(String fault, String broken, String code) {
        var answer = new RecordedCluster(fault).diagnose();

        assertThat(ScriptedEtcd.PODS)
                .allSatisfy(pod ->
                        assertThat(answer.causesIn(pod)).isEqualTo(pod.equals(broken) ? List.of(code) : List.of()));
        assertThat(answer.text())
                .containsOnlyOnce(answer.finding(code).summary())
                .contains("kubectl");
        assertThat(answer.script().contains("member add"))
                .isEqualTo(answer.finding(code).layer() == Layer.DATA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy", "killed"})
    void findsNothingInPodsThatWork(String recording) {
        var answer = new RecordedCluster(recording).diagnose();

        assertThat(answer.findings())
                .allMatch(one -> Findings.isAboutSnapshots(one) || one.code().equals(RecentWarnings.CODE));
        // Before its kill, that cluster had run out of space.
        assertThat(answer.text().contains("exceeded backend quota")).isEqualTo(recording.equals("killed"));
        assertThat(RecentWarnings.isAmong(answer.findings())).isEqualTo(recording.equals("killed"));
        assertThat(answer.shell()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"mid-rollout, etcd-2", "mid-rollout-2, etcd-1"})
    void advisesOnlyToWaitDuringACorrectRollingUpdate(String recording, String pod) {
        var answer = new RecordedCluster(recording).diagnose();

        assertThat(answer.causesIn(pod)).containsExactly("pod-starting");
        assertThat(answer.findings()).noneMatch(finding -> finding.layer() == Layer.DATA);
        assertThat(answer.shell()).isEmpty();
    }

    @Test
    void advisesOnlyToWaitForAPodThatHasBecomeReadySinceItRefusedTheBot() {
        var cluster = new RecordedCluster("healthy");
        var now = cluster.api.recordedAt().toString();
        cluster.etcd.silence(Silence.REFUSED, MIDDLE);
        cluster.editPod(MIDDLE, pod -> {
            pod.withObject("/metadata").put("creationTimestamp", now);
            var container = pod.withObject("/status/containerStatuses/0");
            container.remove("lastState");
            container.withObject("/state/running").put("startedAt", now);
        });

        assertThat(cluster.diagnose().causesIn(MIDDLE)).containsExactly("pod-starting");
    }

    @Test
    void takesBackATemplateThatEtcdRefusesAlthoughNoOlderPodAnswers() {
        var answer = silenceOlderPods().diagnose();

        assertThat(answer.causesIn("etcd-2")).containsExactly("pod-rollout-stuck");
        assertThat(answer.script())
                .containsSubsequence("rollout undo", "delete pod etcd-2")
                .doesNotContain("wait --for");
    }

    @Test
    void goesBackToNoOldTemplateThatCouldHarmTheData() {
        var updatedByHand = silenceOlderPods();
        updatedByHand.api.edit(
                "statefulset",
                set -> set.withObject("/spec").putObject("updateStrategy").put("type", "OnDelete"));
        var otherExit = silenceOlderPods();
        List.of("log-etcd-2", "previous-etcd-2")
                .forEach(log -> otherExit.api.replace(
                        log, otherExit.api.read(log).replace("flag provided but not defined", "panic: unknown")));

        assertThat(List.of(updatedByHand, otherExit, silenceOlderPods().useEmptyDir()))
                .allSatisfy(cluster -> assertThat(cluster.diagnose().text()).doesNotContain("rollout undo"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an empty volume, 1, 7, true",
        "a member that has its data, 7, 7, false",
        "a first installation whose peers cannot connect, 1, 1, false"
    })
    void holdsAPodWithoutQuorumOnlyIfItHasLostItsData(String name, int term, int otherTerm, boolean isEmpty) {
        var cluster = silenceOlderPods();
        Map.of("etcd-0", term, MIDDLE, otherTerm)
                .forEach((pod, logTerm) ->
                        cluster.api.replace("log-" + pod, """
                            %s {"level":"info","logger":"raft","msg":"ee8c6e2be3197b13 [logterm: %d, index: 3] sent \
                            MsgPreVote request to e6ee9f5035e2e508 at term %2$d"}
                            """.formatted(cluster.api.recordedAt(), logTerm)));

        var answer = cluster.diagnose();

        assertThat(answer.causesIn("etcd-0").contains("pod-started-empty"))
                .as(name)
                .isEqualTo(isEmpty);
        assertThat(answer.script()).contains(isEmpty ? "patch pod etcd-0" : "rollout undo");
        assertThat(answer.text()).doesNotContain("Does it still have its data?");
    }

    @Test
    void doubtsTheDataOfASilentPodOnlyIfItHasStartedSinceTheLastQuorum() {
        var question = "Does it still have its data?";

        assertThat(silenceOlderPods().diagnose().text()).contains(question);
        assertThat(silenceOlderPods().rememberQuorum().diagnose().text()).doesNotContain(question);
    }

    @Test
    void startsNoMemberBesideACrashingEmptyPodOnceNoPeerAnswers() {
        var cluster = new RecordedCluster("wiped");
        assertThat(findObjectionToStart(cluster.observe())).isEmpty();

        cluster.etcd.silence(Silence.REFUSED, "etcd-0");
        cluster.etcd.silence(Silence.REFUSED, "etcd-2");

        assertThat(findObjectionToStart(cluster.observe())).containsInstanceOf(StartVerdict.Unsafe.class);
    }

    @Test
    void startsNoMemberBesideASilentPodWhoseLogShowsNoElection() {
        assertThat(findObjectionToStart(silenceOlderPods().observe())).containsInstanceOf(StartVerdict.Unknown.class);
    }

    private static RecordedCluster silenceOlderPods() {
        var cluster = new RecordedCluster("stuck-rollout");
        cluster.etcd.silence(Silence.TIMEOUT, "etcd-0");
        cluster.etcd.silence(Silence.TIMEOUT, MIDDLE);
        return cluster;
    }

    @Test
    void doublesTheLimitOfAnOomKilledPodBeforeAnyOtherPodRestarts() {
        var answer = crash(killForMemory(1)).diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-oom-killed");
        assertThat(answer.script())
                .containsSubsequence("OnDelete", "--limits=memory=1024Mi", "delete pod etcd-1", "RollingUpdate");
    }

    @Test
    void onlyNotesOneOomKillOfAMemberThatIsUpAgain() {
        var answer = killForMemory(1).diagnose();

        assertThat(answer.finding("pod-oom-killed").severity()).isEqualTo(Severity.NOTE);
        assertThat(answer.shell()).isEmpty();
    }

    @Test
    void warnsOfRepeatedOomKillsBetweenTwoOfThem() {
        var answer = killForMemory(5).diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-oom-killed");
        assertThat(answer.text()).contains("--limits=memory=1024Mi");
    }

    @Test
    void blamesNeitherMemoryNorAProbeForAPlainSigkill() {
        var answer = crash(new RecordedCluster("killed")).diagnose();

        assertThat(answer.causesIn(MIDDLE)).hasSize(1).doesNotContain("pod-oom-killed", "pod-killed-by-probe");
        assertThat(answer.script()).doesNotContain("member remove");
    }

    @Test
    void deletesThePodOfALostNodeOnlyAfterAQuestionAndKeepsItsClaim() {
        var answer = new RecordedCluster("lost-node").diagnose();

        assertThat(answer.finding("pod-node-lost").cures()).singleElement().isInstanceOf(Cure.Choice.class);
        assertThat(answer.script())
                .containsSubsequence("taint node node2", "delete pod etcd-1 --force")
                .doesNotContain("pvc");
    }

    @Test
    void keepsALocalVolumeBeforeItGivesUpTheClaim() {
        var answer = strandOnLocalVolume().diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-unschedulable");
        assertThat(answer.script())
                .containsSubsequence("member remove", "patch pv disk-2", "Retain", "delete pvc data-etcd-1");
    }

    @Test
    void printsTheRepairIfTheLogIsNewerThanTheStatus() {
        var cluster = new RecordedCluster("wiped");
        cluster.api.edit("pod-etcd-1", pod -> {
            var container = pod.withObject("/status/containerStatuses/0").put("restartCount", 0);
            container.remove("lastState");
            container.putObject("state").putObject("waiting").put("reason", "ContainerCreating");
        });
        cluster.etcd.silence(Silence.REFUSED, MIDDLE);

        assertThat(cluster.diagnose().script()).contains("member add --learner NEW --peer-urls=https://etcd-1.");
    }

    @Test
    void givesUpNoClaimWithoutAQuorumUnderAnAlarmOrAfterALossOfWrites() {
        var alarmed = strandOnLocalVolume();
        alarmed.etcd.raise(Alarm.Kind.UNKNOWN);
        var withoutQuorum = strandOnLocalVolume();
        withoutQuorum.etcd.silence(Silence.REFUSED, "etcd-2");

        assertThat(List.of(
                        withoutQuorum.diagnose(),
                        alarmed.diagnose(),
                        strandOnLocalVolume().loseWrites().diagnose()))
                .allSatisfy(answer -> {
                    assertThat(answer.causesIn(MIDDLE)).contains("pod-unschedulable");
                    assertThat(answer.script()).doesNotContain("delete pvc");
                });
    }

    @Test
    void scalesUpAStatefulSetThatHasFewerPodsThanMembers() {
        var cluster = new RecordedCluster("healthy");
        cluster.api
                .edit("statefulset", set -> set.withObject("/spec").put("replicas", 2))
                .fail("pod-etcd-2", Kind.NOT_FOUND);
        cluster.etcd.silence(Silence.REFUSED, "etcd-2");

        var answer = cluster.diagnose();
        assertThat(answer.causesIn("etcd-2")).containsExactly("pod-missing");
        assertThat(answer.script()).contains("scale statefulset etcd --replicas=3");

        cluster.etcd.remove("etcd-2");
        var afterRemoval = cluster.diagnose();
        assertThat(afterRemoval.causesIn("etcd-2")).isEmpty();
        assertThat(afterRemoval.script()).doesNotContain("scale", "member add");
    }

    @ParameterizedTest
    @CsvSource({"5, Wait a minute", "45, Parallel", "600, Parallel"})
    void endsTheDeadlockOfOrderedReadyOnceTheFirstPodHadTimeToGetReady(int seconds, String advice) {
        var cluster = new RecordedCluster("healthy");
        var started = cluster.api.recordedAt().minusSeconds(seconds).toString();
        cluster.api
                .edit("statefulset", set -> set.withObject("/spec").put("podManagementPolicy", "OrderedReady"))
                .fail("pod-etcd-1", Kind.NOT_FOUND)
                .fail("pod-etcd-2", Kind.NOT_FOUND);
        cluster.editPod("etcd-0", pod -> {
            pod.withObject("/metadata").put("creationTimestamp", started);
            pod.withObject("/status/conditions/2").put("status", "False");
            pod.withObject("/status/conditions/3").put("status", "False");
            pod.withObject(CONTAINER)
                    .put("ready", false)
                    .withObject("/state/running")
                    .put("startedAt", started);
        });
        cluster.etcd.silence(Silence.REFUSED, MIDDLE, "etcd-2");
        cluster.etcd.silence(Silence.TIMEOUT, "etcd-0");

        var answer = cluster.diagnose();
        assertThat(answer.text()).contains(advice).doesNotContain("Do not start");
        assertThat(answer.codes()).doesNotContain("down-cause-unknown");
    }

    private static RecordedCluster killForMemory(int restarts) {
        return new RecordedCluster("killed")
                .editContainers(
                        container -> container.withObject("/resources/limits").put("memory", "512Mi"))
                .editPod(
                        MIDDLE,
                        pod -> pod.withObject(CONTAINER)
                                .put("restartCount", restarts)
                                .withObject("/lastState/terminated")
                                .put("reason", "OOMKilled"));
    }

    private static RecordedCluster crash(RecordedCluster cluster) {
        cluster.etcd.silence(Silence.REFUSED, MIDDLE);
        return cluster.editPod(MIDDLE, pod -> {
            pod.withObject("/status/conditions/2").put("status", "False");
            pod.withObject("/status/conditions/3").put("status", "False");
            pod.withObject(CONTAINER)
                    .put("ready", false)
                    .putObject("state")
                    .putObject("waiting")
                    .put("reason", "CrashLoopBackOff");
        });
    }

    /// The pod that follows one whose node was lost.
    private static RecordedCluster strandOnLocalVolume() {
        var cluster = new RecordedCluster("unbound-claim");
        cluster.api.replace("claim-etcd-1", new RecordedKubernetes("healthy").read("claim-etcd-1"));
        return cluster.editPod(
                MIDDLE,
                pod -> pod.withObject("/status/conditions/0")
                        .put(
                                "message",
                                "0/4 nodes are available: 3 node(s) didn't match PersistentVolume's node affinity."));
    }

    private static Optional<StartVerdict> findObjectionToStart(ClusterState seen) {
        return EmptyStartCause.findObjectionToStart(
                StartRequest.toRejoin(seen.addresses().getFirst(), seen), seen);
    }
}
