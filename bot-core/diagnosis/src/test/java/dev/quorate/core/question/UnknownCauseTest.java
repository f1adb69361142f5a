package dev.quorate.core.question;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A member whose etcd runs and does not answer, for a reason that no detector knows.
class UnknownCauseTest {
    private static final String ERROR = "{\"level\":\"error\",\"msg\":\"the moon is in the wrong phase\"}";

    private final Report report = new DiagnoseQuestion()
            .answer(
                    Optional.empty(),
                    Scene.of(3)
                            .silent(2, EndpointView.Silence.OTHER, "it answers with nonsense")
                            .host(2, host -> {
                                host.environment.put("ETCD_INITIAL_CLUSTER_TOKEN", "hunter2");
                                host.environment.put("ETCD_SNAPSHOT_COUNT", "77");
                            })
                            .state()
                            .withExam(Examination.NONE.withHosts(Map.of(
                                    Scene.address(2),
                                    HostExam.ofLog(List.of(
                                            LogLine.ofEtcd(Scene.AT.minusSeconds(9), ERROR),
                                            LogLine.ofEtcd(
                                                    Scene.AT.minusSeconds(5),
                                                    "{\"level\":\"info\",\"msg\":\"all is calm\"}")))))),
                    Planner.NONE);

    @Test
    void it_says_so_quotes_the_last_errors_and_advises_no_plan() {
        assertThat(report.text())
                .contains("10.0.1.2 is down, and I do not know why.", "| 02:11:31 UTC  the moon is in the wrong phase")
                .doesNotContain("all is calm", "replace member", "recover cluster");
        assertThat(report.buttons()).containsExactly("logs 10.0.1.2");
    }

    /// As seen on etcd 3.4.23, after two members came back with older disks.
    @Test
    void a_member_that_ignores_its_leader_is_stopped_so_that_its_data_can_be_compared() {
        assertThat(withOlderTerm(30))
                .contains(
                        "10.0.1.2 is connected to the leader, but does not accept writes from it.",
                        "Do not replace it.",
                        "stop member 10.0.1.2")
                .doesNotContain("I do not know why");
    }

    /// As seen on etcd 2.3.8, after two members came back with empty disks.
    @Test
    void no_loss_is_accepted_while_such_a_member_runs_with_the_lost_data() {
        assertThat(diagnose(Scene.of(3).lostDataAt(5000).ignoresLeader(2, 30, 5000)))
                .contains("The cluster has lost data", "stop member 10.0.1.2")
                .doesNotContain("If not:");
        assertThat(diagnose(Scene.of(3).lostDataAt(5000).ignoresLeader(2, 30, 20)))
                .contains("The cluster has lost data", "If not:")
                .doesNotContain("runs with data");
    }

    @Test
    void without_a_login_it_says_what_one_would_add() {
        var seen = Scene.of(3)
                .silent(2)
                .host(2, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "", ""))
                .state();
        assertThat(new DiagnoseQuestion()
                        .answer(Optional.empty(), seen, Planner.NONE)
                        .text())
                .contains("I do not know why", "its journal and the disk", "quorate init --add-ssh");
        assertThat(report.text()).doesNotContain("--add-ssh");
    }

    @Test
    void a_member_that_is_still_applying_its_log_is_not_stopped() {
        assertThat(withOlderTerm(20)).doesNotContain("does not accept writes", "stop member");
    }

    @Test
    void a_member_that_runs_and_times_out_is_not_called_down() {
        var seen = Scene.of(3)
                .silent(2, EndpointView.Silence.TIMEOUT, "no answer within 2 s")
                .state();
        assertThat(new DiagnoseQuestion()
                        .answer(Optional.empty(), seen, Planner.NONE)
                        .text())
                .contains("10.0.1.2 is running, but did not answer in time")
                .doesNotContain("is down");
    }

    private static String withOlderTerm(long applied) {
        return diagnose(Scene.of(3).ignoresLeader(2, applied, 20));
    }

    private static String diagnose(Scene scene) {
        return new DiagnoseQuestion()
                .answer(Optional.empty(), scene.state(), Planner.NONE)
                .text();
    }

    @Test
    void logs_has_the_fatal_line_however_many_warnings_follow_it() {
        var lines = Stream.concat(
                        Stream.of(
                                "server error\",\"error\":\"the member has been permanently removed from the cluster"),
                        IntStream.range(0, 60)
                                .mapToObj(number -> "stopped TCP streaming connection with remote peer " + number))
                .map(message -> LogLine.ofEtcd(Scene.AT, "{\"level\":\"warn\",\"msg\":\"" + message + "\"}"))
                .toList();
        var seen = Scene.of(3)
                .state()
                .withExam(Examination.NONE.withHosts(Map.of(Scene.address(2), HostExam.ofLog(lines))));

        assertThat(new LogsQuestion()
                        .answer(Optional.of(new Target("10.0.1.2")), seen, Planner.NONE)
                        .text())
                .contains("permanently removed", "remote peer 59");
    }

    @Test
    void the_file_has_the_whole_log_and_only_known_settings() {
        assertThat(report.file().orElseThrow().text())
                .contains(ERROR, "all is calm", "ETCD_SNAPSHOT_COUNT=77", "it answers with nonsense")
                .doesNotContain("hunter2");
    }

    @Test
    void somebody_who_is_not_listed_gets_no_line_of_the_log() {
        var told = report.withoutLogs();

        assertThat(told.toString()).contains("10.0.1.2 is down").doesNotContain("moon");
        assertThat(told.file()).isEmpty();
    }
}
