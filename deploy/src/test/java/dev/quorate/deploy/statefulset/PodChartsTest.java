package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static dev.quorate.deploy.statefulset.RecordedCluster.REMOVING_HOOK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The shapes of public charts: a wal-dir, Bitnami's scripts, and preStop hooks.
@Tag("programs")
final class PodChartsTest {
    private static final String REPLACE = "replace member etcd-1";
    private static final String RESTART = "restart member etcd-1";
    private static final String EMPTY_HOOK = "#!/bin/bash\n\n# nothing to do\n";

    @ParameterizedTest
    @ValueSource(strings = {"/var/lib/etcd/data/wal", "/var/lib/etcd/wal"})
    void movesAWalOnTheSameVolumeAlongWithTheData(String wal) {
        var plan = plan(new RecordedCluster("wiped").allowRepairs().addFlag("--wal-dir=" + wal + "/"), REPLACE);
        var printed = new RecordedCluster("damaged").addFlag("--wal-dir=" + wal).refuse(REPLACE);

        assertThat(plan.focus()).extracting(HostFocus::walDirectory).containsExactly(wal);
        assertThat(printed.script()).contains("for f in " + wal + " member ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/wal/etcd",
                "/var/lib/etcd",
                "/var/lib/etcd/data",
                "/var/lib/etcd/data/member/log",
                "/var/lib/etcd/other-claim/wal",
                "/var/lib/etcd/../wal",
                "wal",
                "$(UNKNOWN)"
            })
    void refusesAWalThatTheHelperCouldNotSeeOrMove(String wal) {
        var cluster = new RecordedCluster("wiped")
                .allowRepairs()
                .addFlag("--wal-dir=" + wal)
                .editContainers(container -> container
                        .withArray("/volumeMounts")
                        .addObject()
                        .put("name", "tls")
                        .put("mountPath", "/var/lib/etcd/other-claim"));

        var answer = cluster.refuse(REPLACE);
        assertThat(answer.text()).contains("wal-dir");
        assertThat(answer.script()).doesNotContain("member remove");
    }

    @Test
    void joinsWithPlainEtcdAndWithoutThePasswordInPlaceOfBitnamisScripts() {
        var plan = plan(bitnami("wiped").setHookScript(EMPTY_HOOK), REPLACE);

        var start = plan.actions(PodAction.StartInPod.class).findFirst().orElseThrow();
        assertThat(start.command()).containsExactly("etcd");
        assertThat(start.variables())
                .containsEntry("ETCD_INITIAL_CLUSTER_STATE", "existing")
                .containsEntry("ETCD_ROOT_PASSWORD", "");
    }

    @Test
    void refusesBitnamisScriptsWithAConfigurationFileThatPlainEtcdWouldNotRead() {
        var cluster = bitnami("wiped").setVariable("ETCD_CFG_QUOTA_BACKEND_BYTES", "1");

        assertThat(cluster.refuse(REPLACE).text()).contains("configuration file");
        assertThat(mountSettings("configMap").refuse(REPLACE).text()).contains("configuration file");
        assertThat(mountSettings("emptyDir").plan(REPLACE)).isInstanceOf(Plan.class);
    }

    private static RecordedCluster mountSettings(String kind) {
        return bitnami("wiped")
                .editSpecs(spec -> spec.withArray("/volumes")
                        .addObject()
                        .put("name", "conf")
                        .putObject(kind))
                .editContainers(container -> container
                        .withArray("/volumeMounts")
                        .addObject()
                        .put("name", "conf")
                        .put("mountPath", "/opt/bitnami/etcd/conf/")
                        .put("subPath", "conf"));
    }

