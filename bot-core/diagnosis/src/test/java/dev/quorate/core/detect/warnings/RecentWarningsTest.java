package dev.quorate.core.detect.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.LogCorpus;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.DiagnoseQuestion;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecentWarningsTest {
    private static final Duration A_WHILE = Duration.ofMinutes(20);
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?");
    private static final Pattern MEMBER = Pattern.compile("member (\\d) (\\w+)");
    private static final String STALL = warning("wal/wal.go:805", "slow fdatasync", "\"took\":\"11.0s\"");

    @ParameterizedTest
    @ValueSource(strings = {"healthy", "rolling-restart", "replacement"})
    void nothing_stands_out_in_the_recorded_logs_of_ordinary_work(String recording) {
        var variants = LogCorpus.read(recording);
        // Without their prefix, these lines have no time.
        variants.remove("3.4/journal");

        assertThat(variants).hasSize(7).allSatisfy((variant, lines) -> {
            assertThat(lines).as(variant).anyMatch(LogLine::isTrouble);
            assertThat(evidence(replay(lines, _ -> true))).as(variant).isEmpty();
        });
    }

    @Test
    void the_same_lines_about_a_peer_stand_out_if_nobody_has_restarted() {
        var lines = LogCorpus.read("rolling-restart").get("3.6/json");

        assertThat(evidence(replay(lines, LogLine::isTrouble))).anyMatch(line -> line.contains("peer"));
    }

    @Test
    void two_stalls_long_ago_lead_the_answer_before_the_slow_requests_that_they_caused() {
        var ward = new Ward()
                .logs(1, 90, slowRequest("11.2s"), A_WHILE)
                .logs(1, 2, STALL, A_WHILE)
                .logs(1, 90, warning("v3rpc/interceptor.go:197", "request stats", "\"time spent\":\"11s\""), A_WHILE);

        var answer = diagnose(ward);

        assertThat(answer.verdict()).isEqualTo(Report.Verdict.HEALTHY);
        assertThat(answer.text())
                .containsSubsequence(
                        "UTC  2 times on 10.0.1.1: slow fdatasync (11.0s)",
                        "90 times on 10.0.1.1: apply request took too long (11.2s)",
                        "The disk of 10.0.1.1 has stalled")
                .doesNotContain("request stats");
        assertThat(answer.withoutLogs().text()).doesNotContain("fdatasync");
    }

    @Test
    void a_kind_that_no_pattern_knows_is_counted_across_members_whatever_its_numbers() {
        var ward = new Ward()
                .logs(1, 1, warning("x/y.go:1", "the gizmo 7 is wobbly", "\"error\":\"code 17\""), A_WHILE)
                .logs(3, 2, warning("x/y.go:1", "the gizmo 12 is wobbly", "\"error\":\"code 4\""));

        assertThat(evidence(ward.seen()))
                .containsExactly("3 times on 10.0.1.1 and 10.0.1.3: the gizmo 12 is wobbly: code 4");
    }

    @Test
    void a_rejected_client_is_named_and_a_port_check_is_not() {
        var ward = new Ward()
                .logs(1, 500, rejected("10.0.1.250", "EOF"))
                .logs(1, 1, rejected("10.0.1.254", "local error: tls: bad record MAC"))
                .logs(1, 3, rejected("10.0.9.7", "tls: failed to verify certificate: x509: certificate has expired"));

        assertThat(evidence(ward.seen())).singleElement().asString().startsWith("3 times on 10.0.1.1, from 10.0.9.7: ");
    }

    @Test
    void requests_that_are_a_little_slow_stand_out_only_if_they_are_many() {
        assertThat(evidence(new Ward().logs(2, 29, slowRequest("180ms")).seen()))
                .isEmpty();
        assertThat(evidence(new Ward().logs(2, 30, slowRequest("180ms")).seen()))
                .hasSize(1);
    }

    @Test
    void a_request_that_has_failed_quickly_is_no_slow_request() {
        var failed = warning("a.go:1", "failed to apply request", "\"took\":\"1.2ms\",\"error\":\"%s\"");
        var ward = new Ward()
                .logs(1, 1, failed.formatted("auth: permission denied"))
                .logs(1, 9, failed.formatted("lease not found"))
                .logs(1, 9, warning("auth/store.go:1", "invalid auth token", "\"a\":1"));

        assertThat(evidence(ward.seen())).singleElement().asString().endsWith("permission denied");
    }

    @Test
    void a_restart_hides_neither_the_stall_that_led_to_it_nor_what_others_logged_before_it() {
        var lost = warning(
                "a.go:1",
                "lost TCP streaming connection",
                "\"remote-peer-id\":\"" + Scene.id(2).hex() + "\"");
        var ward = new Ward()
                .logs(2, 1, "received signal; shutting down", Duration.ofMinutes(12))
                .logs(2, 1, STALL, Duration.ofSeconds(715))
                .logs(2, 1, "ready to serve client requests", Duration.ofMinutes(10))
                .logs(1, 2, lost, A_WHILE)
                .logs(1, 7, lost, Duration.ofMinutes(11));

        assertThat(evidence(ward.seen()))
                .containsExactly(
                        "2 times on 10.0.1.1: lost TCP streaming connection",
                        "once on 10.0.1.2: slow fdatasync (11.0s)");
    }

    @Test
    void the_counters_stand_in_for_a_log_that_etcd_does_not_write_to() {
        var ward = new Ward()
                .has(1, Metric.SLOW_APPLIES, 5000)
                .examined(1, exam -> exam.withWarnings(Optional.of(WarningLog.of(List.of(), true))));

        assertThat(evidence(ward.seen())).singleElement().asString().contains("slow requests: 5,000");
    }

    @Test
    void a_line_of_more_than_an_hour_ago_is_no_news() {
        assertThat(evidence(new Ward().logs(1, 2, STALL, Duration.ofMinutes(61)).seen()))
                .isEmpty();
    }

    @Test
    void what_a_finding_quotes_is_not_shown_twice() {
        var ward = new Ward().logs(1, 5, STALL);

        assertThat(diagnose(ward).text()).containsOnlyOnce("slow fdatasync");
        assertThat(diagnose(ward.logs(3, 1, STALL, A_WHILE)).text()).contains("once on 10.0.1.3: slow fdatasync");
    }

    @Test
    void of_many_kinds_each_part_of_etcd_gets_a_line_and_the_rest_is_counted() {
        var ward = new Ward().logs(1, 1, warning("auth/store.go:9", "rare", "\"a\":1"));
        "ghijklm"
                .chars()
                .forEach(letter ->
                        ward.logs(1, 9, warning("rafthttp/a.go:" + letter, "often " + (char) letter, "\"a\":1")));

        var found = RecentWarnings.detect(ward.seen(), List.of()).orElseThrow();

        assertThat(found.evidence()).hasSize(5).anyMatch(clue -> clue.text().endsWith("rare"));
        assertThat(found.meaning()).contains("3 more kinds");
    }

    @Test
    void without_a_log_the_counters_tell_what_has_risen_within_the_hour() {
        var before = new Ward().withoutSsh().has(2, Metric.SLOW_APPLIES, 400).seen();
        var hourAgo = before.exam().of(Scene.client(2)).orElseThrow().latest();
        var past = Past.NONE.withMembers(Map.of(Scene.address(2), new Past.Course(List.of(), List.of(), hourAgo)));
        var after = new Ward().withoutSsh().has(2, Metric.SLOW_APPLIES, 450).seen();

        assertThat(evidence(before.withExam(before.exam().withPast(past)))).isEmpty();
        assertThat(evidence(after.withExam(after.exam().withPast(past))))
                .singleElement()
                .asString()
                .startsWith("10.0.1.2, slow requests: 50 since");
        assertThat(evidence(after)).as("450 in the day since its start").isEmpty();
    }

    /// Gives each member its part of a recording, so that the recording ends a while ago.
    private static ClusterState replay(List<LogLine> recorded, Predicate<LogLine> keeps) {
        var ids = new HashMap<String, String>();
        recorded.stream()
                .map(line -> MEMBER.matcher(line.text()))
                .filter(found -> found.matches())
                .forEach(found -> ids.put(
                        found.group(2),
                        Scene.id(Integer.parseInt(found.group(1))).hex()));
        var first = recorded.stream()
                .flatMap(line -> findTime(line).stream())
                .findFirst()
                .orElseThrow();
        var logs = IntStream.range(0, 3).mapToObj(_ -> new ArrayList<LogLine>()).toList();
        var number = 1;
        var at = Scene.AT.minus(A_WHILE);
        for (var line : recorded) {
            var header = MEMBER.matcher(line.text());
            number = header.matches() ? Integer.parseInt(header.group(1)) : number;
            at = findTime(line)
                    .map(time -> Scene.AT.minus(A_WHILE).plus(Duration.between(first, time)))
                    .orElse(at);
            var text = ids.entrySet().stream()
                    .reduce(line.text(), (all, id) -> all.replace(id.getKey(), id.getValue()), (one, _) -> one);
            if (keeps.test(line)) {
                logs.get(number - 1).add(LogLine.ofEtcd(at, text));
            }
        }
        var ward = new Ward();
        IntStream.rangeClosed(1, 3)
                .forEach(each -> ward.examined(
                        each, exam -> exam.withWarnings(Optional.of(WarningLog.of(logs.get(each - 1), true)))));
        return ward.seen();
    }

    private static Optional<LocalTime> findTime(LogLine line) {
        return TIME.matcher(line.text()).results().findFirst().map(found -> LocalTime.parse(found.group()));
    }

    private static Report diagnose(Ward ward) {
        return new DiagnoseQuestion().answerOnce(Optional.empty(), ward.seen(), Planner.NONE);
    }

    private static List<String> evidence(ClusterState seen) {
        return RecentWarnings.detect(seen, List.of()).map(Finding::evidence).orElse(List.of()).stream()
                .map(Clue::text)
                .toList();
    }

    private static String slowRequest(String took) {
        return warning("txn/util.go:93", "apply request took too long", "\"took\":\"" + took + "\"");
    }

    private static String rejected(String caller, String error) {
        return warning(
                "embed/config_logging.go:170",
                "rejected connection on client endpoint",
                "\"remote-addr\":\"" + caller + ":4711\",\"error\":\"" + error + "\"");
    }

    private static String warning(String caller, String message, String fields) {
        return "{\"level\":\"warn\",\"caller\":\"" + caller + "\",\"msg\":\"" + message + "\"," + fields + "}";
    }
}
