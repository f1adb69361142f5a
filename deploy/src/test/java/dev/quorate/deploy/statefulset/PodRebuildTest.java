package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.care.RestartMembers;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// When the commands for a recovery or a restore are printed, and in which order they act. The lab's stories
/// `lost-quorum` and `restore` run them.
@Tag("programs")
final class PodRebuildTest {
    private static final String RECOVER = "recover cluster from etcd-0";
    private static final String RESTORE = "restore cluster from latest";
    private static final String FORCE = "ETCD_FORCE_NEW_CLUSTER";
    private static final String TOOL = "\"snapshot\", \"restore\"";
    private static final String SHA256 = "ab".repeat(32);

    @Test
    void holdsTheEmptyPodsBeforeTheSurvivorAndCopiesItsData() {
        var cluster = wipeTwo();

        assertThat(List.of(cluster.diagnose(), cluster.refuse(RECOVER))).allSatisfy(answer -> {
            assertThat(answer.text())
                    .contains("Writes that never reached etcd-0", "may be lost too", "No second person")
                    .doesNotContain("are kept");
            assertThat(answer.script())
                    .containsSubsequence(
                            "q_stopped etcd-1",
                            "q_stopped etcd-2",
                            "q_stopped etcd-0",
                            "compare etcd-1",
                            "run q_has_data etcd-0",
                            "cp -a",
                            FORCE,
                            "ETCD_SNAPSHOT_COUNT",
                            "delete pod etcd-0",
                            "NEW --peer-urls=https://etcd-1.",
                            "delete pod etcd-1",
                            "NEW --peer-urls=https://etcd-2.")
                    .doesNotContain("patch statefulset");
        });
    }

    @Test
    void overridesAFlagWithAFlag() {
        var cluster = wipeTwo()
                .editContainers(container -> container.withArray("/command").add("--snapshot-count=10000"));

        assertThat(cluster.refuse(RECOVER).script())
                .contains("--snapshot-count=1\"")
                .doesNotContain("ETCD_SNAPSHOT_COUNT");
    }

    @Test
    void recoversFromNoEmptyPod() {
        var answer = wipeTwo().refuse("recover cluster from etcd-1");

        assertThat(answer.text()).contains("has no etcd data");
        assertThat(answer.shell()).isEmpty();
    }

    @Test
    void givesUpAPodThatMayHaveDataOnlyByName() {
        var cluster = new RecordedCluster("lost-node");
        cluster.editPod("etcd-1", lost -> cluster.editPod("etcd-2", pod -> pod.set("status", lost.get("status"))));
        cluster.etcd.silence(Silence.TIMEOUT, "etcd-2");

        assertThat(cluster.refuse(RECOVER).text())
                .contains("only if you know that the hosts are off")
                .doesNotContain(FORCE);
        assertThat(cluster.refuse(RECOVER + " lost etcd-1").text()).doesNotContain(FORCE);
        var answer = cluster.refuse(RECOVER + " lost etcd-1,etcd-2");
        assertThat(answer.text()).contains("You declared etcd-1", "still serving clients");
        assertThat(answer.script()).contains(FORCE, "set image pod/etcd-1").doesNotContain("q_stopped etcd-1");
    }

    @Test
    void advisesNeitherARestoreNorAReleaseAfterARecoveryThatFailedHalfWay() {
        var cluster = saveSnapshot(holdAll(wipeTwo()));

        assertThat(cluster.diagnose().text()).contains(FORCE).doesNotContain(TOOL, "`abort`");
        assertThat(cluster.ask("diagnose", Optional.empty()).text()).doesNotContain("Delete the pod", FORCE);
    }

    @Test
    void releasesNoPodAfterARestoreThatFailedHalfWay() {
        var answer = holdAll(new RecordedCluster("healthy")).diagnose();

        assertThat(answer.text()).contains("Delete no held pod");
        assertThat(answer.script()).doesNotContain("delete pod");
    }

    @Test
    void advisesToRejoinAHeldPodFromTheOnlyMember() {
        var cluster = holdAll(wipeTwo()).editPod("etcd-0", pod -> setImage(pod, "etcd"));
        cluster.etcd.start("etcd-0");
        List.of("etcd-1", "etcd-2").forEach(cluster.etcd::remove);

        assertThat(cluster.diagnose().text())
                .contains("member add --learner NEW --peer-urls=https://etcd-1.")
                .doesNotContain("Prepare other hosts", "out of `endpoints`");
    }