    @Test
    void removesNoMemberWhileBitnamisScriptsCouldStillRestartIt() {
        var plain = new RecordedCluster("healthy").allowRepairs();
        var scripted = bitnami("healthy");
        plain.etcd.diverge(MIDDLE);
        scripted.etcd.diverge(MIDDLE);

        assertThat(plain.plan(REPLACE)).isInstanceOf(Plan.class);
        assertThat(scripted.refuse(REPLACE).script())
                .contains(PodTemplate.HELD_IMAGE)
                .doesNotContain("member remove");

        var held = PodRepairsTest.hold("healthy")
                .useBitnami()
                .editPod(MIDDLE, pod -> pod.withObject("/spec/containers/0").put("image", PodTemplate.HELD_IMAGE));
        assertThat(held.refuse(REPLACE).script()).contains("member add --learner NEW --peer-urls=https://etcd-1.");
        assertThat(held.allowRepairs().plan(REPLACE)).isInstanceOf(Plan.class);
    }

    @Test
    void letsNoLearnerJoinUntilTheScriptOfTheRecoveredPodHasEnded() {
        var steps = plan(bitnami("wiped").spreadFault(), "recover cluster from etcd-0").steps().stream()
                .map(step -> step.after().getClass().getSimpleName())
                .filter(List.of("Recreated", "ScriptEnded", "HasClusterData")::contains);

        assertThat(steps).startsWith("Recreated", "ScriptEnded", "HasClusterData");
    }

