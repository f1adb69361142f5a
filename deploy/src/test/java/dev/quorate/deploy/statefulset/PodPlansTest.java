package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Step;
import dev.quorate.core.shell.Commands;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The plans for pods, and what is refused before the card, on recordings of a real Kubernetes.
@Tag("programs")
@Tag("slow")
final class PodPlansTest {
    private static final String REPLACE = "replace member etcd-1";
    private static final String RESTART = "restart member etcd-1";

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "damaged", "damaged-wal"})
    void holdsThePodBeforeItsMemberIsRemoved(String fault) {
        var cluster = repairable(fault);

        assertThat(listActions(cluster, REPLACE))
                .containsExactly(
                        "SaveSnapshot",
                        "AddShellContainer",
                        "HoldPod",
                        "RemoveMember",
                        "SetAside",
                        "AddLearner",
                        "StartInPod",
                        "RecreatePod",
                        "Promote");
        assertThat(cluster.diagnose().text()).contains(REPLACE).doesNotContain("kubectl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost-node", "lost-node-evicted"})
    void removesTheMemberOfALostNodeBeforeItsPodGetsAnEmptyVolume(String fault) {
        assertThat(listActions(repairable(fault), REPLACE))
                .containsSubsequence(
                        "RemoveMember", "AbandonVolume", "AddShellContainer", "HoldPod", "SetAside", "AddLearner");
    }

    @Test
    void bringsBackARemovedMember() {
        var cluster = repairable("removed");

        assertThat(listActions(cluster, REPLACE))
                .contains("SetAside", "Promote")
                .doesNotContain("RemoveMember");
        assertThat(plan(cluster, REPLACE).steps()).anyMatch(step -> step.after() instanceof DataCheck.Covered);
    }

    @Test
    void removesALeftoverLearnerAndLeavesItsPodAlone() {
        var cluster = repairable("removed");
        cluster.etcd.list("etcd-1", true);

        assertThat(listActions(cluster, "remove member etcd-1"))
                .contains("RemoveMember")
                .doesNotContain("HoldPod", "SetAside", "RecreatePod");
        assertThat(plan(cluster, "remove member etcd-1").remarkTexts())
                .anyMatch(remark ->
                        remark.startsWith("I do not change its pod or its data.") && remark.contains(REPLACE));
    }

    @Test
    void restartsOnePodAfterTheOther() {
        var plan = plan(repairable("healthy"), "restart members");

        assertThat(plan.actions(PodAction.class).map(action -> action.getClass().getSimpleName()))
                .containsExactly(
                        "AddShellContainer",
                        "HoldPod",
                        "RecreatePod",
                        "AddShellContainer",
                        "HoldPod",
                        "RecreatePod",
                        "AddShellContainer",
                        "HoldPod",
                        "RecreatePod");
        assertThat(plan.forecast().worst().during().healthy()).isEqualTo(2);
    }

    @Test
    void overridesEachSettingInTheFormThatItHas() {
        var members = ScriptedEtcd.PODS.stream()
                .map(pod -> pod + "=https://" + RecordedKubernetes.addressOf(pod) + ":2380")
                .collect(Collectors.joining(","));
        var shell = repairable("wiped")
                .setCommand(
                        "sh",
                        "-c",
                        "exec etcd --data-dir=/var/lib/etcd/data --initial-cluster-state new --initial-cluster "
                                + members);
        var variables = repairable("wiped").setCommand("etcd").setVariable("ETCD_DATA_DIR", "/var/lib/etcd/data");

        assertThat(findStart(repairable("wiped")).flags()).contains("--initial-cluster-state=existing");
        assertThat(findStart(shell).rewritesState()).isTrue();
        assertThat(findStart(shell).flags()).isEmpty();
        assertThat(findStart(variables).variables()).containsKeys("ETCD_INITIAL_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE");
    }

    static Stream<Arguments> scripts() {
        return Stream.of(
                obstacle(
                        "preStop hook removes a member",
                        "Taking the hook out would run it",
                        cluster -> setHook(cluster, "sh", "-c", "etcdctl member remove $(member_hash)")),
                obstacle(
                        "cannot tell whether it removes",
                        "cat /scripts/leave.sh",
                        cluster -> setHook(cluster, "/scripts/leave.sh")),
                obstacle(
                        "Bitnami's preStop hook",
                        "removeMemberOnContainerTermination=false",
                        cluster -> cluster.useBitnami().setHookScript(RecordedCluster.REMOVING_HOOK)),
                obstacle(
                        "restore their last snapshot",
                        "disasterRecovery.enabled=false",
                        cluster -> cluster.useBitnami().setVariable("ETCD_DISASTER_RECOVERY", "yes")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripts")
    void letsScriptsThatMayRemoveAMemberAllowOnlyItsReplacementOnceItIsDown(
            String why, String cure, Consumer<RecordedCluster> edit) {
        var healthy = repairable("healthy");
        var wiped = repairable("wiped");
        var lost = repairable("lost-node");
        List.of(healthy, wiped, lost).forEach(edit);

        assertThat(refusalText(healthy, RESTART)).contains(why, cure);
        assertThat(listActions(wiped, REPLACE)).contains("Promote");
        assertThat(refusalText(lost, REPLACE)).doesNotContain("member add");
        healthy.etcd.diverge("etcd-1");
        assertThat(refusalText(healthy, REPLACE)).containsSubsequence(why, "patch pod etcd-1", "ask again");
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                obstacle(
                        "A rollout of the StatefulSet is pending",
                        "statefulset etcd",
                        cluster -> editSet(
                                cluster, set -> set.withObject("/status").put("updateRevision", "etcd-new"))),
                obstacle(
                        "from another template",
                        "delete pod etcd-1",
                        cluster -> editSet(cluster, set -> {
                            set.withObject("/status").put("updateRevision", "etcd-new");
                            set.withObject("/spec").putObject("updateStrategy").put("type", "OnDelete");
                        })),
                obstacle(
                        "An operator manages",
                        "Leave the repair to its operator",
                        cluster -> editSet(
                                cluster,
                                set -> set.withArray("/metadata/ownerReferences")
                                        .addObject()
                                        .put("kind", "EtcdCluster")
                                        .put("name", "main")
                                        .put("controller", true))),
                obstacle("claim of etcd-1 was deleted", "Retain", RecordedCluster::deleteClaim));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("obstacles")
    void refusesWhatWouldFightAReplacementOrARestart(String why, String cure, Consumer<RecordedCluster> edit) {
        Map.of("wiped", REPLACE, "healthy", RESTART).forEach((fault, command) -> {
            var cluster = repairable(fault);
            edit.accept(cluster);
            assertThat(refusalText(cluster, command)).contains(why, cure);
        });
    }

    @Test
    void refusesAJoinUnderOrderedReadyOrWithoutDnsNamesButAllowsARestart() {
        Map<String, Consumer<RecordedCluster>> edits = Map.of(
                "--cascade=orphan",
                        cluster -> editSet(
                                cluster, set -> set.withObject("/spec").put("podManagementPolicy", "OrderedReady")),
                "\"publishNotReadyAddresses\":true",
                        cluster -> cluster.api.edit(
                                "service",
                                service -> service.withObject("/spec").put("publishNotReadyAddresses", false)));
        edits.forEach((cure, edit) -> {
            var wiped = repairable("wiped");
            var healthy = repairable("healthy");
            edit.accept(wiped);
            edit.accept(healthy);
            assertThat(refusalText(wiped, REPLACE)).contains(cure);
            assertThat(listActions(healthy, RESTART)).contains("RecreatePod");
        });
    }

    @Test
    void acceptsAHookThatOnlyWaits() {
        var cluster = repairable("healthy");
        setHook(cluster, "/bin/sh", "-c", "sleep 5");

        assertThat(listActions(cluster, RESTART)).contains("HoldPod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"image", "liveness", "unbound-claim", "unmountable-volume", "healthy"})
    void replacesNoMemberWhoseDataIsNotTheFault(String fault) {
        assertThat(repairable(fault).refuse(REPLACE).script()).doesNotContain("member remove");
    }

    @Test
    void restartsNoPodWithoutItsData() {
        assertThat(refusalText(repairable("wiped"), RESTART)).contains("volume is empty", REPLACE);
        assertThat(refusalText(repairable("healthy").useEmptyDir(), RESTART)).contains("emptyDir");
    }

    @Test
    void keepsThePrintedCommandsWithoutTheRole() {
        assertThat(refusalText(new RecordedCluster("wiped"), REPLACE))
                .contains("quorate-repair-role.yaml", "member add --learner");
    }

    @Test
    void removesNoMemberWhoseCertificateATemporaryContainerCouldNotMount() {
        var cluster = repairable("wiped")
                .editContainers(container -> container
                        .withArray("/volumeMounts")
                        .addObject()
                        .put("name", "tls")
                        .put("mountPath", "/tls/tls.key")
                        .put("subPath", "tls.key"));
        var unrelated = repairable("wiped")
                .editContainers(container -> container
                        .withArray("/volumeMounts")
                        .addObject()
                        .put("name", "tls")
                        .put("mountPath", "/etc/motd")
                        .put("subPath", "motd"));

        assertThat(refusalText(cluster, REPLACE)).contains("subPath").doesNotContain("member remove");
        assertThat(listActions(unrelated, REPLACE)).contains("StartInPod");
    }

    @Test
    void givesNoEmptyVolumeToAPodThatWouldFoundACluster() {
        var cluster = repairable("lost-node").setCommand("etcd", "--data-dir=/var/lib/etcd/data");

        assertThat(refusalText(cluster, REPLACE)).contains("start one of its own");
    }

    @Test
    void leavesTheCertificatesToTheChart() {
        assertThat(refusalText(repairable("healthy"), "renew certificates")).contains("Save a snapshot first");
    }

    private static RecordedCluster repairable(String fault) {
        return new RecordedCluster(fault).allowRepairs();
    }

    private static Arguments obstacle(String why, String cure, Consumer<RecordedCluster> edit) {
        return Arguments.of(why, cure, edit);
    }

    private static void editSet(RecordedCluster cluster, Consumer<ObjectNode> change) {
        cluster.api.edit("statefulset", change);
    }

    private static void setHook(RecordedCluster cluster, String... words) {
        cluster.editContainers(
                container -> List.of(words).forEach(container.withArray("/lifecycle/preStop/exec/command")::add));
    }

    private static String refusalText(RecordedCluster cluster, String command) {
        var answer = cluster.refuse(command);
        return answer.text() + answer.script();
    }

    private static Plan plan(RecordedCluster cluster, String command) {
        var planned = cluster.plan(command);
        assertThat(planned).as(command).isInstanceOf(Plan.class);
        return (Plan) planned;
    }

    private static PodAction.StartInPod findStart(RecordedCluster cluster) {
        return plan(cluster, REPLACE)
                .actions(PodAction.StartInPod.class)
                .findFirst()
                .orElseThrow();
    }

    /// Leaves out the moves of the leadership, and checks that no step needs a login on a host.
    private static List<String> listActions(RecordedCluster cluster, String command) {
        var plan = plan(cluster, command);
        assertThat(plan.steps().stream()
                        .flatMap(step -> Commands.of(plan, step, ScriptedEtcd.endpointOf("etcd-0")).stream()))
                .noneMatch(line -> line.startsWith("ssh "));
        return plan.steps().stream()
                .filter(Step::changes)
                .map(step -> step.action().getClass().getSimpleName())
                .filter(name -> !name.equals("MoveLeader"))
                .toList();
    }
}
