package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Cause;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Deletion;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Interruption;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Position;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Span;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.ChangeLogDetector;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.notice.RestoreTestRemark;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.Questions;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The cards, the advice and the findings of a cluster with a change log.
class RestoreFromLogTest {
    private static final SceneFactory DRAWING = new SceneFactory(Flavor.ETCD2, "http", "3.5.16");
    private static final Snapshot BASE = Snapshot.of(minutesAgo(90), "prod-eu/base.db", 20_512, "5e".repeat(32), 40)
            .withProvenance(
                    Provenance.by(Provenance.Maker.SCHEDULE).from(Scene.CLUSTER).withKeyCount(KeyCount.of(40, 5000)));
    private static final Deletion WIPE = new Deletion(Scene.CLUSTER, 800, 810, 4900, minutesAgo(10), 0);

    private static Instant minutesAgo(int minutes) {
        return Scene.AT.minus(Duration.ofMinutes(minutes));
    }

    private static Snapshot replayed(long revision, int minutes) {
        return Snapshot.of(minutesAgo(minutes), "prod-eu/replayed.db", 20_512, "6f".repeat(32), revision)
                .withProvenance(Provenance.by(Provenance.Maker.REPLAY).from(Scene.CLUSTER));
    }

    /// From `BASE` up to revision 1000, two minutes ago.
    private static ChangeLogState log(List<Interruption> interruptions, Deletion... deletions) {
        var span = new Span(
                Scene.CLUSTER, new Position(40, BASE.at()), new Position(1000, minutesAgo(2)), List.of(BASE), false);
        return new ChangeLogState(
                true, List.of(span), interruptions, Map.of(), List.of(deletions), Optional.of(minutesAgo(80)));
    }

    private static Scene wiped(Deletion... deletions) {
        return DRAWING.loneSurvivor(3)
                .host(1, host -> {
                    host.wiped();
                    host.crashLoops();
                    host.end = Optional.empty();
                })
                .snapshot(BASE)
                .changeLog(log(List.of(), deletions));
    }

    private static Scene serving(Deletion... deletions) {
        return DRAWING.of(3).revision(1005).snapshot(BASE).changeLog(log(List.of(), deletions));
    }

    /// The counts only show that the keys went between the revisions 700 and 900.
    private static Scene afterDeletion(Deletion... deletions) {
        var fall = KeyFall.between(KeyCount.of(700, 5000), KeyCount.of(900, 100));
        var history = new KeyHistory(
                KeyCount.of(1005, 100), 950, Optional.of(fall), false, Optional.empty(), Optional.empty());
        var vitals = Vitals.NONE.withContents(Contents.UNKNOWN.withKeys(Optional.of(history)));
        return serving(deletions).exam(Examination.NONE.withEndpoints(Map.of(Scene.client(2), vitals)));
    }

    private static String card(String source, Scene scene) {
        var plan = new RunbookCall(new RestoreCluster(), "restore cluster from " + source, scene).plan();
        return PlanText.card(new RestoreTestRemark(scene.state()).addTo(plan));
    }

    private static List<String> advice(Scene scene) {
        return Findings.detectWithSnapshots(scene.state()).stream()
                .flatMap(finding -> finding.commands().stream())
                .toList();
    }

    @Test
    void the_card_of_a_replay_says_up_to_when_and_how_much_is_lost() {
        Golden.matches(
                "restore-replayed", card("replayed.db", afterDeletion(WIPE).snapshot(replayed(800, 11), BASE)));
    }

    @Test
    void at_the_end_of_the_log_only_what_was_never_received_is_lost() {
        assertThat(card("replayed.db", wiped().snapshot(replayed(1000, 3), BASE)))
                .contains(
                        "goes back to 2026-11-22 02:08:40 UTC",
                        "My change log ends at 2026-11-22 02:09:40 UTC, and has no later change")
                .doesNotContain("since the snapshot", "fewer writes");
    }

    @ParameterizedTest
    @EnumSource(names = {"GAP", "DAMAGE", "MISMATCH"})
    void a_log_that_has_lost_its_end_does_not_claim_to_have_every_change(Cause cause) {
        assertThat(cardAfter(cause, 1000))
                .contains("interrupted after revision 1000", "this restore loses them")
                .doesNotContain("no later change");
        assertThat(cardAfter(cause, 30)).contains("has no later change");
    }

    @Test
    void a_wipe_that_ends_the_log_takes_no_change_from_it() {
        assertThat(cardAfter(Cause.BREAK, 1000)).contains("has no later change");
    }