    @Test
    void restoresBesideTheDataBeforeItHoldsAnyPod() {
        var answer = saveSnapshot(new RecordedCluster("healthy")).refuse(RESTORE);

        assertThat(answer.text())
                .contains(
                        "All writes since the snapshot",
                        "3 h old",
                        "revision 100",
                        "stop etcd-0",
                        "new id, so ask `diagnose`");
        assertThat(answer.script())
                .containsSubsequence(
                        "snapshot='/my snapshots/one.db'",
                        SHA256,
                        "--bump-revision",
                        "--mark-compacted",
                        "set image",
                        "set image",
                        "set image",
                        "mv $f",
                        "delete pod etcd-0",
                        "mv $f",
                        "NEW --peer-urls=https://etcd-1.");
    }

    @ParameterizedTest
    @CsvSource({"v3.5.10, true", "v3.5.9, false", "latest, false"})
    void raisesTheRevisionOnlyWithAnImageThatIsKnownToHaveThatFlag(String tag, boolean raises) {
        var cluster = saveSnapshot(wipeTwo()).editContainers(container -> container.put("image", "etcd:" + tag));
        cluster.etcd.silence(Silence.REFUSED, "etcd-0");

        var answer = cluster.refuse(RESTORE);

        assertThat(answer.script()).contains(TOOL);
        assertThat(answer.script().contains("--bump-revision")).isEqualTo(raises);
        assertThat(answer.text().contains("revision goes back")).isEqualTo(!raises);
    }

