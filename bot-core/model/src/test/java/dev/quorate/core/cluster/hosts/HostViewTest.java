package dev.quorate.core.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the facts about a unit and a data directory that the planners and the host guards read.
public class HostViewTest {
    private static HostView.UnitFacts unit(Consumer<SceneHost> bend) {
        return host(bend).unit().orElseThrow();
    }

    private static HostView host(Consumer<SceneHost> bend) {
        var host = new SceneHost(1);
        bend.accept(host);
        return host.view();
    }

    @ParameterizedTest(name = "{0}/{1} with process {2}: running {3}, stopped {4}, crash loop {5}")
    @CsvSource({
        "active, running, 1001, true, false, false",
        "inactive, dead, 0, false, true, false",
        "failed, failed, 0, false, true, false",
        "failed, failed, 1001, true, false, false",
        "activating, auto-restart, 0, false, false, true",
        "deactivating, stop-sigterm, 1001, true, false, false"
    })
    void a_unit_between_two_restarts_is_neither_running_nor_stopped(
            String active, String sub, long process, boolean running, boolean stopped, boolean loops) {
        var unit = unit(host -> {
            host.activeState = active;
            host.subState = sub;
            host.mainPid = process;
        });
        assertThat(unit.running()).isEqualTo(running);
        assertThat(unit.stopped()).isEqualTo(stopped);
        assertThat(unit.crashLoops()).isEqualTo(loops);
    }

    @Test
    void a_mask_is_what_systemd_loaded() {
        assertThat(unit(SceneHost::fenced).masked()).isTrue();
        assertThat(unit(host -> {}).masked()).isFalse();
    }

    @ParameterizedTest(name = "`{0}` is started by a boot: {1}")
    @CsvSource({"enabled, true", "enabled-runtime, true", "disabled, false", "static, false", "masked-runtime, false"})
    void a_boot_starts_what_is_enabled(String enablement, boolean starts) {
        assertThat(unit(host -> host.enablement = enablement).startsAtBoot()).isEqualTo(starts);
    }

    @Test
    void a_member_without_a_name_is_named_as_etcd_names_it() {
        assertThat(unit(host -> host.environment.remove("ETCD_NAME")).memberName())
                .isEqualTo("default");
        assertThat(unit(host -> host.environment.put("ETCD_NAME", "node7")).memberName())
                .isEqualTo("node7");
    }

    @ParameterizedTest(name = "ETCD_FORCE_NEW_CLUSTER={0}")
    @ValueSource(strings = {"true", "1", "TRUE", ""})
    void whatever_does_not_say_false_forces_a_new_cluster(String value) {
        assertThat(unit(host -> host.environment.put("ETCD_FORCE_NEW_CLUSTER", value))
                        .forcesNewCluster())
                .isTrue();
    }

    @Test
    void a_new_cluster_is_forced_by_a_flag_and_by_a_file_too_and_by_nothing_is_not() {
        assertThat(unit(host -> {}).forcesNewCluster()).isFalse();
        assertThat(unit(host -> host.environment.put("ETCD_FORCE_NEW_CLUSTER", "false"))
                        .forcesNewCluster())
                .isFalse();
        assertThat(unit(host -> host.arguments = List.of("/usr/bin/etcd", "-force-new-cluster=true"))
                        .forcesNewCluster())
                .isTrue();
        assertThat(unit(host -> host.configFile = file("force-new-cluster: true", "force-new-cluster", "true"))
                        .forcesNewCluster())
                .isTrue();
    }

    /// Debian's unit starts `etcd $DAEMON_ARGS`, Container Linux's `etcd-wrapper $ETCD_OPTS`.
    @Test
    void a_flag_inside_a_variable_of_exec_start_is_a_setting() {
        var unit = unit(host -> {
            host.arguments = List.of("/usr/bin/etcd", "$DAEMON_ARGS", "$UNSET", "--name=${HOST}-1");
            host.environment.put("DAEMON_ARGS", "--wal-dir=/wal  --log-outputs='a b' --force-new-cluster");
            host.environment.put("HOST", "node$2");
        });
        assertThat(unit.expanded(unit.arguments()))
                .containsExactly(
                        "/usr/bin/etcd",
                        "--wal-dir=/wal",
                        "--log-outputs=a b",
                        "--force-new-cluster",
                        "--name=node$2-1");
        assertThat(unit.setting("ETCD_WAL_DIR")).contains("/wal");
        assertThat(unit.forcesNewCluster()).isTrue();
    }