    private static String cardAfter(Cause cause, long revision) {
        var one = new Interruption(cause, new Position(revision, minutesAgo(2)), minutesAgo(1), false);
        return card("replayed.db", wiped().changeLog(log(List.of(one))).snapshot(replayed(1000, 3), BASE));
    }

    @Test
    void revisions_jump_beyond_the_end_of_the_log() {
        var scene = wiped().snapshot(replayed(500, 30), BASE);

        assertThat(PlanText.of(new RunbookCall(new RestoreCluster(), "restore cluster from replayed.db", scene).plan()))
                .contains("at least 500 revisions are lost", "the highest that I have seen (1000)");
    }

    @Test
    void a_snapshot_by_its_name_points_to_the_log() {
        assertThat(card("base.db", wiped())).contains("`restore cluster from 1000` loses fewer writes");
        assertThat(card("base.db", afterDeletion(WIPE))).contains("`restore cluster from 800` loses fewer writes");
    }

    @Test
    void a_moment_that_nobody_has_replayed_has_a_stand_in_or_is_refused() {
        assertThat(card("02:00", serving()))
                .contains("goes back to 2026-11-22 02:00:00 UTC", "I have replayed nothing");
        assertThat(new RunbookCall(new RestoreCluster(), "restore cluster from 39", serving())
                        .refusal()
                        .text())
                .contains("I cannot go back to revision 39", "revisions 40 to 1000");
        assertThat(new RunbookCall(
                                new RestoreCluster(),
                                "restore cluster from 02:00",
                                serving().changeLog(ChangeLogState.OFF))
                        .refusal()
                        .text())
                .contains("I keep no change log");
    }

    @Test
    void latest_is_not_mistaken_for_the_cure_of_a_deletion() {
        for (var scene : List.of(afterDeletion(WIPE), wiped(WIPE))) {
            assertThat(card("replayed.db", scene.snapshot(counted(replayed(1000, 3), 100), BASE)))
                    .contains(
                            "includes that deletion. `restore keys * from 800` brings them back",
                            "`restore cluster from 800` goes back before it");
        }
    }

    @Test
    void after_a_deletion_the_advice_is_the_last_revision_before_it() {
        var small = new Deletion(Scene.CLUSTER, 720, 721, 30, minutesAgo(20), 0);

        assertThat(advice(afterDeletion(small, WIPE))).containsExactly("restore keys * from 800");
        assertThat(advice(afterDeletion(small))).containsExactly("restore keys * from 700");
    }

    @Test
    void without_disks_a_deletion_is_no_loss_until_the_keys_were_counted() {
        var workersReturned = counted(replayed(1000, 3), 5100);
        var emptied = counted(replayed(1000, 3), 100);

        assertThat(advice(wiped(WIPE))).containsExactly("restore cluster from 1000");
        assertThat(advice(wiped(WIPE).snapshot(workersReturned, BASE))).containsExactly("restore cluster from 1000");
        assertThat(advice(wiped(WIPE).snapshot(emptied, BASE)))
                .containsExactly("restore cluster from 1000", "restore keys * from 800", "restore cluster from 800");
    }

    @Test
    void the_advice_goes_back_first_if_the_keys_of_kubernetes_were_wiped() {
        var seen = wiped(WIPE).snapshot(counted(replayed(1000, 3), 100), BASE).state();
        var withClients = seen.withLineage(seen.lineage().withClients(new Clients(true, List.of(), false, false)));

        assertThat(Survey.of(withClients).findRestore())
                .map(RestoreReach::revision)
                .contains(800L);
        assertThat(Survey.of(seen).findRestore()).map(RestoreReach::revision).contains(1000L);
    }

    @Test
    void the_advice_goes_back_first_if_nothing_was_written_after_the_deletion() {
        var last = new Deletion(Scene.CLUSTER, 999, 1000, 4900, minutesAgo(3), 0);

        assertThat(advice(wiped(last).snapshot(counted(replayed(1000, 3), 100), BASE)))
                .containsExactly("restore cluster from 999", "restore cluster from 1000");
    }

    @Test
    void latest_names_both_sides_of_a_deletion() {
        Golden.matches(
                "restore-latest-in-doubt",
                new RunbookCall(new RestoreCluster(), "restore cluster from latest", afterDeletion(WIPE))
                                .refusal()
                                .text()
                        + "\n");
    }

    @Test
    void the_users_of_a_replay_are_those_of_its_snapshot() {
        var file = replayed(1000, 3).withLogin(new SnapshotLogin.Works());
        var history = new Provenance.History(false, Optional.empty(), Optional.of(BASE.at()));

        assertThat(card(
                        "replayed.db",
                        wiped().snapshot(file.withProvenance(file.provenance().withHistory(history)), BASE)))
                .contains("roles go back to the snapshot of 2026-11-22 00:41:40 UTC");
    }

