package dev.quorate.core.clienterror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Planner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// What a pasted error is checked against.
final class ErrorExplanationTest {
    private static final String TOO_LARGE = "etcdserver: request is too large";

    private final Ward ward = new Ward();

    private static String explain(Ward ward, String message) {
        return Report.of(explain(ward, ErrorPaste.of(message))).text();
    }

    private static List<Report.Row> explain(Ward ward, ErrorPaste paste) {
        return new ErrorExplanation(paste, ward.seen(), Findings.detect(ward.seen()), Planner.NONE).rows();
    }

    private String refusedAt(String address) {
        return explain(ward, "dial tcp " + address + ": connect: connection refused");
    }

    @Test
    void every_row_has_an_answer_in_lines_that_each_chat_can_show() {
        var down = new Ward().silent(2, EndpointView.Silence.REFUSED).silent(3, EndpointView.Silence.REFUSED);
        for (var cluster : List.of(ward, Ward.secured(), new Ward().withoutSsh(), down)) {
            var seen = cluster.seen();
            var findings = Findings.detect(seen);
            for (var error : ErrorPaste.TABLE) {
                var paste = new ErrorPaste(List.of(error), List.of());
                assertThat(new ErrorExplanation(paste, seen, findings, Planner.NONE).rows())
                        .as(error.name())
                        .hasSizeGreaterThan(2)
                        .allMatch(row -> row.text().length() < 400);
            }
        }
    }

    @Test
    void a_setting_is_named_with_its_value_and_its_place_on_each_member() {
        ward.scene
                .host(1, host -> {
                    host.environmentFiles.add("/etc/default/etcd");
                    host.environment.put("ETCD_MAX_REQUEST_BYTES", "500000");
                })
                .host(2, host -> {
                    host.environmentFiles.add("/etc/default/etcd");
                    host.arguments = List.of("/usr/bin/etcd", "--max-request-bytes", "9000000");
                });
        assertThat(explain(ward, TOO_LARGE))
                .contains("On 10.0.1.1, ETCD_MAX_REQUEST_BYTES in the settings of etcd2.service is 500000.")
                .contains("On 10.0.1.2, --max-request-bytes in the settings of etcd2.service is 9000000.")
                .contains("On 10.0.1.3, ETCD_MAX_REQUEST_BYTES in etcd2.service is not set");
    }

    @Test
    void a_setting_that_was_not_read_is_not_called_the_default() {
        assertThat(explain(new Ward().withoutSsh(), TOO_LARGE))
                .contains("I could not read --max-request-bytes without an SSH login.")
                .doesNotContain("default");
        ward.scene.host(2, host -> host.arguments = List.of("/opt/run-etcd.sh"));
        assertThat(explain(ward, TOO_LARGE))
                .contains("On 10.0.1.1 and 10.0.1.3, ", "I could not read --max-request-bytes on 10.0.1.2.");
    }

    @Test
    void a_cause_on_a_host_is_not_ruled_out_without_a_login() {
        assertThat(explain(new Ward().withoutSsh(), "no space left on device"))
                .contains("could not inspect every host");
        assertThat(explain(ward, "no space left on device")).contains("I see no cause for it in the cluster now.");
    }

    @Test
    void a_configuration_file_has_its_own_keys_and_units() {
        var settings = new TreeMap<>(Map.of(
                "client-transport-security.client-cert-auth", "true",
                "auto-compaction-mode", "revision",
                "auto-compaction-retention", "1000",
                "grpc-keepalive-min-time", "10000000000"));
        ward.scene.host(1, host -> host.configFile = Optional.of(new HostView.ConfigFile("/e.yml", "", settings)));
        assertThat(explain(ward, "tls: certificate required, too_many_pings, required revision has been compacted"))
                .contains("client-transport-security.client-cert-auth in /e.yml is true.")
                .contains("auto-compaction-retention in /e.yml is 1000 revisions.")
                .contains("grpc-keepalive-min-time in /e.yml is 10 s.");
    }

    @Test
    void neither_a_secret_of_the_settings_nor_a_word_of_the_paste_is_shown() {
        ward.scene
                .host(1, host -> host.environment.put("ETCD_AUTH_TOKEN", "jwt,priv-key=hunter2,ttl=10m"))
                .host(2, host -> host.environment.put("ETCD_AUTH_TOKEN", "hunter2"))
                .host(3, host -> host.environment.put("ETCD_LISTEN_CLIENT_URLS", "http://me:hunter2@10.0.1.3:2379"));
        assertThat(explain(ward, "invalid auth token hunter2, dial tcp hunter2:2379: connection refused"))
                .contains("is jwt, with a ttl of 10m.", "On 10.0.1.2 and 10.0.1.3, ETCD_AUTH_TOKEN_TTL")
                .doesNotContain("hunter2");
    }

    @Test
    void a_finding_takes_the_place_of_the_cure() {
        var error = "mvcc: database space exceeded";
        assertThat(explain(ward, error)).contains("NOSPACE is not raised now", "I see no cause");
        ward.scene.alarm(Scene.id(2), Alarm.Kind.NOSPACE);
        assertThat(explain(ward, error))
                .contains("NOSPACE is raised", "can cause")
                .doesNotContain("I see no cause", "uses this cluster");
        assertThat(explain(ward, TOO_LARGE)).contains("problem below first").doesNotContain("raise max");
    }

    @Test
    void a_warning_stays_when_a_finding_replaces_the_cure() {
        ward.silent(2, EndpointView.Silence.REFUSED)
                .silent(3, EndpointView.Silence.REFUSED)
                .silent(1, EndpointView.Silence.REFUSED);
        assertThat(explain(ward, "DCS is not accessible")).contains("Do not promote PostgreSQL by hand");
    }

    @Test
    void no_change_of_settings_is_advised_while_a_member_is_down() {
        assertThat(explain(ward, TOO_LARGE)).contains("raise max-request-bytes", "restart members");
        ward.silent(2, EndpointView.Silence.REFUSED);
        assertThat(explain(ward, TOO_LARGE)).doesNotContain("raise max-request-bytes", "restart");
    }

    @Test
    void a_missing_leader_is_checked_against_the_last_election() {
        ward.logs(1, 1, ward.line("elected leader"), Duration.ofSeconds(100));
        assertThat(explain(ward, "etcdserver: no leader"))
                .contains("has a leader now, 10.0.1.1. The last election was at 02:10:00 UTC.");
    }

    @Test
    void a_refused_connection_is_blamed_only_on_the_member_that_was_called() {
        assertThat(refusedAt("[::1]:2379")).contains("called localhost");
        assertThat(refusedAt("10.0.1.1:2380")).contains("peer port of 10.0.1.1");
        assertThat(refusedAt("10.0.1.1:6443")).contains("not on etcd's client port");
        ward.silent(2, EndpointView.Silence.REFUSED);
        assertThat(refusedAt("10.0.1.2:2379")).contains("does not answer me either", "can cause");
        assertThat(refusedAt("10.0.1.1:2379")).doesNotContain("can cause");
        assertThat(refusedAt("10.9.9.9:2379")).doesNotContain("can cause");
    }
}
