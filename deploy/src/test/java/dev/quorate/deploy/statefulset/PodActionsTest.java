package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.WritableKubernetes.HOST;
import static dev.quorate.deploy.statefulset.WritableKubernetes.POD;
import static dev.quorate.deploy.statefulset.WritableKubernetes.TARGET;
import static dev.quorate.deploy.statefulset.WritableKubernetes.hold;
import static dev.quorate.deploy.statefulset.WritableKubernetes.peerUrl;
import static dev.quorate.deploy.statefulset.WritableKubernetes.start;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PodActionsTest {
    private static final CallOutcome DONE = new CallOutcome.Done(List.of());
    private static final String DATA = "/var/lib/etcd/data";
    private static final Action.SetAside SET_ASIDE = new Action.SetAside(HOST, DATA, "quorate-1");
    private static final PodAction RECREATE = new PodAction.RecreatePod(TARGET, peerUrl());
    private static final PodAction RELEASE = new PodAction.ReleasePod(TARGET);
    private static final Action.OnHost SEND =
            new Action.SendSnapshot(HOST, "/saved.db", "0".repeat(64), DATA, "sent.db");
    private static final Action.RestoreData RESTORE = new Action.RestoreData(
            HOST, DATA, "sent.db", "etcdutl", "", "etcd-1", "etcd-1=" + peerUrl(), "anew", peerUrl(), 0);
    private static final PodAction TOOL = new PodAction.RunRestoreTool(TARGET, "restore-1", "etcd:usual", RESTORE);
    private static final PodAction DISCARD = new PodAction.DiscardSnapshot(TARGET, RESTORE);

    private final WritableKubernetes api = new WritableKubernetes("wiped");
    private final String uid = api.uid();

    @Test
    void each_change_of_a_replacement_names_the_uid_and_is_sent_once() {
        assertSentOnce(api.addHelper(), "patch pods/etcd-1/ephemeralcontainers " + uid);
        api.report(WritableKubernetes.HELPER, "running");
        assertSentOnce(hold(), "patch pods/etcd-1 " + uid);
        api.report("etcd", "waiting");
        assertSentOnce(start(), "patch pods/etcd-1/ephemeralcontainers " + uid);
        api.report("join-1", "running");
        assertThat(api.act(start())).isEqualTo(DONE);
        assertSentOnce(RECREATE, "delete pods/etcd-1 " + uid);
    }

    @Test
    void neither_a_step_nor_an_undo_deletes_a_pod_whose_claim_was_deleted_during_the_run() {
        api.withHelper()
                .held()
                .recorded
                .edit(
                        "claim-etcd-1",
                        claim -> claim.withObject("/metadata").put("deletionTimestamp", "2026-03-01T10:00:00Z"));

        assertRefused(RECREATE, "claim that was deleted");
        assertRefused(RELEASE, "claim that was deleted");
    }

    @Test
    void a_release_deletes_only_a_held_pod() {
        assertThat(api.withHelper().act(RELEASE)).isEqualTo(DONE);
        assertRefused(RECREATE, "is not held");
        api.held();
        assertSentOnce(RELEASE, "delete pods/etcd-1 " + uid);
    }

    @Test
    void a_pod_without_the_helper_is_never_touched_even_if_it_is_held() {
        var planned = api.addHelper();
        api.held().recorded.edit(POD, pod -> {
            pod.withObject("/metadata").put("uid", "next");
            pod.withObject("/spec").remove("ephemeralContainers");
        });
        List.<Action.OnHost>of(
                        planned,
                        hold(),
                        start(),
                        SET_ASIDE,
                        SEND,
                        TOOL,
                        RESTORE,
                        DISCARD,
                        new PodAction.HoldLostPod(TARGET, uid))
                .forEach(action -> assertRefused(action, "not the pod that this plan has checked"));
        assertThat(List.of(api.act(RECREATE), api.act(RELEASE))).containsOnly(DONE);
        assertThat(api.sent).isEmpty();
    }

    @Test
    void a_helper_without_a_planned_uid_waits_for_a_pod_and_names_the_uid_of_that() {
        var add = new PodAction.AddShellContainer(TARGET, Optional.empty(), "busybox:1.37");
        assertSentOnce(add, "patch pods/etcd-1/ephemeralcontainers " + uid);
        api.recorded.fail("pod-", Kind.NOT_FOUND);
        assertThat(api.act(add)).isEqualTo(new CallOutcome.NotNow("etcd-1 does not exist"));
    }

    @Test
    void data_is_moved_and_etcd_is_started_only_while_the_pod_is_known_to_be_stopped() {
        api.withHelper();
        assertRefused(SET_ASIDE, "is not held");
        assertRefused(start(), "is not held");
        assertThat(api.act(hold())).isEqualTo(DONE);
        assertThat(List.of(api.act(SET_ASIDE), api.act(start()))).hasOnlyElementsOfType(CallOutcome.NotNow.class);
        assertThat(api.report("etcd", "running").act(SET_ASIDE)).isInstanceOf(CallOutcome.NotNow.class);
        assertThat(api.scripts.ran).isEmpty();

        assertThat(api.report("etcd", "waiting").act(SET_ASIDE)).isEqualTo(DONE);
        assertThat(api.scripts.ran).containsExactly("SetAside in quorate-helper-1");
        assertThat(api.act(start())).isEqualTo(DONE);
        api.report("join-1", "running").scripts.ran.clear();
        assertRefused(SET_ASIDE, "its container join-1 runs");
    }

    @Test
    void beside_a_running_etcd_only_a_snapshot_comes_and_goes() {
        api.withHelper();
        var onData = List.<Action.OnHost>of(
                new Action.PutBack(HOST, DATA, "old"),
                new Action.CopyData(HOST, DATA, "old"),
                new Action.CommitLog(HOST, DATA));
        onData.forEach(action -> assertRefused(action, "is not held"));
        assertRefused(RESTORE, "is not held");
        assertThat(List.of(api.act(SEND), api.act(DISCARD))).containsOnly(DONE);
        assertThat(api.scripts.ran)
                .containsExactly("SendSnapshot in quorate-helper-1", "DiscardSnapshot in quorate-helper-1");
        assertThat(onData.stream().map(api.held()::act)).containsOnly(DONE);
    }

    @Test
    void the_tool_runs_once_and_its_files_are_left_alone_until_it_has_ended() {
        api.held();
        assertRefused(RESTORE, "etcdutl has not restored");
        assertSentOnce(TOOL, "patch pods/etcd-1/ephemeralcontainers " + uid);
        assertThat(api.act(DISCARD)).isInstanceOf(CallOutcome.NotNow.class);
        api.report("restore-1", "running");
        assertThat(List.of(api.act(RESTORE), api.act(DISCARD))).hasOnlyElementsOfType(CallOutcome.NotNow.class);
        reportTool("terminated", state -> state.put("exitCode", 0));
        assertThat(List.of(api.act(TOOL), api.act(RESTORE))).containsOnly(DONE);
        assertThat(api.scripts.ran).containsExactly("RestoreData in quorate-helper-1");
    }

    @Test
    void after_a_tool_that_fails_or_cannot_start_the_snapshot_can_only_be_discarded() {
        assertThat(api.held().act(TOOL)).isEqualTo(DONE);
        reportTool("terminated", state -> state.put("exitCode", 137));
        assertRefused(TOOL, "Say `abort`");
        assertRefused(RESTORE, "etcdutl has not restored");
        assertThat(api.act(DISCARD)).isEqualTo(DONE);
        reportTool("waiting", state -> state.put("reason", "ErrImagePull"));
        assertThat(api.act(DISCARD)).isEqualTo(DONE);
    }

    @Test
    void only_the_volume_of_a_held_pod_is_locked_and_the_next_start_lifts_the_lock() {
        var lock = new PodAction.LockVolume(TARGET, DATA, true);
        api.withHelper();
        assertRefused(lock, "is not held");

        assertThat(List.of(api.held().act(lock), api.act(start()))).containsOnly(DONE);

        assertThat(api.scripts.ran).containsExactly("LockVolume in quorate-helper-1", "LockVolume in quorate-helper-1");
    }

    @Test
    void a_volume_is_locked_again_only_after_its_start_has_ended_and_the_next_start_lifts_that_lock_too() {
        var lock = new PodAction.LockVolume(TARGET, DATA, true);
        assertThat(api.held().act(start())).isEqualTo(DONE);
        api.report("join-1", "running").scripts.ran.clear();
        assertRefused(lock, "its container join-1 runs");

        api.report("join-1", "terminated");
        assertThat(List.of(api.act(lock), api.act(start()))).containsOnly(DONE);

        assertThat(api.scripts.ran).hasSize(2).containsOnly("LockVolume in quorate-helper-1");
    }

    @Test
    void a_helper_that_a_reboot_has_ended_is_followed_by_the_next_number() {
        api.held().report(WritableKubernetes.HELPER, "terminated");

        assertSentOnce(api.addHelper(), "patch pods/etcd-1/ephemeralcontainers " + uid);
        assertThat(api.act(SET_ASIDE)).isInstanceOf(CallOutcome.NotNow.class);

        assertThat(api.report("quorate-helper-1-2", "running").act(SET_ASIDE)).isEqualTo(DONE);
        assertThat(api.scripts.ran).containsExactly("SetAside in quorate-helper-1-2");
    }

    @Test
    void a_lost_pod_is_held_without_a_helper() {
        assertSentOnce(new PodAction.HoldLostPod(TARGET, uid), "patch pods/etcd-1 " + uid);
    }

    @Test
    void a_start_that_has_ended_is_followed_by_the_next_number() {
        assertThat(api.held().act(start())).isEqualTo(DONE);
        api.report("join-1", "terminated");
        assertSentOnce(start(), "patch pods/etcd-1/ephemeralcontainers " + uid);
        assertThat(api.patches
                        .getLast()
                        .at("/spec/$setElementOrder~1ephemeralContainers")
                        .findValuesAsText("name"))
                .containsExactly("quorate-helper-1", "join-1", "join-1-2");
    }

    @Test
    void the_helper_gets_the_user_and_the_data_volume_and_nothing_else() {
        api.recorded.edit(POD, pod -> {
            pod.withObject("/spec/containers/0/securityContext").put("runAsNonRoot", true);
            pod.withObject("/status/containerStatuses/0/user/linux")
                    .put("uid", 1001)
                    .put("gid", 0);
        });
        var helper = api.withHelper().patches.getLast().at("/spec/ephemeralContainers/0");
        assertThat(helper.fieldNames())
                .toIterable()
                .containsOnly("name", "image", "command", "securityContext", "volumeMounts");
        assertThat(helper.path("securityContext"))
                .hasToString("{\"runAsNonRoot\":true,\"runAsUser\":1001,\"runAsGroup\":0}");
        assertThat(helper.path("volumeMounts")).hasToString("[{\"name\":\"data\",\"mountPath\":\"/var/lib/etcd\"}]");
    }

    @Test
    void the_join_container_is_a_copy_with_overrides_and_without_probes_ports_and_sub_paths() {
        api.recorded.edit(POD, pod -> {
            var etcd = pod.withObject("/spec/containers/0");
            etcd.putArray("command")
                    .add("sh")
                    .add("-c")
                    .add("exec etcd --data-dir=/var/lib/etcd/d --initial-cluster-state new");
            etcd.withArrayProperty("env").insertObject(0).put("name", "A").putObject("valueFrom");
            etcd.withArrayProperty("volumeMounts")
                    .addObject()
                    .put("name", "tls")
                    .put("mountPath", "/x")
                    .put("subPath", "x");
        });
        var variables = new TreeMap<>(Map.of("A", "1", "B", "2"));
        assertThat(api.held()
                        .act(new PodAction.StartInPod(
                                TARGET,
                                "join-1",
                                "etcd:usual",
                                peerUrl(),
                                variables,
                                List.of("--flag"),
                                true,
                                List.of())))
                .isEqualTo(DONE);

        var join = api.patches.getLast().at("/spec/ephemeralContainers/0");
        assertThat(join.fieldNames())
                .toIterable()
                .containsOnly("name", "image", "command", "args", "env", "imagePullPolicy", "volumeMounts");
        assertThat(join.path("image").asText()).isEqualTo("etcd:usual");
        assertThat(join.at("/command/2").asText()).endsWith("--initial-cluster-state existing");
        assertThat(join.path("args")).hasToString("[\"--flag\"]");
        assertThat(join.path("env").findValuesAsText("name")).containsExactly("A", "POD", "B");
        assertThat(join.at("/env/0")).hasToString("{\"name\":\"A\",\"value\":\"1\"}");
        assertThat(join.findValuesAsText("mountPath")).containsExactly("/var/lib/etcd", "/tls");
    }

    @Test
    void a_start_with_a_command_drops_the_arguments_of_the_script() {
        var api = new WritableKubernetes("healthy");
        api.recorded.edit(
                WritableKubernetes.POD,
                pod -> pod.withArray("/spec/containers/0/args").add("/run.sh"));

        var start = new PodAction.StartInPod(
                TARGET, "join-1", "etcd:usual", peerUrl(), new TreeMap<>(), List.of(), false, List.of("etcd"));
        assertThat(api.held().act(start)).isEqualTo(DONE);

        var join = api.patches.getLast().at("/spec/ephemeralContainers/0");
        assertThat(join.path("command")).hasToString("[\"etcd\"]");
        assertThat(join.has("args")).isFalse();
    }

    @Test
    void the_scripts_get_the_wal_directory_of_the_pod() {
        var api = new WritableKubernetes("healthy");
        api.recorded.edit(
                WritableKubernetes.POD,
                pod -> pod.withArray("/spec/containers/0/command").add("--wal-dir=/var/lib/etcd/wal"));

        api.held().act(new Action.SetAside(WritableKubernetes.HOST, DATA, "old"));

        assertThat(api.scripts.walDirectory).isEqualTo("/var/lib/etcd/wal");
    }

    @Test
    void data_on_a_sub_path_gets_no_helper() {
        api.recorded.edit(
                POD, pod -> pod.withObject("/spec/containers/0/volumeMounts/0").put("subPath", "etcd"));
        assertRefused(api.addHelper(), "without a subPath");
    }

    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE,true,Unknown",
        "THROTTLED,false,NotNow",
        "INVALID,false,Refused",
        "NOT_ADMITTED,false,Refused",
        "FORBIDDEN,false,Refused"
    })
    void a_failed_request_is_not_repeated_and_says_whether_it_may_have_acted(
            Kind kind, boolean isLost, String outcome) {
        api.withHelper().fail("patch", kind, isLost);
        assertThat(api.act(hold()).getClass().getSimpleName()).isEqualTo(outcome);
        assertThat(api.sent).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"NOT_FOUND", "CONFLICT"})
    void a_pod_that_goes_just_before_its_deletion_is_deleted(Kind kind) {
        api.held().fail("delete", kind, false);
        assertThat(api.act(RECREATE)).isEqualTo(DONE);
    }

    @Test
    void actions_for_hosts_other_pods_and_clusters_without_a_configuration_are_refused() {
        api.held();
        assertRefused(new Action.BackUpData(HOST, DATA, "quorate-1"), "is a pod");
        var elsewhere = new PodTarget(HOST, "other", "etcd-1", "etcd", WritableKubernetes.HELPER);
        assertRefused(new PodAction.ReleasePod(elsewhere), "the plan is for the pod other/etcd-1");
        assertThat(api.recorded.hosts(api.clock).execute(RELEASE, WritableKubernetes.DEADLINE))
                .isInstanceOf(CallOutcome.Refused.class);
    }

    private void reportTool(String state, Consumer<ObjectNode> details) {
        api.report("restore-1", state)
                .recorded
                .edit(
                        POD,
                        pod -> details.accept((ObjectNode)
                                pod.at("/status/ephemeralContainerStatuses").findValue(state)));
    }

    private void assertSentOnce(PodAction action, String request) {
        assertThat(List.of(api.act(action), api.act(action))).containsOnly(DONE);
        assertThat(api.sent).containsExactly(request);
    }

    private void assertRefused(Action.OnHost action, String why) {
        assertThat(api.act(action))
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains(why));
        assertThat(api.sent).isEmpty();
        assertThat(api.scripts.ran).isEmpty();
    }
}
