package dev.quorate.core.detect.members;

import static dev.quorate.core.detect.BrokenHost.commands;
import static dev.quorate.core.detect.BrokenHost.fatal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.PeerConnection;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.BrokenHost;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Causes that show only when one member is held against another, with a quorum and without.
final class BetweenMembersTest {
    private static final PeerConnection STUCK =
            new PeerConnection("10.0.1.3", 1500, 45, 64_512, 5, Duration.ofMillis(9592));
    private static final PeerConnection ALIVE = new PeerConnection("10.0.1.3", 1500, 0, 0, 0, Duration.ofMillis(96));
    private static final String CANNOT_BIND =
            fatal("discovery failed", "listen tcp 10.0.1.2:2380: bind: cannot assign requested address");

    @Test
    void a_member_that_is_rejected_is_explained_by_the_unread_ca_of_the_others() {
        var found = Findings.detect(rotated().seen()).stream()
                .filter(Finding::matters)
                .toList();

        assertThat(found).extracting(one -> one.code().id()).containsExactly("certificate-ca-not-read");
        assertThat(found.getFirst().summary())
                .startsWith("10.0.1.2 is rejected, because etcd on 10.0.1.1 and 10.0.1.3");
        assertThat(found.getFirst().cures().getFirst().words()).contains("old certificate");
        assertThat(found.getFirst().cures().getLast().words()).contains("10.0.1.3, then on 10.0.1.1");
        assertThat(rotated().findings()).flatMap(Finding::commands).containsExactly("restart members");
    }

    @Test
    void an_unread_ca_that_has_not_signed_its_certificate_explains_nothing() {
        assertThat(rotated().file(2, Role.PEER, "good").found())
                .noneMatch(found -> found.startsWith("certificate-ca-not-read"));
    }

    @Test
    void an_old_ca_in_a_file_that_changed_counts_once_the_log_shows_the_rejection() {
        var ward = Ward.secured().silent(2, EndpointView.Silence.TIMEOUT).process(1, 9, Optional.empty());
        var files = Map.of(Ward.KUBEADM + "peer_ca.crt", new HostTimes.File(Scene.AT.minusSeconds(600), 1));
        ward.examined(
                1,
                exam -> exam.withTimeline(new HostTimes(Optional.empty(), Optional.empty(), files, List.of()))
                        .withConnections(List.of()));
        var line = "rejected connection from \"%s:4711\" (error \"tls: failed to verify client's certificate: x509:"
                + " certificate signed by unknown authority\", ServerName \"\")";
        ward.logs(1, 1, line.formatted("10.0.1.77"));
        assertThat(ward.found()).doesNotContain("certificate-ca-not-read 10.0.1.2");

        ward.logs(1, 1, line.formatted("10.0.1.2"));
        assertThat(ward.found()).contains("certificate-ca-not-read 10.0.1.2");
    }

    @Test
    void a_member_that_is_turned_away_for_its_address_is_known_from_the_logs_of_the_others() {
        var found = Ward.secured()
                .silent(2, EndpointView.Silence.TIMEOUT)
                .logs(
                        1,
                        1,
                        "{\"level\":\"warn\",\"msg\":\"rejected"
                            + " connection\",\"remote-addr\":\"10.0.1.2:4711\",\"error\":\"tls: \\\"10.0.1.2\\\" does"
                            + " not match any of DNSNames [\\\"b.corp.test\\\"]\"}")
                .only("certificate-refused 10.0.1.2");

        assertThat(found.cures().getFirst().words()).contains("names the address 10.0.1.2");
    }

    @Test
    void large_packets_that_vanish_are_blamed_on_the_network() {
        var found = sending(STUCK, ALIVE).only("large-packets-dropped 10.0.1.3");

        assertThat(commands(found)).containsExactly("ping -c 3 -M do -s 1472 10.0.1.3");
    }

    @Test
    void a_host_that_is_gone_or_frozen_and_a_cut_heartbeat_are_not_taken_for_that() {
        var silentToo = new PeerConnection("10.0.1.3", 1500, 0, 0, 0, Duration.ofMillis(9700));
        var windowFull = new PeerConnection("10.0.1.3", 1500, 0, 0, 5, Duration.ofSeconds(3));
        var heartbeats = new PeerConnection("10.0.1.3", 1500, 10, 600, 5, Duration.ofSeconds(9));

        assertThat(sending(STUCK, silentToo).found()).isEmpty();
        assertThat(sending(windowFull, ALIVE).found()).isEmpty();
        assertThat(sending(heartbeats, ALIVE).found()).isEmpty();
    }

    @Test
    void a_connection_that_an_ended_partition_has_left_stuck_is_not_taken_for_that() {
        var leftOver = new PeerConnection("10.0.1.3", 1500, 1, 906, 8, Duration.ofSeconds(77));

        assertThat(sending(leftOver, ALIVE).found()).isEmpty();
    }

    @Test
    void a_new_address_can_be_kept_or_given_back() {
        var found = BrokenHost.failingWith(CANNOT_BIND)
                .addressed("127.0.0.1", "172.17.0.1", "10.0.1.12")
                .finding("address-missing");

        assertThat(found.summary()).contains("has a new address, 10.0.1.12");
        assertThat(found.cures().getFirst().words()).contains("old address back", "Or keep 10.0.1.12");
        assertThat(found.commands()).startsWith("fix peer url of 10.0.1.2");
    }

