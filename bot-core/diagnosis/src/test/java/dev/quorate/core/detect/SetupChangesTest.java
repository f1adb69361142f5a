package dev.quorate.core.detect;

import static dev.quorate.core.detect.BrokenHost.EXITED;
import static dev.quorate.core.detect.BrokenHost.STARTING;
import static dev.quorate.core.detect.BrokenHost.evidence;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member is down for a cause that no detector knows.
final class SetupChangesTest {
    private static final String READY = "ready to serve client requests";
    private static final String SETTINGS = "/etc/default/etcd";

    @Test
    void the_fatal_line_is_quoted_and_not_the_warnings_after_it() {
        var host = BrokenHost.ofThree()
                .logs(STARTING, "{\"level\":\"warn\",\"msg\":\"server error\",\"error\":\"the moon has set\"}");
        IntStream.range(0, 60)
                .forEach(number -> host.logs("{\"level\":\"warn\",\"msg\":\"stopped stream " + number + "\"}"));

        assertThat(evidence(unknown(host)))
                .contains("server error: the moon has set")
                .noneMatch(clue -> clue.contains("stopped stream"));
    }

    @Test
    void without_a_level_the_line_before_the_exit_is_the_fatal_one() {
        var host = BrokenHost.ofThree()
                .logs(STARTING, "error at first", "the moon has set")
                .logs(Source.SYSTEMD, Duration.ofSeconds(4), EXITED, "Failed to start etcd");

        assertThat(evidence(unknown(host))).contains("the moon has set").doesNotContain("error at first", EXITED);
    }

    @Test
    void the_last_end_counts_although_an_earlier_one_said_more() {
        var killed = "etcd2.service: Failed with result 'oom-kill'.";
        var log = List.of(
                LogLine.ofEtcd(Scene.AT.minusSeconds(600), "panic: long ago"),
                LogLine.parse(Scene.AT, Source.SYSTEMD, killed));

        assertThat(FatalLine.in(log)).contains(log.getLast());
    }

    @Test
    void a_crash_from_before_it_was_last_ready_is_not_blamed() {
        var host = BrokenHost.ofThree()
                .logs(Source.ETCD, Duration.ofDays(2), "panic: long ago")
                .logs(Source.ETCD, Duration.ofDays(1), READY)
                .logs("error one", "error two");

        assertThat(evidence(unknown(host))).contains("error two").doesNotContain("panic: long ago");
    }

    @Test
    void files_and_a_boot_since_it_was_last_ready_are_named() {
        var files = Map.of(SETTINGS, changed(Duration.ofHours(1)), "/usr/bin/etcd2", changed(Duration.ofHours(3)));
        var timeline = new HostTimes(Optional.of(Scene.AT.minusSeconds(60)), Optional.empty(), files, List.of());
        var host = BrokenHost.ofThree()
                .logs(Source.ETCD, Duration.ofHours(2), READY)
                .examined(exam -> exam.withTimeline(timeline).withConnections(List.of()));

        var finding = unknown(host);

        assertThat(evidence(finding))
                .contains("Since etcd was last ready, at 2026-11-22 00:11:40 UTC: " + SETTINGS
                        + " changed at 2026-11-22 01:11:40 UTC; the host booted at 2026-11-22 02:10:40 UTC.");
        assertThat(finding.cures().getFirst().words()).contains(SETTINGS);
    }

    @ParameterizedTest
    @CsvSource({"60, true", "1, false"})
    void a_start_is_advised_after_a_check_of_the_change_that_came_before_the_failure(
            int secondsAgo, boolean isChecked) {
        var timeline = new HostTimes(
                Optional.empty(),
                Optional.of(Scene.AT.minusSeconds(900)),
                Map.of(SETTINGS, changed(Duration.ofSeconds(secondsAgo))),
                List.of());
        var finding = BrokenHost.failingWith(BrokenHost.fatal("discovery failed", "auth: invalid auth options"))
                .ended("failed", "start-limit-hit")
                .examined(exam -> exam.withTimeline(timeline).withConnections(List.of()))
                .finding("start-limit-hit");

        assertThat(finding.cures().getFirst().words().contains(SETTINGS)).isEqualTo(isChecked);
        assertThat(finding.commands()).containsExactly("start member 10.0.1.2");
    }

    @ParameterizedTest
    @CsvSource({"auth: invalid auth options, fix the error", "write: no space left on device, Start etcd"})
    void an_unknown_error_is_dealt_with_before_another_start(String error, String first) {
        var finding = BrokenHost.failingWith(BrokenHost.fatal("discovery failed", error))
                .ended("failed", "start-limit-hit")
                .examined(exam -> exam.withDisks(List.of(
                        new HostExam.FileSystem("/", "sda", 1L << 36, 1L << 35, 0, 0, false, List.of(), 0, Map.of()))))
                .finding("start-limit-hit");

        assertThat(finding.cures().getFirst().words()).contains(first);
        assertThat(finding.commands()).containsExactly("start member 10.0.1.2");
    }