    @Test
    void a_new_cluster_is_forced_by_a_switch_that_ends_the_line() {
        assertThat(unit(host -> host.arguments = List.of("/usr/bin/etcd", "--force-new-cluster"))
                        .forcesNewCluster())
                .isTrue();
    }

    /// etcd ignores variables and flags when it has a configuration file.
    @Test
    void a_configuration_file_is_all_that_the_next_start_sees() {
        var unit = unit(host -> {
            host.environment.put("ETCD_NAME", "of-the-environment");
            host.arguments = List.of("/usr/bin/etcd", "--name=of-a-flag");
            host.configFile = file("name: of-the-file", "name", "of-the-file");
        });
        assertThat(unit.setting("ETCD_NAME")).contains("of-the-file");
        assertThat(unit.setting("ETCD_DATA_DIR")).isEmpty();
    }

    public static Optional<HostView.ConfigFile> file(String text, String key, String value) {
        var settings = new TreeMap<String, String>();
        settings.put(key, value);
        return Optional.of(new HostView.ConfigFile("/etc/etcd.yml", text, settings));
    }

    @Test
    void a_directory_tells_a_members_data_from_those_of_a_proxy() {
        var member = data(host -> {});
        assertThat(member.hasMember()).isTrue();
        assertThat(member.hasProxy()).isFalse();
        var proxy = data(host -> {
            host.entries.clear();
            host.entries.add("proxy");
        });
        assertThat(proxy.hasMember()).isFalse();
        assertThat(proxy.hasProxy()).isTrue();
    }

    /// A member's log is read in a visit of its own, after the one that saw the rest.
    @Test
    void what_a_later_visit_tells_of_the_data_changes_nothing_else() {
        var before = host(host -> {}).seen().orElseThrow();
        var other = data(host -> host.entries.clear());
        var after = before.withDataDirectory(other);
        assertThat(after.data()).contains(other);
        assertThat(after.withDataDirectory(before.data().orElseThrow())).isEqualTo(before);
    }

    private static HostView.DataDirectory data(Consumer<SceneHost> bend) {
        return host(bend).data().orElseThrow();
    }

    @Test
    void a_state_tells_what_was_seen_of_a_host_by_its_address_and_nothing_of_a_stranger() {
        var snapshot = Snapshot.of(Scene.AT, "prod-1.db", 20, "5e".repeat(32), 41);
        var state = Scene.of(2).snapshot(snapshot).state();
        var second = Scene.address(2);
        assertThat(state.host(second)).map(HostView::address).contains(second);
        assertThat(state.facts(second)).map(HostView.Facts::hostName).contains("node2");
        assertThat(state.unit(second)).map(HostView.UnitFacts::name).contains("etcd2.service");
        assertThat(state.host(Scene.address(9))).isEmpty();
        assertThat(SnapshotCatalog.of(state).latestToRestore()).contains(snapshot);
    }

    @Test
    void a_host_without_a_unit_has_no_settings() {
        var foreign = host(host -> host.owner = Optional.of(new HostView.Foreign("kubelet", Optional.empty())));
        assertThat(foreign.unit()).isEmpty();
        assertThat(foreign.seen()).isPresent();
        assertThat(host(host -> {}).unit().orElseThrow().environment())
                .containsEntry("ETCD_DATA_DIR", "/var/lib/etcd2");
        var away = host(host -> host.isUnreached(HostView.Obstacle.TIMEOUT, "late", "Wait."));
        assertThat(away.seen()).isEmpty();
        assertThat(away.unit()).isEmpty();
    }
}