    @Test
    void stopsTheNextPodOnlyWhenTheScriptHasEndedAndTheLastPodIsReady() {
        var steps = plan(bitnami("healthy"), "restart members").steps().stream()
                .map(step -> step.after().getClass().getSimpleName())
                .filter(List.of("Held", "Recreated", "ScriptEnded", "Ready", "Steady")::contains);

        var one = "Held Recreated ScriptEnded Ready Steady ";
        assertThat(steps.collect(Collectors.joining(" ")))
                .isEqualTo(one.repeat(3).strip());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                EMPTY_HOOK,
                "#!/bin/sh\r\nset -eu\r\nsleep 5\r\n",
                "# etcdctl member remove is not safe\necho stopping && sync",
                "#!/bin/bash\nexit 0\netcdctl member remove 1\n"
            })
    void neitherWarnsNorRefusesForAHookThatDoesNothing(String script) {
        var cluster = bitnami("healthy").setHookScript(script);

        assertThat(cluster.diagnose().findings()).allMatch(Findings::isAboutSnapshots);
        assertThat(cluster.plan(RESTART)).isInstanceOf(Plan.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                REMOVING_HOOK,
                "etcdctl member \\\n remove 1",
                "true ||\nexit 0\netcdctl member remove 1",
                "echo $(etcdctl member remove 1)"
            })
    void warnsOfAHookThatRemovesTheMemberAndStopsNoPod(String script) {
        var cluster = new RecordedCluster("healthy").allowRepairs().setHookScript(script);

        assertThat(cluster.diagnose().codes()).containsOnlyOnce("pod-hook-removes-member");
        assertThat(cluster.refuse(RESTART).text()).contains("removes a member");
    }

    @ParameterizedTest
    @ValueSource(strings = {". /lib.sh\nleave", "sleep 1; /bin/leave", "echo `leave`"})
    void callsAHookUnknownThatRunsOtherCode(String script) {
        var cluster = bitnami("healthy").setHookScript(script);

        assertThat(cluster.diagnose().codes()).contains("pod-hook-unknown").doesNotContain("bitnami-deletes-data");
        assertThat(cluster.refuse(RESTART).text()).contains("I cannot tell whether");
    }

    @Test
    void callsAHookUnknownThatItMayNotReadAndRunsNothingInThePod() {
        var cluster = new RecordedCluster("healthy").denyRepairs().useBitnami().setHookScript(REMOVING_HOOK);

        var finding = cluster.diagnose().finding("pod-hook-unknown");
        assertThat(finding.matters()).isFalse();
        assertThat(cluster.refuse(RESTART).script()).containsSubsequence("cat /opt/bitnami", "delete pod etcd-1");
        assertThat(cluster.writer.scripts.ran).isEmpty();
    }

    @Test
    void callsAHookUnknownThatCallsAUrl() {
        var cluster = new RecordedCluster("healthy")
                .editContainers(container ->
                        container.withObject("/lifecycle/preStop/httpGet").put("path", "/leave"));

        assertThat(cluster.diagnose().codes()).contains("pod-hook-unknown");
    }

    @Test
    void readsTheHookOfAPodUntilThatHasWorkedOnce() {
        var api = new WritableKubernetes("healthy");
        api.recorded.edit(
                WritableKubernetes.POD,
                pod -> pod.withArray("/spec/containers/0/lifecycle/preStop/exec/command")
                        .add("/scripts/stop.sh"));

        assertThat(api.pod().repair().hookScript()).isEmpty();
        api.scripts.hook = Optional.of(EMPTY_HOOK);
        api.clock.advance(Duration.ofSeconds(5));
        api.pod();
        api.clock.advance(Duration.ofHours(1));

        assertThat(api.pod().repair().hookScript()).contains(EMPTY_HOOK);
        assertThat(api.scripts.ran).containsExactly("readHook in etcd", "readHook in etcd");
    }

    @Test
    void tellsAScriptThatHangsFromOneThatHasJustBegun() {
        assertThat(runScript(Duration.ofSeconds(10)).causesIn(MIDDLE)).doesNotContain("pod-start-script-hangs");

        var answer = runScript(Duration.ofSeconds(90));
        assertThat(answer.causesIn(MIDDLE)).containsExactly("pod-start-script-hangs");
        assertThat(answer.text())
                .contains(REPLACE.replace("etcd-1", ""), "/tmp/tmp.*")
                .doesNotContain("is replacing");
    }

    /// The script of etcd-1 has printed its last line so long ago, and nothing listens.
    private static Answer runScript(Duration silence) {
        var cluster = bitnami("healthy");
        var start = cluster.api.recordedAt().minus(silence).minusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
        cluster.editPod(
                MIDDLE,
                pod -> pod.withObject("/status/containerStatuses/0/state/running")
                        .put("startedAt", start.toString()));
        cluster.api.replace("log-etcd-1", start.plusSeconds(3) + " etcd INFO  ==> Cluster is healthy\n");
        cluster.etcd.silence(EndpointView.Silence.REFUSED, MIDDLE);
        return cluster.diagnose();
    }

    @Test
    void takesNoTagOfAnImageForAnUpgrade() {
        var cluster = bitnami("healthy").editContainers(container -> container.put("image", "bitnami/etcd:3.6.25-r1"));

        var plan = plan(cluster, "restart members");
        assertThat(plan.title() + plan.steps()).doesNotContain("3.6.25");
    }

    @Test
    void refusesWithAllObstaclesAndAllTheirCures() {
        var answer = new RecordedCluster("wiped")
                .allowRepairs()
                .editDocument("statefulset", set -> set.withObject("/spec").put("podManagementPolicy", "OrderedReady"))
                .editDocument("service", service -> service.withObject("/spec").put("publishNotReadyAddresses", false))
                .refuse(REPLACE);

        assertThat(answer.text()).contains("OrderedReady", "no DNS name");
        assertThat(answer.script())
                .containsSubsequence("--cascade=orphan", "create -f", "managedFields", "publishNotReadyAddresses");
    }

    @ParameterizedTest
    @ValueSource(strings = {"liveness", "stuck-rollout"})
    void leavesEachFieldOfTheStatefulSetToItsManager(String fault) {
        var lines = new RecordedCluster(fault).diagnose().shell();

        assertThat(lines)
                .anyMatch(line -> line.startsWith("q_change() ") && line.contains("managedFields"))
                .noneMatch(line -> line.matches("q_kubectl (patch|set|rollout undo) .*statefulset.*"));
    }

    private static RecordedCluster bitnami(String fault) {
        return new RecordedCluster(fault).allowRepairs().useBitnami();
    }

    private static Plan plan(RecordedCluster cluster, String command) {
        var planned = cluster.plan(command);
        assertThat(planned).as(command).isInstanceOf(Plan.class);
        return (Plan) planned;
    }
}
