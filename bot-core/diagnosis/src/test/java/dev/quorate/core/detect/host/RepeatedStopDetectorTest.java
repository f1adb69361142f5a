package dev.quorate.core.detect.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RepeatedStopDetectorTest {
    private static final String READY = "ready to serve client requests";
    private static final String KILLED = "etcd.service: Main process exited, code=killed, status=9/KILL";
    private static final String ORDERED = "Stopping etcd.service...";

    @Test
    void a_member_that_is_killed_again_and_again_is_not_healthy() {
        var seen = stopped(4, KILLED, 900, 700, 300, 60).seen();

        var findings = Findings.detectWithSnapshots(seen);

        assertThat(Findings.areHealthy(seen, findings)).isFalse();
        assertThat(findings.getFirst().summary()).contains("10.0.1.2", "stopped 4 times");
        assertThat(findings.getFirst().evidence()).singleElement().asString().contains("9/KILL");
        assertThat(Findings.detect(seen)).as("what a plan asks").noneMatch(Finding::matters);
    }

    @Test
    void a_patch_night_is_no_finding() {
        assertThat(detect(stopped(0, ORDERED, 600, 400, 200))).isEmpty();
    }

    @Test
    void stops_that_people_may_have_meant_are_a_note_and_those_of_a_timer_are_not() {
        assertThat(detect(stopped(0, ORDERED, 900, 700, 300, 60)))
                .singleElement()
                .matches(one -> !one.matters());
        assertThat(detect(stopped(0, KILLED, 900, 700, 300, 60)))
                .singleElement()
                .matches(one -> !one.matters());
        assertThat(detect(stopped(0, ORDERED, 960, 661, 360, 60)))
                .singleElement()
                .matches(one -> one.matters() && one.meaning().contains("regular intervals"));
    }

    @Test
    void a_crash_loop_that_never_served_does_not_count() {
        var lines = new ArrayList<>(List.of(line(1000, Source.ETCD, READY)));
        IntStream.range(0, 30).forEach(turn -> lines.add(line(900 - 10 * turn, Source.SYSTEMD, KILLED)));
        lines.add(line(50, Source.ETCD, READY));

        assertThat(detect(withLifecycle(30, lines, Map.of()))).isEmpty();
    }

    @Test
    void a_change_of_the_settings_may_have_been_the_cure() {
        var edited = new HostTimes.File(Scene.AT.minusSeconds(100), 1);
        var files = Map.of("/etc/systemd/system/etcd2.service.d/20-cloudinit.conf", edited);

        assertThat(detect(withLifecycle(4, lifecycle(KILLED, 900, 700, 300, 60), files)))
                .isEmpty();
    }

    @Test
    void kubelet_tells_by_its_back_off_how_often_it_has_stopped_the_pod() {
        assertThat(detect(podWithBackOff("20s", READY))).isEmpty();
        assertThat(detect(podWithBackOff("1m20s", "waiting for the others"))).isEmpty();
        assertThat(detect(podWithBackOff("1m20s", READY))).singleElement().satisfies(finding -> {
            assertThat(finding.summary()).contains("stopped 5 times");
            assertThat(finding.meaning()).contains("told to shut down", "cgroup");
        });
    }

    @Test
    void without_a_login_the_watch_gives_a_note_until_the_member_has_calmed_down() {
        assertThat(new RepeatedStopDetector().in(watched(60))).singleElement().matches(one -> !one.matters());
        assertThat(new RepeatedStopDetector().in(watched(700))).isEmpty();
    }

    private static ClusterState watched(int lastStopAgo) {
        var points = IntStream.range(0, 9)
                .mapToObj(at -> new Past.Point(
                        Scene.AT.getEpochSecond() - lastStopAgo - 30L * (7 - at), at % 2 == 0, false, 1, 1, 1, 1))
                .toList();
        var seen = new Ward().withoutSsh().seen();
        return seen.withExam(seen.exam()
                .withPast(Past.NONE.withMembers(
                        Map.of(Scene.address(2), new Past.Course(points, List.of(), Optional.empty())))));
    }

    private static Ward podWithBackOff(String wait, String lastWords) {
        var log = List.of(
                line(130, Source.ETCD, lastWords),
                line(120, Source.ETCD, "received signal; shutting down"),
                line(
                        110,
                        Source.KUBELET,
                        "CrashLoopBackOff: back-off " + wait + " restarting failed container=etcd pod=etcd-node2"),
                line(20, Source.ETCD, READY));
        var process = new HostExam.EtcdProcess(
                1001, HostExam.EtcdProcess.State.RUNNING, Scene.AT.minusSeconds(22), 1, 1, 1024, Optional.empty(), 0);
        var ward = new Ward().examined(2, _ -> HostExam.ofLog(log).withProcess(Optional.of(process)));
        ward.scene.host(2, host -> host.unit = Container.KUBELET);
        return ward;
    }

    private static Ward stopped(int restarts, String end, int... secondsAgo) {
        return withLifecycle(restarts, lifecycle(end, secondsAgo), Map.of());
    }

    private static List<LogLine> lifecycle(String end, int... secondsAgo) {
        var lines = new ArrayList<>(List.of(line(1500, Source.ETCD, READY)));
        for (var ago : secondsAgo) {
            lines.addAll(List.of(line(ago, Source.SYSTEMD, end), line(ago - 5, Source.ETCD, READY)));
        }
        return lines;
    }

    private static Ward withLifecycle(int restarts, List<LogLine> lines, Map<String, HostTimes.File> files) {
        var times = new HostTimes(Optional.empty(), Optional.empty(), files, lines);
        var ward = new Ward().examined(2, exam -> exam.withTimeline(times).withConnections(List.of()));
        ward.scene.host(2, host -> host.restarts = restarts);
        return ward;
    }

    private static LogLine line(int secondsAgo, Source source, String text) {
        return LogLine.parse(Scene.AT.minusSeconds(secondsAgo), source, text);
    }

    private static List<Finding> detect(Ward ward) {
        return new RepeatedStopDetector().in(ward.seen());
    }
}