    @Test
    void the_first_time_that_is_promised_can_be_typed() {
        var first = new Position(40, BASE.at().plusMillis(300));
        var span = new Span(Scene.CLUSTER, first, new Position(1000, minutesAgo(2)), List.of(BASE), false);
        var log = new ChangeLogState(true, List.of(span), List.of(), Map.of(), List.of(), Optional.empty());

        assertThat(log.describeSpans().getFirst()).contains("from 2026-11-22 00:41:41 UTC");
        assertThat(card("00:41:41", serving().changeLog(log))).contains("goes back to 2026-11-22 00:41:41 UTC");
    }

    private static Snapshot counted(Snapshot file, long keys) {
        return file.withProvenance(file.provenance().withKeyCount(KeyCount.of(file.revision(), keys)));
    }

    @Test
    void after_a_rollback_the_log_has_the_lost_writes_and_nobody_is_told_to_save_a_snapshot() {
        var lost = new Sighting(Scene.CLUSTER, 1000, 1010, minutesAgo(2));
        var found = new Sighting(Scene.CLUSTER, 600, 610, minutesAgo(1));
        var open = new HistoryBreak(
                lost,
                found,
                found.at(),
                HistoryBreak.Sign.LOWER_REVISION,
                new HistoryBreak.Fork(0, 601, lost.at()),
                Set.of(),
                Set.of(),
                Map.of(),
                Map.of(),
                Map.of());
        var broken = new Interruption(Cause.BREAK, new Position(1000, lost.at()), found.at(), false);
        var seen = serving()
                .revision(600)
                .changeLog(log(List.of(broken)))
                .state()
                .withBefore(Optional.of(lost))
                .withLineage(Lineage.of(Scene.CLUSTER).withContinuity(new Continuity.Broken(open)));

        var findings = Findings.detectWithSnapshots(seen);

        assertThat(findings)
                .extracting(finding -> finding.code().id())
                .contains("revision-went-back", "change-log-break");
        assertThat(findings).flatMap(Finding::commands).containsExactly("restore cluster from 1000");
    }

    @Test
    void the_bots_own_restore_is_no_break_while_its_run_has_yet_to_record_it() {
        assertThat(severities(Cause.BREAK, false, 0)).isEmpty();
        assertThat(severities(Cause.BREAK, false, 1)).containsExactly(Severity.NOTE);
        assertThat(severities(Cause.GAP, false, 0)).containsExactly(Severity.WARNING);
    }

    @ParameterizedTest
    @EnumSource
    void an_interruption_is_a_warning_until_it_is_over_and_forgotten_after_a_day(Cause cause) {
        assertThat(severities(cause, false, 2000))
                .containsExactly(cause == Cause.BREAK ? Severity.NOTE : Severity.WARNING);
        assertThat(severities(cause, true, 5))
                .containsExactly(cause == Cause.MISMATCH ? Severity.WARNING : Severity.NOTE);
        assertThat(severities(cause, true, 2000)).isEmpty();
    }

    private static List<Severity> severities(Cause cause, boolean isOver, int minutes) {
        var one = new Interruption(cause, new Position(30, minutesAgo(minutes)), minutesAgo(minutes), isOver);
        return new ChangeLogDetector()
                .in(serving().changeLog(log(List.of(one))).state()).stream()
                        .map(Finding::severity)
                        .toList();
    }

    @Test
    void a_gap_needs_attention_only_until_a_snapshot_has_ended_it() {
        assertThat(diagnoseGap(false)).contains("its snapshots need attention");
        assertThat(diagnoseGap(true)).contains("has a gap").doesNotContain("need attention");
    }

    private static String diagnoseGap(boolean isOver) {
        var gap = new Interruption(Cause.GAP, new Position(30, minutesAgo(95)), minutesAgo(91), isOver);
        return Questions.all()
                .getFirst()
                .answer(Optional.empty(), serving().changeLog(log(List.of(gap))).state(), Planner.NONE)
                .text();
    }

    @Test
    void snapshots_shows_the_span_and_labels_a_replay() {
        var question = Questions.all().stream()
                .filter(one -> one.phrase().head().equals("snapshots"))
                .findFirst()
                .orElseThrow();

        Golden.matches(
                "snapshots-with-log",
                question.answer(
                                        Optional.empty(),
                                        serving()
                                                .snapshot(replayed(800, 11), BASE)
                                                .state(),
                                        Planner.NONE)
                                .text()
                        + "\n");
    }
}
