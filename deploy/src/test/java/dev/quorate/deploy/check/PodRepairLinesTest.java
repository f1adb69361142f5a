package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.statefulset.RecordedCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What `quorate check` and `quorate init` say about the repairs of a StatefulSet.
@Tag("programs")
final class PodRepairLinesTest {
    private final RecordedCluster cluster = new RecordedCluster("healthy");

    @Test
    void with_the_role_all_repairs_are_planned_and_tried() throws InterruptedException {
        var lines = check(cluster.allowRepairs());

        assertThat(lines).allMatch(line -> line.startsWith("ok"));
        assertThat(lines)
                .anyMatch(line -> line.matches(".*`replace member` would work for etcd-0.*, etcd-1.*, etcd-2.*"))
                .anyMatch(line -> line.matches(".*`recover cluster` would work from etcd-0.*, etcd-1.*, etcd-2.*"))
                .anyMatch(line -> line.endsWith("`restore cluster` would work. There is no snapshot yet"))
                .anyMatch(line -> line.endsWith("`restart members` would work"));
    }

    @Test
    void a_volume_that_may_not_be_read_is_a_warning_and_blocks_no_repair() throws InterruptedException {
        assertThat(check(cluster.allowRepairs())).noneMatch(line -> line.contains("PersistentVolumes"));

        assertThat(check(new RecordedCluster("healthy").allowRepairs().forbid("/api/v1/persistentvolumes/")))
                .filteredOn(line -> !line.startsWith("ok"))
                .singleElement()
                .asString()
                .containsSubsequence("warn", "PersistentVolumes", "apply the ClusterRole");
    }

    @Test
    void a_lone_member_can_be_restored_under_any_policy() throws InterruptedException {
        cluster.allowRepairs()
                .scaleToOne()
                .editDocument("statefulset", set -> set.withObject("/spec").put("podManagementPolicy", "OrderedReady"));

        assertThat(check(cluster))
                .noneMatch(line -> line.startsWith("fail"))
                .anyMatch(line -> line.contains("`recover cluster` would work from etcd-0"))
                .anyMatch(line -> line.endsWith("`restore cluster` would work. There is no snapshot yet"));
    }

    @Test
    void without_the_role_it_says_what_the_role_would_add() throws InterruptedException {
        var lines = check(cluster.denyRepairs());

        assertThat(lines).allMatch(line -> line.startsWith("ok"));
        assertThat(String.join("\n", lines))
                .contains(
                        "apply quorate-repair-role.yaml",
                        "`restart members` would probably work with that Role. I made no preflight checks.")
                .doesNotContain("would work");
    }

    @Test
    void it_names_all_obstacles_at_once_and_the_incurable_first() throws InterruptedException {
        addObstacles(cluster.allowRepairs());

        assertThat(check(cluster).stream().filter(line -> line.startsWith("fail")))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains(
                                        "`replace member`, `recover cluster`",
                                        "wal-dir that the next pod",
                                        "quorate init"),
                        line -> assertThat(line)
                                .contains("`restart members`", "wal-dir is not")
                                .endsWith("only a new StatefulSet cures that"),
                        line -> assertThat(line)
                                .contains(
                                        ": `recover cluster`, `restore cluster` and `restart members`", "preStop hook"),
                        line -> assertThat(line)
                                .contains(": `replace member`", "`restore cluster` would not", "OrderedReady")
                                .containsPattern("\\n +q_kubectl delete statefulset"),
                        line -> assertThat(line)
                                .contains(
                                        ": `replace member`",
                                        "`restore cluster` would not",
                                        "publishNotReadyAddresses"));
    }

    @Test
    void without_the_role_the_obstacles_are_only_warnings() throws InterruptedException {
        addObstacles(cluster.denyRepairs());

        assertThat(check(cluster))
                .noneMatch(line -> line.startsWith("fail"))
                .anyMatch(line -> line.startsWith("warn") && line.contains("OrderedReady"));
    }

    @Test
    void a_hook_that_only_the_role_could_read_is_no_obstacle_and_no_promise() throws InterruptedException {
        var lines = check(cluster.denyRepairs().useBitnami().setHookScript(""));

        assertThat(lines)
                .filteredOn(line -> line.contains("would probably work") && !line.contains("`replace member`"))
                .hasSize(3)
                .allMatch(line -> line.contains("if the preStop hook removes no member"));
    }

    @Test
    void a_role_without_the_config_map_is_told_which_right_it_lacks() throws InterruptedException {
        cluster.allowRepairs()
                .forbid("configmaps/")
                .setCommand("etcd")
                .editContainers(container -> container
                        .withArray("/envFrom")
                        .addObject()
                        .putObject("configMapRef")
                        .put("name", "settings"));

        assertThat(check(cluster))
                .noneMatch(line -> line.startsWith("fail") || line.matches(".*would (probably )?work.*"))
                .anyMatch(line -> line.contains("`restart members` would not work")
                        && line.contains("ConfigMap settings")
                        && line.contains("`get`"));
    }

    @Test
    void a_rebuild_is_not_promised_if_only_the_image_knows_the_peer_url() throws InterruptedException {
        cluster.allowRepairs().setCommand("etcd", "--data-dir=/var/lib/etcd/data");

        assertThat(check(cluster))
                .noneMatch(line -> line.contains("`restore cluster` would work"))
                .anyMatch(line -> line.contains("cannot find the peer URL") && line.contains("ETCD_LISTEN_PEER_URLS"));
    }

    @Test
    void a_lone_pod_is_told_not_to_grow_through_its_chart() throws InterruptedException {
        assertThat(check(cluster.scaleToOne()))
                .anyMatch(line ->
                        line.contains("Do not raise the number of replicas") && line.contains("new StatefulSet"));
    }

    private static void addObstacles(RecordedCluster cluster) {
        cluster.setHookScript(RecordedCluster.REMOVING_HOOK)
                .addFlag("--wal-dir=/elsewhere/wal")
                .editDocument("statefulset", set -> set.withObject("/spec").put("podManagementPolicy", "OrderedReady"))
                .editDocument("service", service -> service.withObject("/spec").put("publishNotReadyAddresses", false));
    }

    private static List<String> check(RecordedCluster cluster) throws InterruptedException {
        var preflight = cluster.runPreflight();
        return new RepairReadinessCheck(preflight.seen())
                .toLines(preflight.result()).stream().map(CheckLine::format).toList();
    }
}
