package dev.quorate.core.question;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Planner;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthQuestionTest {
    private static Scene old() {
        return Scene.of(3).version(1, "2.3.8").version(2, "2.3.8").version(3, "2.3.8");
    }

    private static Report health(ClusterState seen) {
        return new HealthQuestion().answer(Optional.empty(), seen, Planner.NONE);
    }

    @Test
    void of_etcd_2_alone_it_says_what_up_means() {
        assertThat(health(old().state()).text())
                .startsWith("prod-eu is healthy")
                .contains("etcd 2.3.8", "Over the v2 API");
        assertThat(health(old().version(3, "3.0.17").state()).text()).doesNotContain("v2 API");
    }

    @Test
    void state_cause_and_cure_come_before_the_members() {
        var scene = Scene.of(3)
                .silent(2)
                .host(2, SceneHost::crashLoops)
                .host(
                        2,
                        host -> host.symptoms =
                                Symptoms.NONE.withLastLines(List.of("open /etc/ssl/etcd.key: permission denied")));

        assertThat(health(scene.state()).text())
                .containsSubsequence(
                        "prod-eu is degraded", "etcd may not open /etc/ssl/etcd.key", "setfacl", "\n  DOWN  10.0.1.2");
    }

    @Test
    void a_release_with_a_known_bug_is_named_and_still_healthy() {
        var report = health(Scene.of(3).version(2, "3.6.2").state());

        assertThat(report.text()).contains("etcd 3.6.2 may panic at its next start");
        assertThat(report.verdict()).isEqualTo(Report.Verdict.HEALTHY);
    }

    @Test
    void a_full_database_is_in_the_first_line() {
        assertThat(health(Scene.of(3).alarm(Scene.id(3), Alarm.Kind.NOSPACE).state())
                        .text())
                .startsWith("prod-eu is up, but writes are refused (alarm NOSPACE)")
                .containsSubsequence("Ask me:\n  free space\n");
    }

    @Test
    void a_masked_host_has_no_figure_that_was_not_read() {
        var scene = Scene.of(3).silent(2).host(2, SceneHost::fenced).host(2, host -> host.freeBytes = 0);

        assertThat(health(scene.state()).text().lines().filter(line -> line.contains("DOWN")))
                .containsExactly("  DOWN  10.0.1.2  connection refused, etcd2.service masked");
    }

    /// All keys are gone a minute later, and every member is well.
    @Test
    void a_revision_that_went_back_is_told_with_what_still_has_it() {
        var before = Optional.of(new Sighting(Scene.CLUSTER, 41, 51, Scene.AT.minusSeconds(60)));
        var lost = health(Scene.of(3)
                .revision(1)
                .snapshot(Snapshot.of(Scene.AT, "/state/snapshots/prod-eu/a.db", 20_480, "00", 39))
                .host(2, host -> host.entries.add("member.quorate-20261122T011140Z"))
                .state()
                .withBefore(before));

        assertThat(lost.verdict()).isEqualTo(Report.Verdict.UNHEALTHY);
        assertThat(lost.text())
                .startsWith("prod-eu is up, but some of its data is missing")
                .contains(
                        "revision was 41 at 02:10 UTC and is 1 now",
                        "a.db (revision 39)",
                        "member.quorate-20261122T011140Z on 10.0.1.2");
        assertThat(health(Scene.of(3).state().withBefore(before)).verdict()).isEqualTo(Report.Verdict.HEALTHY);
    }

    @Test
    void without_a_quorum_it_says_how_far_each_copy_goes() {
        var scene = Scene.of(3)
                .at(2, 1)
                .reading(2, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                .silent(3)
                .silent(1)
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.holds(298, 20, Shared.UNKNOWN));

        assertThat(health(scene.state()).text()).contains("10.0.1.1 has revision 298, 10.0.1.2 has revision 1\n");
        assertThat(health(scene.at(2, 297)
                                .reading(2, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                                .state())
                        .text())
                .contains("10.0.1.2 has revision 297 (1 lower)\n");
    }

    @Test
    void a_slow_bots_diagnosis_still_ends_with_the_next_step() {
        var look = timedOut(3).silent(2).host(2, SceneHost::crashLoops).state();
        var seen = look.withExam(look.exam().withLostLately(Duration.ofSeconds(9)));

        var report = new DiagnoseQuestion().answer(Optional.empty(), seen, Planner.NONE);

        assertThat(report.text()).containsOnlyOnce("short of CPU");
        assertThat(report.text().substring(report.text().lastIndexOf("\n\n")))
                .doesNotContain("short of CPU")
                .contains("10.0.1.2");
    }

    @Test
    void the_note_on_the_bots_own_slowness_follows_the_clusters_findings() {
        var look = timedOut(3).state();
        var seen = look.withExam(look.exam().withLostLately(Duration.ofSeconds(9)));

        assertThat(List.<Question>of(new HealthQuestion(), new DiagnoseQuestion()))
                .allSatisfy(question -> {
                    var report = question.answer(Optional.empty(), seen, Planner.NONE);
                    assertThat(report.text()).containsOnlyOnce("short of CPU");
                    assertThat(report.rows().getFirst().text()).doesNotContain("short of CPU");
                    assertThat(report.findings().getLast().code().id()).isEqualTo("bot-slow");
                });
    }

    @Test
    void a_stall_that_explains_no_silence_gets_no_note() {
        var scenes = List.of(
                Scene.of(3), Scene.of(3).silent(2).withoutHost(2), timedOut(2).host(2, SceneHost::crashLoops));

        assertThat(scenes).allSatisfy(scene -> {
            var look = scene.state();
            var seen = look.withExam(look.exam().withLostLately(Duration.ofSeconds(9)));
            assertThat(new DiagnoseQuestion()
                            .answer(Optional.empty(), seen, Planner.NONE)
                            .text())
                    .doesNotContain("short of CPU");
        });
    }

    @Test
    void the_second_message_of_a_diagnosis_does_not_repeat_the_note() {
        var look = timedOut(3).state();
        var later = timedOut(3).silent(2).host(2, SceneHost::crashLoops).state();
        var stall = Duration.ofSeconds(9);

        var report = new DiagnoseQuestion()
                .followUp(
                        Optional.empty(),
                        look.withExam(look.exam().withLostLately(stall)),
                        later.withExam(later.exam().withLostLately(stall)),
                        Planner.NONE);

        assertThat(report.orElseThrow().text()).contains("10.0.1.2").doesNotContain("short of CPU");
    }

    @Test
    void only_a_member_with_two_samples_counts_as_measured() {
        assertThat(measure(0)).isEqualTo("I could not measure the disks, network and load of prod-eu.");
        assertThat(measure(2)).contains("I measured", "except on 10.0.1.3");
        assertThat(measure(3)).contains("I measured").doesNotContain("except");
    }

    @Test
    void a_diagnosis_of_etcd_2_announces_no_measurement() {
        var seen = old().state();
        var report = new DiagnoseQuestion().answer(Optional.empty(), seen, Planner.NONE);

        assertThat(report.text()).contains("I do not measure");
        assertThat(report.moreFollows()).isFalse();
        assertThat(report.verdict()).isEqualTo(Report.Verdict.HEALTHY);
        assertThat(new DiagnoseQuestion().followUp(Optional.empty(), seen, seen, Planner.NONE))
                .isEmpty();
    }

    @Test
    void lost_writes_are_denied_only_after_the_history_was_checked() {
        var seen = Scene.of(3).silent(2).host(2, SceneHost::crashLoops).state();

        assertThat(health(seen).text()).contains("I have not checked for lost writes.");
        assertThat(health(seen.withLineage(seen.lineage().withContinuity(new Continuity.Same())))
                        .text())
                .contains("I see no lost writes.");
    }

    /// Returns the second message of a healthy cluster's diagnosis, if this many members have served their metrics.
    private static String measure(int members) {
        var samples = List.of(new Metrics(Scene.AT.minusSeconds(5), Map.of()), new Metrics(Scene.AT, Map.of()));
        var vitals = new HashMap<Url, Vitals>();
        for (var number = 1; number <= members; number++) {
            vitals.put(Scene.client(number), Vitals.NONE.withSamples(samples));
        }
        var first = Scene.of(3).state();
        var second = first.withExam(first.exam().withEndpoints(vitals));
        var report = new DiagnoseQuestion()
                .followUp(Optional.empty(), first, second, Planner.NONE)
                .orElseThrow();
        assertThat(report.verdict()).isEqualTo(Report.Verdict.HEALTHY);
        return report.text();
    }

    private static Scene timedOut(int member) {
        return Scene.of(3).silent(member, EndpointView.Silence.TIMEOUT, "no answer");
    }
}