    @Test
    void an_etcd_that_fails_right_after_it_was_ready_has_not_worked_since_the_change() {
        var timeline = new HostTimes(
                Optional.empty(),
                Optional.of(Scene.AT.minusSeconds(900)),
                Map.of(SETTINGS, changed(Duration.ofSeconds(60))),
                List.of());
        var finding = BrokenHost.ofThree()
                .logs("ready to serve client requests", BrokenHost.fatal("listener failed", "new"), BrokenHost.EXITED)
                .ended("failed", "start-limit-hit")
                .examined(exam -> exam.withTimeline(timeline).withConnections(List.of()))
                .finding("start-limit-hit");

        assertThat(finding.cures().getFirst().words()).contains(SETTINGS);
    }

    @ParameterizedTest
    @CsvSource({"/srv/new, 1, start-limit-hit", "/srv/new, 60, data-wiped", "/var/lib/etcd2, 1, data-wiped"})
    void a_crash_in_another_data_directory_is_over_once_the_setting_is_taken_back(
            String used, int secondsAgo, String code) {
        var timeline = new HostTimes(
                Optional.empty(),
                Optional.empty(),
                Map.of(SETTINGS, changed(Duration.ofSeconds(secondsAgo))),
                List.of());

        var _ = BrokenHost.ofThree()
                .logs("etcdserver: data dir = " + used, "panic: tocommit(23) is out of range [lastIndex(0)]")
                .ended("failed", "start-limit-hit")
                .examined(exam -> exam.withTimeline(timeline).withConnections(List.of()))
                .finding(code);
    }

    @Test
    void what_each_member_has_for_itself_is_no_difference_even_beside_one_other() {
        var host = new BrokenHost(Scene.of(3).withoutHost(3), 2);
        for (var number : List.of(1, 2)) {
            host.scene.host(
                    number,
                    one -> one.environment.putAll(Map.of(
                            "ETCD_LISTEN_PEER_URLS",
                            "http://192.168.7." + number + ":2380",
                            "ETCD_ADVERTISE_CLIENT_URLS",
                            Scene.client(number).toString(),
                            "ETCD_INITIAL_CLUSTER_STATE",
                            number == 1 ? "new" : "existing",
                            "ETCD_CERT_FILE",
                            "/ssl/member-node" + number + ".pem")));
        }

        assertThat(evidence(unknown(host))).last().isEqualTo("I see no difference from the setup of 10.0.1.1.");
    }

    @Test
    void version_and_settings_that_differ_are_named_and_secrets_are_not() {
        var host = BrokenHost.ofThree().where(one -> {
            one.installed = Version.parse("3.4.30");
            one.arguments = List.of("/usr/bin/etcd2", "--pre-vote", "--snapshot-count", "7");
            one.environment.putAll(Map.of(
                    "ETCD_BACKUP_AUTH", "root:hunter2",
                    "HTTP_PROXY", "http://me:hunter2@proxy",
                    "ETCD_LISTEN_METRICS_URLS", "http://me:hunter2@localhost:2381"));
        });

        var finding = unknown(host);

        assertThat(String.join("\n", evidence(finding)))
                .contains(
                        "Unlike on 10.0.1.1 and 10.0.1.3, etcd's version is 3.4.30, not 3.4.23.",
                        "pre-vote is true, not unset",
                        "snapshot-count is 7, not unset",
                        "HTTP_PROXY is set only here");
        assertThat(finding.toString()).doesNotContain("hunter2");
        assertThat(finding.withoutLogs().toString()).doesNotContain("snapshot-count");
    }

    @Test
    void a_setting_in_which_the_healthy_members_differ_too_is_left_out() {
        var host = BrokenHost.ofThree();
        IntStream.rangeClosed(1, 3)
                .forEach(number -> host.scene.host(number, one -> one.environment.put("GOMAXPROCS", "" + number)));

        assertThat(unknown(host).toString()).doesNotContain("GOMAXPROCS");
    }

    private static HostTimes.File changed(Duration ago) {
        return new HostTimes.File(Scene.AT.minus(ago), 100);
    }

    private static Finding unknown(BrokenHost host) {
        return Findings.detect(host.seen()).stream()
                .filter(found -> found.code().equals(UnexplainedFaults.DOWN_CAUSE_UNKNOWN))
                .findFirst()
                .orElseThrow();
    }
}
