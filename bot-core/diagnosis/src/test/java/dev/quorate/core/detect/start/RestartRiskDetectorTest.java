package dev.quorate.core.detect.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.plan.StartNeeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// "Will it come back?", asked of 10.0.1.2 while all members serve.
final class RestartRiskDetectorTest {
    private static final Address HOST = Scene.address(2);

    private static Ward ward(Consumer<SceneHost> change) {
        var ward = new Ward();
        ward.scene.host(2, change);
        return ward;
    }

    private static String obstacle(ClusterState seen) {
        return BlockingFindings.findRestartBlocker(HOST, seen)
                .map(found -> found.code().id() + ": " + found.summary())
                .orElse("");
    }

    private static String obstacle(Consumer<SceneHost> change) {
        return obstacle(ward(change).seen());
    }

    @Test
    void a_member_whose_disk_has_what_it_runs_comes_back() {
        assertThat(obstacle(Ward.secured().seen())).isEmpty();
    }

    @Test
    void a_flag_that_the_installed_version_has_dropped_is_found_also_behind_a_shell() {
        for (var words : List.of(
                List.of("/usr/bin/etcd", "--proxy=off"),
                List.of("/bin/bash", "-c", "GOMAXPROCS=$(nproc) exec /usr/bin/etcd -proxy off"))) {
            assertThat(obstacle(host -> {
                        host.installed = Version.parse("3.6.17");
                        host.arguments = words;
                    }))
                    .startsWith("restart-bad-setting")
                    .endsWith("no longer has the flag --proxy.");
        }
    }

    @Test
    void the_v2_api_keeps_3_6_from_starting_and_not_3_5() {
        Consumer<SceneHost> v2 = host -> host.environment.put("ETCD_ENABLE_V2", "true");

        assertThat(obstacle(v2)).isEmpty();
        assertThat(obstacle(v2.andThen(host -> host.installed = Version.parse("3.6.17"))))
                .startsWith("restart-unfit-version");
    }

    @Test
    void the_v2_api_is_on_or_off_in_each_spelling_that_etcd_accepts() {
        for (var on : List.of("1", "t", "True")) {
            assertThat(obstacleToUpgradeWithV2(on)).as(on).startsWith("restart-unfit-version");
        }
        for (var off : List.of("0", "f", "false")) {
            assertThat(obstacleToUpgradeWithV2(off)).as(off).isEmpty();
        }
    }

    private String obstacleToUpgradeWithV2(String value) {
        return obstacle(host -> {
            host.environment.put("ETCD_ENABLE_V2", value);
            host.installed = Version.parse("3.6.17");
        });
    }

    @Test
    void settings_that_were_changed_under_the_running_process_are_found() {
        assertThat(obstacle(host -> host.arguments = List.of("/usr/bin/etcd", "--name", "x")))
                .contains("ETCD_NAME is set both");
        assertThat(obstacle(SceneHost::wiped)).startsWith("restart-without-data");
        assertThat(obstacle(host -> host.dataOwner = Optional.of("root"))).contains("belong to root");
        assertThat(obstacle(host -> host.loadState = "masked")).contains("etcd2.service is masked");
        assertThat(obstacle(host -> host.environment.put("ETCD_FORCE_NEW_CLUSTER", "true")))
                .startsWith("force-new-cluster-left");
    }

    @Test
    void a_retention_in_days_is_found() {
        for (var fine : List.of("1", "0", "1h30m", "0.5h")) {
            assertThat(obstacle(host -> host.environment.put("ETCD_AUTO_COMPACTION_RETENTION", fine)))
                    .isEmpty();
        }
        assertThat(obstacle(host -> host.environment.put("ETCD_AUTO_COMPACTION_RETENTION", "1d")))
                .contains("etcd refuses `1d`");
    }

    @Test
    void a_port_or_an_address_counts_only_if_etcd_does_not_listen_like_that_already() {
        assertThat(listening("http://10.0.1.2:2390", 2390, "etcd")).isEmpty();
        assertThat(listening("http://10.0.1.2:2390", 9, "etcd"))
                .contains("the other members connect to http://10.0.1.2:2380");
        assertThat(listening("http://10.0.1.9:2380", 2380, "etcd")).contains("does not have that address");
        assertThat(listening("http://0.0.0.0:2380,http://0.0.0.0:80", 80, "nginx"))
                .contains("which nginx holds");
    }

    private static String listening(String urls, int port, String program) {
        var seen = ward(host -> host.environment.put("ETCD_LISTEN_PEER_URLS", urls))
                .seen();
        var exam = HostExam.ofLog(List.of())
                .withAddresses(List.of("10.0.1.2"))
                .withListeners(
                        List.of(new HostExam.Listener(2379, 7, "etcd"), new HostExam.Listener(port, 7, program)));
        return obstacle(seen.withExam(Examination.NONE.withHosts(Map.of(HOST, exam))));
    }

    @Test
    void a_unit_that_is_not_loaded_is_only_a_note_and_still_stops_a_restart() {
        var ward = ward(host -> host.needsReload = true);

        assertThat(ward.only("unit-not-reloaded 10.0.1.2").matters()).isFalse();
        assertThat(obstacle(ward.seen())).startsWith("unit-not-reloaded");
    }

    @Test
    void a_newer_version_is_a_note_and_stops_nothing() {
        var ward = ward(host -> host.installed = Version.parse("3.5.30"));

        assertThat(ward.only("other-version-installed 10.0.1.2").commands()).containsExactly("restart members");
        assertThat(obstacle(ward.seen())).isEmpty();
    }

    @Test
    void the_certificates_of_the_others_and_of_the_bot_count_too() {
        assertThat(obstacle(Ward.secured().file(3, Role.PEER, "expired").seen()))
                .contains("On 10.0.1.3", "expired");
        assertThat(obstacle(Ward.secured().bot("expired", "ca").seen())).contains("My own certificate");
        assertThat(obstacle(Ward.secured().file(2, Role.PEER, "expiring").seen()))
                .isEmpty();
    }

    @Test
    void no_secret_of_the_settings_is_sent_back_to_the_host() {
        var seen = ward(host -> host.arguments = List.of(
                        "/usr/bin/etcd", "--initial-cluster-token", "hunter2", "--discovery-proxy=http://a:hunter2@b"))
                .seen();

        assertThat(new StartNeeds(HOST, seen.unit(HOST).orElseThrow()).all(true).toString())
                .contains("--initial-cluster-token", "--discovery-proxy=http://b")
                .doesNotContain("hunter2", "keys/discovery");
    }
}