    @Test
    void printsNoPlanThatTheRunnerWouldHalt() {
        var restart = new RestartMembers();
        var stopsTheLeader = new BuiltInRunbook(restart.name(), "restart members", restart.summary()) {
            @Override
            public PodFit fitOnPods(Ask ask, ClusterState seen) {
                return PodFit.CHANGES_PODS;
            }

            @Override
            public Planned plan(Ask ask, ClusterState seen) {
                var plan = (Plan) restart.plan(ask, seen);
                return plan.withSteps(plan.steps().stream()
                        .filter(step -> !(step.action() instanceof Action.MoveLeader))
                        .toList());
            }
        };

        assertThat(new RecordedCluster("healthy").plan("restart members", List.of(stopsTheLeader)))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.why()).contains("would halt", "is the leader"));
    }

    @Test
    void restoresWithoutALostNodeOnlyByName() {
        var cluster = saveSnapshot(new RecordedCluster("lost-node"));

        assertThat(cluster.adviseAfter(RESTORE).text())
                .contains("may have newer data", "from one.db lost etcd-1")
                .doesNotContain(TOOL);
        assertThat(cluster.refuse(RESTORE + " lost etcd-1").script())
                .contains(TOOL, "set image pod/etcd-1")
                .doesNotContain("q_sh etcd-1");
    }

    @Test
    void asksWhatLatestMeansIfTheNewestSnapshotIsFromAfterALoss() {
        var cluster = new RecordedCluster("healthy");
        var now = cluster.api.recordedAt();
        var known = Provenance.OF_A_PLAN.from(ScriptedEtcd.CLUSTER);
        cluster.etcd.keep(
                Snapshot.of(now.minus(Duration.ofHours(1)), "/after.db", 1 << 20, SHA256, 200)
                        .withProvenance(known),
                Snapshot.of(now.minus(Duration.ofHours(3)), "/before.db", 1 << 20, SHA256, 100)
                        .withProvenance(known.heldBeforeBreak("the cluster lost data")));

        assertThat(cluster.adviseAfter(RESTORE).text())
                .containsSubsequence("could mean two things", "from before.db", "from after.db")
                .doesNotContain(TOOL);
        assertThat(cluster.refuse("restore cluster from before.db").script()).contains("/before.db", TOOL);
    }

    @Test
    void printsNoRestoreOfAnEarlierSnapshotForAMomentThatIsNotReplayed() {
        var cluster = new RecordedCluster("healthy");
        var at = cluster.api.recordedAt().minus(Duration.ofHours(3));
        cluster.logChangesSince(Snapshot.of(at, "/base.db", 1 << 20, SHA256, 100));

        assertThat(cluster.refuse("restore cluster from 300").text())
                .contains("Ask `restore cluster from 300`")
                .doesNotContain(TOOL);
        assertThat(cluster.allowRepairs().plan("restore cluster from 300"))
                .isInstanceOfSatisfying(
                        Plan.class,
                        plan -> assertThat(plan.remarkTexts()).contains("The data goes back to revision 300."));
    }

    @Test
    void restoresNoSnapshotThatItLacks() {
        assertThat(saveSnapshot(wipeTwo())
                        .refuse("restore cluster from other.db")
                        .text())
                .contains("I have no verified snapshot `other.db`")
                .doesNotContain(TOOL);
    }

    @Test
    void advisesARecoveryFromAnUnreadVolumeBesideAQuorumThatHasLostWrites() {
        var cluster = saveSnapshot(new RecordedCluster("removed").loseWrites());

        assertThat(cluster.diagnose().text())
                .containsAnyOf("recover cluster from etcd-1", FORCE)
                .doesNotContain(TOOL);
        assertThat(cluster.refuse("recover cluster from etcd-1").script())
                .containsSubsequence(
                        "q_stopped etcd-1",
                        "'the running cluster' 'echo 500'",
                        "q_revision etcd-1",
                        "set image pod/etcd-0",
                        FORCE);
    }

    @Test
    void showsAnUnreadHookBeforeItStopsAQuorum() {
        var cluster = saveSnapshot(new RecordedCluster("healthy").useBitnami().addPreStopHook());

        assertThat(cluster.refuse(RESTORE).text()).containsSubsequence("cat /opt/bitnami", "Go on only if", TOOL);
    }

    @Test
    void printsNoPathThatAShellWouldInterpret() {
        var answer = wipeTwo().addFlag("--data-dir=/var/lib/etcd/my data").refuse(RECOVER);

        assertThat(answer.text()).contains("unusual characters");
        assertThat(answer.shell()).isEmpty();
    }

    @Test
    void leavesTheRebuildToAnOperator() {
        var cluster = saveSnapshot(wipeTwo())
                .editDocument(
                        "statefulset",
                        set -> set.withArray("/metadata/ownerReferences")
                                .addObject()
                                .put("kind", "EtcdCluster")
                                .put("name", "main")
                                .put("controller", true));

        assertThat(List.of(cluster.refuse(RECOVER), cluster.allowRepairs().refuse(RESTORE)))
                .allSatisfy(answer -> assertThat(answer.text())
                        .contains("An operator manages")
                        .doesNotContain(PodTemplate.HELD_IMAGE));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("listMisfits")
    void onlyHoldsTheEmptyPodsIfTheCommandsDoNotFit(String reason, Consumer<RecordedCluster> change) {
        var cluster = saveSnapshot(wipeTwo());
        change.accept(cluster);

        assertThat(List.of(cluster.refuse(RECOVER), cluster.refuse(RESTORE)))
                .allSatisfy(answer -> assertThat(answer.text())
                        .contains(reason, "patch pod etcd-1", "patch pod etcd-2")
                        .doesNotContain("patch pod etcd-0", "delete pod etcd-0", "delete pod etcd-2", "q_beside"));
    }

    static Stream<Arguments> listMisfits() {
        return Stream.of(
                misfit(
                        "a script starts",
                        cluster -> cluster.setCommand("/scripts/start.sh", "--data-dir=/var/lib/etcd/data")),
                misfit("on which volume", cluster -> cluster.setCommand("sh", "-c", "exec etcd")),
                misfit("emptyDir", RecordedCluster::useEmptyDir),
                misfit("was deleted", RecordedCluster::deleteClaim),
                misfit("wal-dir", cluster -> cluster.setVariable("ETCD_WAL_DIR", "/wal")),
                misfit(
                        "subPath",
                        cluster -> cluster.editContainers(container ->
                                container.withObject("/volumeMounts/0").put("subPath", "etcd"))),
                misfit("OrderedReady", editSet("/spec", "podManagementPolicy", "OrderedReady")),
                misfit("A rollout of the StatefulSet is pending", editSet("/status", "updateRevision", "etcd-next")));
    }

    private static Arguments misfit(String reason, Consumer<RecordedCluster> change) {
        return Arguments.of(reason, change);
    }

    private static Consumer<RecordedCluster> editSet(String part, String key, String value) {
        return cluster ->
                cluster.api.edit("statefulset", set -> set.withObject(part).put(key, value));
    }

    private static RecordedCluster wipeTwo() {
        return new RecordedCluster("wiped").spreadFault();
    }

    private static RecordedCluster holdAll(RecordedCluster cluster) {
        for (var name : ScriptedEtcd.PODS) {
            cluster.editPod(name, pod -> setImage(pod, PodTemplate.HELD_IMAGE));
            cluster.etcd.silence(Silence.REFUSED, name);
        }
        return cluster;
    }

    private static void setImage(ObjectNode pod, String image) {
        pod.withObject("/spec/containers/0").put("image", image);
    }

    private static RecordedCluster saveSnapshot(RecordedCluster cluster) {
        var at = cluster.api.recordedAt().minus(Duration.ofHours(3));
        cluster.etcd.keep(Snapshot.of(at, "/my snapshots/one.db", 1 << 20, SHA256, 100));
        return cluster;
    }
}
