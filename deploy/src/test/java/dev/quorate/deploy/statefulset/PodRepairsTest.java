package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.plan.Plan;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// When the commands that make a pod a new member are printed, and when they are withheld.
@Tag("programs")
@Tag("slow")
final class PodRepairsTest {
    private static final String REPLACE = "replace member etcd-1";
    private static final String HOLD = "HELD-FOR-REPAIR";
    private static final String REMOVE = "member remove " + ScriptedEtcd.idOf(MIDDLE);
    private static final String ADD = "member add --learner NEW --peer-urls=https://etcd-1.";

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "damaged"})
    void holdsThePodBeforeItsMemberIsRemovedAndKeepsItsData(String fault) {
        var cluster = new RecordedCluster(fault);
        var script = cluster.diagnose().script();

        assertThat(script)
                .containsSubsequence(HOLD, REMOVE, "mv $f", ADD, "delete pod etcd-1", "run promote")
                .contains("--endpoints=https://etcd-0.etcd.store.svc.cluster.local:2379 member remove");
        assertThat(script.replace("[ ! -f proxy ] || rm proxy;", ""))
                .doesNotContain(" rm ", "delete pvc", "patch statefulset");
        assertThat(cluster.ask("diagnose", Optional.empty()).text())
                .contains(REPLACE)
                .doesNotContain(REMOVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"image", "liveness", "lost-node", "unbound-claim", "unmountable-volume"})
    void replacesNoMemberForAFaultOfItsPod(String fault) {
        assertNoRejoin(new RecordedCluster(fault));
    }

    @Test
    void replacesNoMemberWhileAnotherVoterIsDown() {
        var cluster = new RecordedCluster("wiped");
        cluster.etcd.silence(Silence.TIMEOUT, "etcd-2");
        assertNoRejoin(cluster);

        var degraded = new RecordedCluster("stuck-rollout");
        assertNoRejoin(degraded);
        assertThat(degraded.refuse("restart member etcd-1").shell()).isEmpty();
        assertThat(degraded.refuse("stop member etcd-1").shell()).isEmpty();
        assertThat(degraded.refuse("restart members").shell()).isEmpty();
    }

    @Test
    void replacesNoMemberThatMayHaveWritesWhichTheClusterHasLost() {
        var answer = new RecordedCluster("damaged").loseWrites().diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly("database-damaged");
        assertThat(answer.script()).doesNotContain(REMOVE, ADD);
    }

    @Test
    void doesNotTakeADownMemberForDivergentAfterALossOfWrites() {
        assertNoRejoin(new RecordedCluster("damaged").loseWrites());
    }

    @Test
    void rejoinsNoPodWithoutAQuorum() {
        assertThat(new RecordedCluster("wiped").spreadFault().refuse(REPLACE).script())
                .doesNotContain(REMOVE, ADD);
    }

    @Test
    void hasNoCommandsForAnEmptyDirOrASubPath() {
        var subPath = new RecordedCluster("wiped")
                .editContainers(
                        container -> container.withObject("/volumeMounts/0").put("subPath", "etcd"));

        assertThat(assertNoRejoin(subPath).text()).contains("subPath");
        assertThat(assertNoRejoin(new RecordedCluster("wiped").useEmptyDir()).text())
                .contains("emptyDir");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/scripts/start.sh", "sh|-c|etcdctl member add $POD; exec etcd"})
    void hasNoCommandsForAScriptOfItsOwn(String command) {
        var cluster = new RecordedCluster("wiped")
                .setVariable("ETCD_DATA_DIR", "/var/lib/etcd/data")
                .setCommand(command.split("\\|"));

        assertThat(assertNoRejoin(cluster).text()).contains("script");
    }

    @Test
    void pausesAPendingRolloutFirst() {
        var cluster = new RecordedCluster("wiped");
        cluster.api.edit("statefulset", set -> set.withObject("/status").put("updateRevision", "etcd-new"));

        assertThat(assertNoRejoin(cluster).text()).containsSubsequence("back to 0", "\"partition\":3", REPLACE);

        cluster.api.edit(
                "statefulset",
                set -> set.withObject("/spec/updateStrategy/rollingUpdate").put("partition", 3));
        assertThat(cluster.refuse(REPLACE).script()).contains(ADD);
    }

    @Test
    void startsAgainARepairThatEndedAfterTheHold() {
        assertThat(hold("wiped").diagnose().script())
                .containsSubsequence(REMOVE, ADD)
                .doesNotContain(".image = \"" + HOLD);
    }

    @Test
    void releasesAHeldVoterWhoseDataIsIntact() {
        var answer = hold("healthy").diagnose();

        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-repair-unfinished");
        assertThat(answer.script()).endsWith("delete pod etcd-1\necho Done )");
    }

    @Test
    void asksBeforeItReleasesAHeldPodWithoutAQuorum() {
        var cluster = hold("healthy");
        cluster.etcd.silence(Silence.REFUSED, "etcd-2");

        var answer = cluster.diagnose();
        assertThat(answer.text()).containsSubsequence("with its data untouched?", "If so:", "delete pod etcd-1");
        assertThat(answer.script()).doesNotContain(ADD);
    }

    @Test
    void releasesNoEmptyPodWithoutAQuorum() {
        var cluster = hold("wiped");
        cluster.etcd.silence(Silence.REFUSED, "etcd-2");

        assertThat(cluster.diagnose().script()).doesNotContain("delete pod etcd-1", ADD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart member etcd-1", "start member etcd-1"})
    void restartsNoPodThatHasLostItsDataOrItsMember(String command) {
        var removed = hold("healthy");
        removed.etcd.remove(MIDDLE);

        for (var cluster : List.of(hold("wiped"), new RecordedCluster("wiped"), removed)) {
            assertThat(cluster.refuse(command).shell()).isEmpty();
            cluster.etcd.silence(Silence.REFUSED, "etcd-2");
            assertThat(cluster.refuse(command).shell()).isEmpty();
        }
        assertThat(hold("healthy").refuse(command).script()).endsWith("delete pod etcd-1\necho Done )");
    }

    @Test
    void stopsOnlyAPodWithoutDataWhileThereIsNoQuorum() {
        var cluster = new RecordedCluster("wiped").spreadFault();

        assertThat(cluster.refuse("stop member etcd-1").script()).contains(HOLD);
        assertThat(cluster.refuse("stop member etcd-0").shell()).isEmpty();
    }

    @Test
    void removesAMemberWhosePodIsGone() {
        var cluster = new RecordedCluster("wiped");
        cluster.api.fail("pod-etcd-1", Kind.NOT_FOUND);

        assertThat(cluster.refuse("remove member etcd-1").script()).containsSubsequence("get pod etcd-0", REMOVE);
    }

    @ParameterizedTest
    @CsvSource({"mid-rollout, etcd-2", "mid-rollout-2, etcd-1"})
    void removesNoMemberWhosePodIsTerminatingOrNew(String recording, String pod) {
        var answer = new RecordedCluster(recording).refuse("remove member " + pod);

        assertThat(answer.text()).contains("Kubernetes is replacing " + pod + ", so wait for it first.");
        assertThat(answer.shell()).isEmpty();
    }

    @Test
    void restartsOneOfTwoMembersAndWarnsOfTheOutage() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.remove("etcd-2");
        cluster.etcd.silence(Silence.REFUSED, "etcd-2");

        var answer = cluster.refuse("restart member etcd-1");
        assertThat(answer.text()).contains("serves no client");
        assertThat(answer.script()).endsWith("delete pod etcd-1\necho Done )");
        assertThat(cluster.refuse("stop member etcd-1").shell()).isEmpty();
    }

    @Test
    void continuesARepairThatEndedAfterTheRemoval() {
        var cluster = hold("wiped");
        cluster.etcd.remove(MIDDLE);

        var answer = cluster.diagnose();
        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-repair-unfinished");
        assertThat(answer.script()).contains(ADD, "localhost/etcd:v3.6.17").doesNotContain(REMOVE);
    }

    @Test
    void replacesTheLearnerOfARepairThatEndedBeforeItsStart() {
        var cluster = hold("wiped");
        cluster.etcd.list(MIDDLE, true);

        var answer = cluster.diagnose();
        assertThat(answer.causesIn(MIDDLE)).startsWith("pod-repair-unfinished");
        assertThat(answer.text()).containsSubsequence(REMOVE, ADD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletesAHeldPodWhoseEtcdRunsInTheTemporaryContainer(boolean isLearner) {
        var cluster = hold("wiped");
        cluster.etcd.list(MIDDLE, isLearner);
        cluster.etcd.start(MIDDLE);

        var answer = cluster.diagnose();
        assertThat(answer.causesIn(MIDDLE)).contains("pod-repair-unfinished");
        assertThat(answer.text()).contains("delete pod etcd-1").doesNotContain("member remove");
    }

    @Test
    void plansThePromotionOfTheLearnerInAReleasedPod() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.list(MIDDLE, true);

        assertThat(cluster.diagnose().text()).contains("promote member");
        assertThat(cluster.plan("promote member etcd-1")).isInstanceOf(Plan.class);
    }

    private static Answer assertNoRejoin(RecordedCluster cluster) {
        var diagnosis = cluster.diagnose();
        assertThat(diagnosis.script() + cluster.refuse(REPLACE).script()).doesNotContain("member remove", "member add");
        return diagnosis;
    }

    static RecordedCluster hold(String recording) {
        var cluster = new RecordedCluster(recording);
        cluster.etcd.silence(Silence.REFUSED, MIDDLE);
        return cluster.editPod(MIDDLE, pod -> {
            pod.withObject("/spec/containers/0").put("image", HOLD);
            pod.withObject("/status/conditions/2").put("status", "False");
            pod.withObject("/status/conditions/3").put("status", "False");
            var container = pod.withObject("/status/containerStatuses/0").put("ready", false);
            container.putObject("state").putObject("waiting").put("reason", "InvalidImageName");
            container.withObject("/lastState/terminated").put("exitCode", 0);
        });
    }
}
