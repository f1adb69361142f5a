package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// From a mass deletion back to the keys.
class DeletedKeysTest {
    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.6.7");

    @BeforeEach
    void saveWriteAndDelete() throws InterruptedException {
        bot.interceptor.showVitals();
        finishes("save snapshot");
        bot.cluster.write();
        bot.cluster.databases().deleteKeys(0);
        bot.cluster.write();
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private void finishes(String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
        bot.clock.pause(Duration.ofMinutes(5));
    }

    private String restore() {
        return BotCommand.restore(bot.cluster.listSnapshots().getLast()).typed();
    }

    @Test
    void a_new_bot_advises_the_keys_alone_and_a_restore_of_the_cluster_ends_the_finding_too()
            throws InterruptedException {
        bot.dieAndReturn();

        var answer = bot.answer("alice", "diagnose");

        Golden.matches("keys-deleted", answer + "\n");
        assertThat(answer)
                .containsSubsequence("still has them", "compaction", "restore keys * from 42")
                .doesNotContain("restore cluster");
        assertThat(bot.answer("alice", "preview " + restore())).contains("Milder cure", "`restore keys`");
        finishes(restore());
        assertThat(bot.answer("alice", "health")).contains("is healthy").doesNotContain("deleted");
    }

    @Test
    void a_requested_snapshot_only_saves_and_an_acceptance_ends_the_report() throws InterruptedException {
        finishes("save snapshot");
        assertThat(bot.answer("alice", "diagnose")).contains("needs attention", "restore keys * from 42");
        assertThat(bot.answer("alice", "preview accept data loss"))
                .contains("deleted after revision 42", "deny this plan and ask `restore keys * from 42`");

        finishes("accept data loss");
        bot.dieAndReturn();

        assertThat(bot.answer("alice", "diagnose")).contains("is healthy").doesNotContain("deleted", "restore keys");
        assertThat(bot.answer("alice", "preview accept data loss")).contains("I know of no lost data");
    }

    @Test
    void a_reported_deletion_does_not_end_with_time_or_a_restart() throws InterruptedException {
        assertThat(bot.answer("alice", "health")).contains("needs attention");
        bot.clock.pause(Duration.ofDays(30));
        bot.dieAndReturn();
        assertThat(bot.answer("alice", "health")).contains("needs attention", "were deleted");
    }

    @Test
    void a_deletion_that_is_old_when_the_bot_first_sees_it_is_a_note() throws InterruptedException {
        bot.clock.pause(Duration.ofHours(25));
        assertThat(bot.answer("alice", "health")).contains("is healthy", "were deleted");
        bot.clock.pause(Duration.ofDays(7));
        assertThat(bot.answer("alice", "health")).doesNotContain("were deleted");
    }

    @Test
    void free_space_saves_the_deleted_keys_before_it_compacts_them() throws InterruptedException {
        bot.cluster.databases().fill(1 << 20, 1500L << 20, 0, 2L << 30);

        var card = (Notice.CardShown) bot.reply("alice", "free space because it is time");

        assertThat(PlanText.card(card.card().request().plan()))
                .containsPattern("Data loss  This plan removes \\d+ deleted keys");
        assertThat(card.text()).contains("deleted after revision 42");
        assertThat(card.card().plan().step(1).action()).isInstanceOf(Action.SaveSnapshot.class);

        var told = bot.told();
        bot.approve(card.card());

        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("`restore keys * from 42`");
        assertThat(bot.cluster.listSnapshots()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"0,restore keys * from before.db", "1,restore keys * from before.db;restore cluster from before.db"})
    void after_a_compaction_the_count_of_a_restore_test_still_shows_the_loss(long overLimit, String commands) {
        var keys = DeletedKeys.MAX_KEYS + overLimit + 12;
        var counted = Snapshot.of(Scene.AT.minusSeconds(3600), "/snapshots/before.db", 20_512, "ab".repeat(32), 30)
                .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE)
                        .provenBy(new Proof(
                                Proof.Kind.READ,
                                Scene.AT,
                                "read",
                                OptionalLong.of(keys),
                                OptionalLong.of(keys),
                                OptionalLong.of(400))));
        var history = new KeyHistory(
                KeyCount.of(9000, 12), 8000, Optional.empty(), false, Optional.empty(), Optional.empty());
        var vitals = Vitals.NONE.withContents(Contents.UNKNOWN.withKeys(Optional.of(history)));
        var seen = Scene.of(3)
                .revision(9000)
                .snapshot(counted)
                .state()
                .withExam(Examination.NONE.withEndpoints(Map.of(Scene.client(2), vitals)));

        var finding = Findings.detect(seen).getFirst();

        assertThat(finding.matters()).isTrue();
        assertThat(finding.summary()).contains((keys - 12) + " of " + keys + " keys", "compacted up to revision 8000");
        assertThat(finding.cures()).flatMap(Cure::lines).containsExactly(commands.split(";", -1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_snapshot_of_the_last_restore_is_offered_unless_people_have_given_it_up(boolean isGivenUp) {
        var restored = Snapshot.of(Scene.AT.minusSeconds(3600), "/snapshots/restored.db", 20_512, "ab".repeat(32), 30)
                .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE).from(new ClusterId(1)));
        var accepted = Optional.of(Scene.AT.minusSeconds(600)).filter(_ -> isGivenUp);
        var uses = new RecordedSnapshotUses(
                Map.of(),
                Optional.of(restored.fileName()),
                accepted.map(at -> new RecordedSnapshotUses.GivenUpHistory(at, 0)).stream()
                        .toList(),
                accepted,
                List.of(),
                List.of(),
                0,
                Map.of());
        var fall = KeyFall.between(KeyCount.of(400, 300), KeyCount.of(401, 12));
        var history =
                new KeyHistory(KeyCount.of(410, 12), 0, Optional.of(fall), false, Optional.empty(), Optional.empty());
        var vitals = Vitals.NONE.withContents(Contents.UNKNOWN.withKeys(Optional.of(history)));
        var seen = Scene.of(3)
                .revision(410)
                .snapshot(restored)
                .state()
                .withLineage(Lineage.UNKNOWN
                        .withHad(List.of(new ClusterId(1), Scene.CLUSTER))
                        .withOwn(Set.of(Scene.CLUSTER))
                        .withSnapshots(uses))
                .withExam(Examination.NONE.withEndpoints(Map.of(Scene.client(2), vitals)));

        var offered = RestoreReach.before(KeyLoss.in(seen).orElseThrow());

        assertThat(offered.isEmpty()).isEqualTo(isGivenUp);
    }

    @Test
    void the_snapshot_of_a_repair_does_not_say_that_the_deletion_was_meant() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        finishes("replace member 10.0.1.2");

        assertThat(bot.cluster.listSnapshots()).hasSize(2);
        assertThat(bot.answer("alice", "health")).contains("needs attention", "were deleted");
    }
}