    @Test
    void without_a_quorum_only_the_old_address_helps() {
        var host = BrokenHost.failingWith(CANNOT_BIND).addressed("10.0.1.12");
        withoutQuorum(host.scene);

        assertThat(host.finding("address-missing").summary()).contains("new address");
        assertThat(host.advice()).noneMatch(line -> line.startsWith("fix peer url"));
    }

    @Test
    void settings_that_were_corrected_are_not_blamed_for_the_last_start() {
        var host = BrokenHost.failingWith(CANNOT_BIND.replace("10.0.1.2", "10.0.1.9"))
                .ended("failed", "start-limit-hit");

        var _ = host.where(one -> one.environment.put("ETCD_LISTEN_PEER_URLS", "http://10.0.1.9:2380"))
                .finding("address-missing");
        var _ = host.where(one -> one.environment.put("ETCD_LISTEN_PEER_URLS", "http://10.0.1.2:2380"))
                .finding("start-limit-hit");
    }

    @Test
    void a_host_behind_nat_has_not_moved() {
        var _ = BrokenHost.failingWith("walpb: crc mismatch")
                .addressed("192.168.0.2")
                .finding("wal-damaged");
    }

    @Test
    void a_wrong_peer_url_is_found_without_a_quorum() {
        var scene = withoutQuorum(Scene.of(3)
                .host(
                        1,
                        host -> host.environment.putAll(Map.of(
                                "ETCD_LISTEN_PEER_URLS",
                                "http://0.0.0.0:7001",
                                "ETCD_INITIAL_ADVERTISE_PEER_URLS",
                                "http://10.0.1.1:7001"))));

        assertThat(new PeerUrlDetector().in(scene.state()))
                .singleElement()
                .satisfies(found -> assertThat(found.cures().getFirst().words()).contains("at http://10.0.1.1:2380"));
    }

    @Test
    void a_member_beside_its_disk_and_a_full_database_are_found_without_a_quorum() {
        var ward = new Ward().database(1900 << 20, 1900 << 20).everywhere(Metric.QUOTA, 2L << 30);
        var mount = new Symptoms.AbsentMount("/dev/sdb1", "/var/lib/etcd2", "", true);
        withoutQuorum(ward.scene).host(1, host -> host.symptoms = Symptoms.NONE.withAbsentMounts(List.of(mount)));

        assertThat(ward.found()).contains("disk-not-mounted 10.0.1.1", "quota-near cluster");
        assertThat(ward.findings()).flatMap(Finding::commands).doesNotContain("free space");
    }

    @Test
    void a_gateway_that_is_off_leaves_the_cluster_healthy() {
        var scene = Scene.of(3)
                .host(
                        2,
                        host -> host.configFile =
                                Optional.of(new HostView.ConfigFile("/etc/etcd.yaml", "", new TreeMap<>())));
        var found = new JsonGatewayDetector().in(scene.state());

        assertThat(found).extracting(Finding::summary).containsExactly("etcd's JSON gateway is off on 10.0.1.2.");
        assertThat(found.getFirst().cures().getFirst().words())
                .contains("`enable-grpc-gateway: true` to /etc/etcd.yaml");
        assertThat(Findings.areHealthy(scene.state(), found)).isTrue();
        assertThat(new JsonGatewayDetector().in(scene.version(2, "3.5.16").state()))
                .isEmpty();
    }

    @Test
    void a_gateway_that_is_on_only_in_the_settings_needs_the_restart() {
        var seen = Scene.of(3)
                .state()
                .withExam(Examination.NONE.withEndpoints(
                        Map.of(Scene.client(1), Vitals.NONE.withGateway(Optional.of(false)))));

        assertThat(new JsonGatewayDetector().in(seen))
                .flatMap(Finding::cures)
                .singleElement()
                .satisfies(cure -> assertThat(cure.lines()).containsExactly("restart members"));
    }

    private static Scene withoutQuorum(Scene scene) {
        var list = scene.clear().members();
        return scene.reading(1, new EndpointView.NotCurrent("no leader", list))
                .silent(2)
                .silent(3);
    }

    private static Ward sending(PeerConnection... connections) {
        var ward = new Ward().withoutMetrics(3).atFirstSight();
        ward.scene.reading(3, EndpointView.NotCurrent.of("it is behind"));
        return ward.examined(1, exam -> exam.withTimeline(HostTimes.UNKNOWN).withConnections(List.of(connections)));
    }

    /// All files have both CAs, and only the second member has been restarted, with a certificate of the new one.
    private static Ward rotated() {
        var ward = Ward.secured().silent(2, EndpointView.Silence.TIMEOUT).file(2, Role.PEER, "new-ca");
        IntStream.rangeClosed(1, 3).forEach(number -> ward.file(number, Role.PEER_CA, "both-cas"));
        return ward.process(1, 9, Optional.empty()).process(3, 9, Optional.empty());
    }
}
