package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.BlockedPort;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.finding.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ServingMemberDetectorTest {
    private static final String GUARDED_KILL =
            "find -L /proc/4711/fd -maxdepth 1 -samefile /var/lib/etcd2/member/snap/db | grep -q . && kill 4711";
    private static final Duration JUST_NOW = Duration.ofSeconds(2);

    @Test
    void a_stray_etcd_is_named_with_its_process_and_blocks_a_restart() {
        var ward = new Ward();
        ward.scene.host(2, ServingMemberDetectorTest::hasStray);

        var finding = only(ward);

        assertThat(finding.code().id()).isEqualTo("etcd-outside-unit");
        assertThat(finding.summary()).contains("process 4711", "etcd2.service");
        assertThat(finding.meaning()).contains("keep the quorum");
        assertThat(lines(finding)).containsSubsequence(GUARDED_KILL, "start member 10.0.1.2");
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen()))
                .contains(finding);
    }

    @Test
    void the_files_of_a_stray_etcd_of_root_are_looked_at_after_its_end() {
        var ward = new Ward();
        ward.scene.host(2, host -> {
            hasStray(host);
            host.symptoms = host.symptoms.withOwners(new TreeSet<>(List.of("root")));
        });

        assertThat(lines(warnings(ward).getFirst())).containsSubsequence(GUARDED_KILL, "diagnose 10.0.1.2");
    }

    @Test
    void a_stray_etcd_keeps_running_beside_a_unit_without_data() {
        var ward = new Ward();
        ward.scene.host(2, SceneHost::wiped).host(2, ServingMemberDetectorTest::hasStray);

        assertThat(warnings(ward))
                .flatMap(ServingMemberDetectorTest::lines)
                .contains("ps -ww -o args= -p 4711")
                .noneMatch(line -> line.contains("kill") || line.startsWith("start member"));
    }

    @Test
    void a_unit_that_keeps_trying_is_locked_before_the_stray_etcd_ends() {
        var ward = new Ward();
        ward.scene.host(2, ServingMemberDetectorTest::hasStray).host(2, SceneHost::crashLoops);

        assertThat(String.join("\n", lines(only(ward)))).containsSubsequence("systemctl stop", "kill 4711");
    }

    @Test
    void a_stray_etcd_that_holds_the_quorum_comes_with_a_warning() {
        var ward = new Ward().silent(3, EndpointView.Silence.REFUSED);
        ward.scene.host(2, ServingMemberDetectorTest::hasStray);

        assertThat(warnings(ward))
                .filteredOn(finding -> finding.isOn(Scene.address(2)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.meaning()).contains("Reads and writes fail"));
    }

    @Test
    void a_silent_stray_etcd_is_not_answered_with_a_start() {
        var ward = new Ward().silent(2, EndpointView.Silence.TIMEOUT);
        ward.scene.host(2, ServingMemberDetectorTest::hasStray);

        assertThat(warnings(ward).getFirst().code().id()).isEqualTo("port-taken");
        assertThat(lines(warnings(ward).getFirst())).contains(GUARDED_KILL);
    }

    @Test
    void a_lost_peer_is_found_without_a_login() {
        var finding = only(new Ward().withoutSsh().peers(1, 2, 1, 1).peers(1, 3, 0, 0));

        assertThat(finding.code().id()).isEqualTo("peer-unreachable");
        assertThat(finding.summary()).isEqualTo("etcd on 10.0.1.1 cannot connect to 10.0.1.3.");
    }

    @Test
    void a_peer_that_was_never_reached_has_no_series() {
        assertThat(only(new Ward().peers(1, 2, 1, 1)).summary()).endsWith("to 10.0.1.3.");
    }

    @Test
    void the_log_stands_in_for_a_second_sample() {
        var ward = new Ward().peers(1, 2, 1, 1).peers(1, 3, 1, 0).logs(1, 1, failure(3, "i/o timeout"), JUST_NOW);

        assertThat(only(ward).evidence()).singleElement().asString().contains("i/o timeout");
    }

    @Test
    void a_new_firewall_rule_is_found_while_the_open_connections_still_count() {
        var ward = new Ward().peers(1, 2, 1, 1).peers(1, 3, 1, 1).logs(1, 1, failure(3, "i/o timeout"), JUST_NOW);
        assertThat(ServingMemberDetector.findHostsThatMayLackPeers(ward.seen())).containsExactly(Scene.address(1));
        assertThat(warnings(ward)).as("the port is open again").isEmpty();

        var closed = new BlockedPort(Scene.peer(3), List.of(Scene.address(1)), "no answer");
        ward.scene.host(1, host -> host.symptoms = host.symptoms.withBlockedPorts(List.of(closed)));

        assertThat(only(ward).code().id()).isEqualTo("peer-port-blocked");
    }

    @Test
    void a_listener_on_loopback_is_no_firewall() {
        var ward = new Ward().peers(1, 2, 1, 1).peers(1, 3, 0, 0);
        ward.logs(
                1,
                1,
                "health check for peer " + Scene.id(3).hex()
                        + " could not connect: dial tcp 10.0.1.3:2380: connect: connection refused",
                JUST_NOW);
        var closed = new BlockedPort(Scene.peer(3), List.of(Scene.address(1)), "the connection is refused");
        ward.scene.host(1, host -> host.symptoms = host.symptoms.withBlockedPorts(List.of(closed)));
        ward.scene.host(3, host -> host.environment.put("ETCD_LISTEN_PEER_URLS", "http://127.0.0.1:2380"));

        var finding = only(ward);

        assertThat(finding.summary())
                .startsWith("etcd on 10.0.1.3 listens for its peers only at http://127.0.0.1:2380");
        assertThat(finding.cures().toString()).contains("ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380");

        ward.scene.host(
                3, host -> host.environment.put("ETCD_LISTEN_PEER_URLS", "http://127.0.0.1:2380,http://10.0.1.3:2380"));
        assertThat(only(ward).code().id()).isEqualTo("peer-port-blocked");
    }

    @Test
    void every_name_that_does_not_resolve_is_named_at_once() {
        var ward = withNames().peers(1, 2, 0, 0).peers(1, 3, 0, 0);
        ward.logs(1, 1, failure(2, "lookup node2: no such host"), JUST_NOW)
                .logs(1, 1, failure(3, "lookup node3: no such host"), JUST_NOW);

        var finding = only(ward);

        assertThat(finding.summary()).isEqualTo("etcd on 10.0.1.1 cannot resolve the names node2 and node3.");
        assertThat(lines(finding)).containsExactly("getent hosts -- node2 node3");
    }

    @Test
    void a_name_and_a_closed_port_are_both_named() {
        var ward = withNames().peers(1, 2, 0, 0).peers(1, 3, 0, 0);
        ward.logs(1, 1, failure(2, "lookup node2: no such host"), JUST_NOW)
                .logs(1, 1, failure(3, "i/o timeout"), JUST_NOW);
        var closed = new BlockedPort(Scene.peer(3), List.of(Scene.address(1)), "no answer");
        ward.scene.host(1, host -> host.symptoms = host.symptoms.withBlockedPorts(List.of(closed)));

        assertThat(warnings(ward))
                .extracting(finding -> finding.code().id())
                .containsExactlyInAnyOrder("peer-name-unresolved", "peer-port-blocked");
    }

    @Test
    void the_member_between_two_that_are_cut_off_from_each_other_must_not_restart() {
        var oneWay = new Ward().peers(1, 2, 1, 1).peers(1, 3, 0, 0);
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), oneWay.seen()))
                .isEmpty();

        var bothWays = oneWay.peers(3, 2, 1, 1).peers(3, 1, 0, 0).seen();
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), bothWays))
                .isPresent();
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(1), bothWays))
                .isEmpty();
        assertThat(BlockingFindings.findStartBlocker(Scene.address(2), bothWays))
                .as("a restore stops all members")
                .isEmpty();
    }

    private static Ward withNames() {
        var ward = new Ward();
        for (var number = 1; number <= 3; number++) {
            var name = "node" + number;
            var peer = List.of(new Url("http", name, 2380));
            ward.scene.member(number, Member.of(Scene.id(number), name, peer, List.of(Scene.client(number)), false));
        }
        return ward;
    }

    private static String failure(int peer, String error) {
        return "health check for peer " + Scene.id(peer).hex() + " could not connect: dial tcp: " + error;
    }

    private static void hasStray(SceneHost host) {
        host.activeState = "failed";
        host.subState = "failed";
        host.mainPid = 0;
        host.symptoms = host.symptoms.withStrayPid(Optional.of(4711L));
    }

    private static List<String> lines(Finding finding) {
        return finding.cures().stream().flatMap(cure -> cure.lines().stream()).toList();
    }

    private static List<Finding> warnings(Ward ward) {
        return Findings.detect(ward.seen()).stream().filter(Finding::matters).toList();
    }

    private static Finding only(Ward ward) {
        assertThat(warnings(ward)).hasSize(1);
        return warnings(ward).getFirst();
    }
}
