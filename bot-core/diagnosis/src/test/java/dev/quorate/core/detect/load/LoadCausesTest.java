package dev.quorate.core.detect.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.DiagnoseQuestion;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Members that are up but sick.
final class LoadCausesTest {
    private static final String STALL = "fdatasync|sync duration";
    private static final String LATE =
            "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk";

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void real_metrics_have_all_that_is_read(String version) {
        var sample = Metrics.parse(Scene.AT, Ward.resource("metrics/" + version + ".txt"))
                .orElseThrow();

        // etcd lists no failed sends before there is one. OldReleasesTest reads the metrics of the v2 API.
        var unlisted = EnumSet.of(
                Metric.SEND_FAILURES, Metric.V2_PUTS, Metric.V2_POSTS, Metric.V2_DELETES, Metric.V2_WATCHERS);
        assertThat(sample.values().keySet().stream().map(Metrics.Series::metric))
                .containsAll(EnumSet.complementOf(unlisted));
        assertThat(sample.of(Metric.QUOTA)).contains(2L << 30);
        assertThat(sample.of(Metric.CLUSTER_VERSION))
                .contains((long) Version.parse(version).orElseThrow().minor());
        assertThat(sample.timesOf(Metric.WAL_FSYNC).slowerThan(Duration.ofSeconds(1)))
                .isBetween(2L, 5L);
    }

    @Test
    void what_is_not_from_etcd_is_no_sample() {
        assertThat(Metrics.parse(Scene.AT, "404 page not found")).isEmpty();
        assertThat(Metrics.parse(Scene.AT, "etcd_server_proposals_committed_total NaN\nprocess_open_fds 1"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void a_busy_cluster_on_a_busy_machine_has_no_finding(String version) {
        var ward = new Ward(version);
        ward.syncs(1, 300, 0.05)
                .syncs(2, 300, 0.02)
                .syncs(3, 300, 0.01)
                .goes(1, Metric.LATE_HEARTBEATS.word(), 500, 504)
                .goes(2, Metric.SLOW_WATCHERS.word(), 2, 1)
                .goes(3, Metric.COMMITTED.word(), 3000, 400)
                .roundTrips(1, 2, 400, 9)
                .logs(1, 2, ward.line(STALL))
                .logs(1, 12, LATE)
                .logs(2, 2, ward.line("range_response_count"))
                .logs(3, 9, ward.line(STALL), Duration.ofHours(1));

        assertThat(ward.found()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void a_leader_whose_disk_stalls_hands_over_to_the_quickest(String version) {
        var ward = new Ward(version).atFirstSight();
        var found = ward.logs(1, 3, ward.line(STALL)).logs(1, 60, LATE).only("disk-slow 10.0.1.1");

        assertThat(found.evidence().getFirst().text()).containsPattern("1\\.3\\d+s");
        assertThat(found.commands()).containsExactly("move leader to 10.0.1.2");
    }

    @Test
    void the_lead_goes_to_no_member_that_is_slow_too() {
        var findings =
                new Ward().syncs(1, 9, 0.4).syncs(2, 9, 0.4).syncs(3, 9, 0.002).findings();

        assertThat(findings)
                .extracting(Finding::commands)
                .containsExactly(List.of("move leader to 10.0.1.3"), List.of());
    }

    @Test
    void a_disk_that_is_many_times_slower_than_the_others_stands_out() {
        new Ward().syncs(1, 50, 0.002).syncs(2, 50, 0.002).syncs(3, 50, 0.06).only("disk-slow 10.0.1.3");
    }

    @Test
    void old_stalls_count_again_with_a_new_one() {
        new Ward().syncs(2, 1, 1.5).only("disk-slow 10.0.1.2");
    }

    @Test
    void a_restart_between_the_samples_is_no_measurement() {
        assertThat(new Ward()
                        .syncs(2, 9, 1.5)
                        .goes(2, Metric.STARTED.word(), 5, 6)
                        .found())
                .isEmpty();
    }

    @Test
    void members_that_wait_for_their_disks_are_not_just_down() {
        var ward = new Ward().withoutSsh().atFirstSight();
        for (var number = 1; number <= 3; number++) {
            ward.scene.reading(number, EndpointView.NotCurrent.of("it has no leader"));
        }
        var findings = Findings.detect(ward.seen());

        assertThat(findings.getFirst().code()).isEqualTo(SlowDiskDetector.SLOW);
        assertThat(findings).flatExtracting(Finding::commands).isEmpty();
    }

    @Test
    void late_heartbeats_blame_the_cpu_only_if_the_disk_is_seen_to_be_quick() {
        var ward = new Ward().goes(1, Metric.LATE_HEARTBEATS.word(), 0, 24);

        assertThat(ward.only("cpu-starved 10.0.1.1").summary()).contains("Either", "CPU", "disk is slow");
        assertThat(ward.syncs(1, 20, 0.002).only("cpu-starved 10.0.1.1").summary())
                .contains("its disk is fast");
    }

    @Test
    void a_cpu_limit_is_named_and_lifted() {
        var found = new Ward()
                .process(2, 30, Optional.of(new HostExam.Throttling(0.1, 1000, 900)))
                .only("cpu-starved 10.0.1.2");

        assertThat(Ward.lines(found)).containsExactly("systemctl set-property etcd2.service CPUQuota=");
    }

    @Test
    void a_slow_link_is_named_by_its_ends_and_two_by_the_member_that_they_share() {
        var ward = new Ward().roundTrips(3, 1, 1, 8);

        assertThat(ward.only("network-slow cluster").summary()).endsWith("between 10.0.1.1 and 10.0.1.3.");
        assertThat(ward.roundTrips(1, 2, 1, 8).only("network-slow 10.0.1.1").commands())
                .hasSize(1);
    }

    @Test
    void slow_round_trips_are_a_warning_while_quorum_reads_are_slow_too() {
        var ward = new Ward().roundTrips(3, 1, 1, 8);
        ward.scene.endpoint(
                3,
                view -> view instanceof EndpointView.Answered(var url, _, var status, var reading)
                        ? new EndpointView.Answered(
                                url, new Evidence(Scene.AT, "", Duration.ofMillis(300)), status, reading)
                        : view);

        assertThat(ward.only("network-slow cluster").matters()).isTrue();
    }

    @Test
    void a_long_way_is_no_fault_where_the_election_timeout_allows_for_it() {
        var ward = new Ward().roundTrips(3, 1, 1, 8);
        ward.scene.host(3, host -> host.environment.put("ETCD_ELECTION_TIMEOUT", "5000"));

        assertThat(ward.found()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void broken_streams_blame_the_network_unless_the_peer_has_restarted(String version) {
        var ward = new Ward(version);
        ward.logs(
                2,
                12,
                ward.line("TCP").replaceAll("\\b[0-9a-f]{16}\\b", Scene.id(3).hex()));

        ward.only("network-slow cluster");
        assertThat(ward.has(3, Metric.STARTED, Scene.AT.getEpochSecond() - 10).found())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void four_elections_are_flapping_unless_the_lead_was_handed_over(String version) {
        var ward = new Ward(version);
        for (var term = 5; term < 9; term++) {
            var elected = ward.line("elected leader").replace("at term 2", "at term " + term);
            ward.logs(1, 1, elected).logs(2, 1, elected);
        }

        assertThat(ward.only("leader-flapping cluster").summary()).contains("4 leader elections");
        var cure = ward.only("leader-flapping cluster").cures().getLast().words();
        assertThat(cure.contains("ETCD_PRE_VOTE=true")).as(cure).isEqualTo(version.startsWith("3.4"));
        assertThat(ward.logs(2, 1, new Ward("3.4.23").line("MsgTimeoutNow")).found())
                .isEmpty();
    }

    @Test
    void elections_are_counted_without_a_log_too() {
        new Ward().withoutSsh().goes(2, Metric.LEADER_CHANGES.word(), 80, 82).only("leader-flapping cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void huge_reads_name_their_prefix(String version) {
        var ward = new Ward(version);

        assertThat(ward.logs(2, 3, ward.line("range_response_count"))
                        .only("huge-reads 10.0.1.2")
                        .summary())
                .endsWith("the keys from /registry/pods/ to a client.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.16", "3.6.17"})
    void huge_reads_name_their_client_and_count_once(String version) {
        var ward = new Ward(version);
        var stats = ward.line("request stats").replace("/registry/pods/", "/<!channel>`x`");

        assertThat(ward.logs(2, 2, stats)
                        .logs(2, 2, ward.line("range_response_count"))
                        .found())
                .isEmpty();
        assertThat(ward.logs(2, 1, stats).only("huge-reads 10.0.1.2").summary())
                .endsWith("from /??channel??x? to 127.0.0.1.");
    }

    @Test
    void a_watcher_is_slow_only_if_it_stays_behind() {
        var ward = new Ward().has(3, Metric.SLOW_WATCHERS, 1).has(3, Metric.PENDING_EVENTS, 140);

        ward.only("watchers-slow 10.0.1.3");
        assertThat(ward.atFirstSight().found()).isEmpty();
    }

    @Test
    void many_leases_matter_while_their_number_grows() {
        var ward = new Ward().has(1, Metric.LEASES_GRANTED, 90_000);

        assertThat(ward.only("leases-leak cluster").matters()).isFalse();
        assertThat(ward.goes(1, Metric.LEASES_GRANTED.word(), 90_000, 90_050)
                        .only("leases-leak cluster")
                        .matters())
                .isTrue();
        assertThat(ward.has(1, Metric.LEASES_REVOKED, 89_000).found()).isEmpty();
    }

    @Test
    void a_note_that_the_second_sample_makes_a_warning_is_told() {
        var first =
                new Ward().has(1, Metric.LEASES_GRANTED, 90_000).atFirstSight().seen();
        var second =
                new Ward().goes(1, Metric.LEASES_GRANTED.word(), 90_000, 90_050).seen();

        assertThat(new DiagnoseQuestion()
                        .followUp(Optional.empty(), first, second, Planner.NONE)
                        .orElseThrow()
                        .rows()
                        .toString())
                .contains("the number grows");
    }

    @Test
    void a_backlog_of_entries_is_the_defragmentation_if_there_is_one() {
        var ward = new Ward().has(2, Metric.COMMITTED, 7000);

        assertThat(ward.only("apply-lag 10.0.1.2").severity()).isEqualTo(Severity.CRITICAL);
        ward.has(2, Metric.DEFRAGMENTING, 1).only("defragmenting 10.0.1.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.16", "3.6.17"})
    void the_log_tells_why_a_defragmenting_member_is_silent(String version) {
        var ward = new Ward(version).silent(2, Silence.TIMEOUT).port(2, new Contact.Open());

        ward.logs(2, 1, ward.line("starting")).only("defragmenting 10.0.1.2");
        assertThat(ward.logs(2, 1, ward.line("finished")).found()).doesNotContain("defragmenting 10.0.1.2");
    }

    @Test
    void a_follower_lags_if_it_lacks_later_what_the_leader_had_before() {
        var ward = new Ward();
        ward.scene.revision(9000);
        ward.everywhere(Metric.COMMITTED, 9010).everywhere(Metric.APPLIED, 9010);

        assertThat(ward.goes(3, Metric.COMMITTED.word(), 2000, 8900).found()).isEmpty();
        assertThat(ward.goes(3, Metric.COMMITTED.word(), 2000, 3000)
                        .only("follower-lagging 10.0.1.3")
                        .summary())
                .contains("catching up");
    }

    @Test
    void descriptors_run_out_before_the_limit() {
        new Ward()
                .has(1, Metric.MOST_FILES, 1024)
                .has(1, Metric.OPEN_FILES, 830)
                .only("too-many-open-files 10.0.1.1");
        new Ward().silent(2, Silence.TIMEOUT).process(2, 900, Optional.empty()).only("too-many-open-files 10.0.1.2");
    }

    @Test
    void metrics_that_cannot_be_read_are_a_note_after_the_second_try() {
        var ward = new Ward().withoutMetrics(2);
        ward.scene.host(2, host -> host.environment.put("ETCD_LISTEN_METRICS_URLS", "http://127.0.0.1:2381"));

        assertThat(Ward.lines(ward.only("metrics-not-read cluster")))
                .containsExactly("curl -s http://127.0.0.1:2381/metrics");
        assertThat(ward.atFirstSight().found()).isEmpty();
    }

    @Test
    void a_client_that_logs_in_for_each_request_is_told_from_one_that_logged_in_often_long_ago() {
        var logins =
                "grpc_server_started_total{grpc_method=\"Authenticate\",grpc_service=\"etcdserverpb.Auth\",grpc_type=\"unary\"}";
        assertThat(new Ward().goes(2, logins, 90_000, 90_004).found()).isEmpty();

        var ward = new Ward().goes(2, logins, 100, 130);
        assertThat(ward.only("logins-frequent 10.0.1.2").evidence().getFirst().text())
                .startsWith("30 logins");
        assertThat(ObservedMember.all(ward.seen()).get(1).increaseOf(Metric.SNAPSHOTS_BEGUN))
                .isZero();
    }

    @Test
    void very_many_watchers_are_counted() {
        assertThat(new Ward().has(1, Metric.WATCHERS, 5000).found()).isEmpty();
        assertThat(new Ward()
                        .has(1, Metric.WATCHERS, 100_000)
                        .only("watchers-many 10.0.1.1")
                        .summary())
                .contains("100,000 watchers");
    }

    @Test
    void a_leader_is_far_only_if_another_member_has_a_majority_close_by() {
        assertThat(Ward.lines(withDistances(0.0512, 0.0512, 0.0004).only("leader-far 10.0.1.1")))
                .containsExactly("move leader to 10.0.1.2");
        assertThat(withDistances(0.0004, 0.0512, 0.0512).found()).isEmpty();
        assertThat(withDistances(0.0512, 0.0512, 0.0512).found()).isEmpty();
        assertThat(withDistances(0.0032, 0.0032, 0.0004).found()).isEmpty();
    }

    /// The round trips in seconds from the leader 1 to 2 and 3, and between those.
    private static Ward withDistances(double toSecond, double toThird, double between) {
        var ward = new Ward();
        IntStream.rangeClosed(1, 3).forEach(number -> ward.scene.takes(number, Duration.ofMillis(60)));
        return ward.usualRoundTrip(1, 2, toSecond).usualRoundTrip(1, 3, toThird).usualRoundTrip(2, 3, between);
    }
}
