package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.notice.RestoreTestRemark;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.RunEvent;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What a card says of the last restore test.
final class ProvenRestoreTest {
    private static final String REPLACE = "replace member 10.0.1.2 because its disk was wiped";
    private static final String UNTESTED =
            "No snapshot of this cluster has passed a restore test yet. That matters only if you have to restore one"
                    + " later.";
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

    private final TestBot bot = new TestBot(3);

    @AfterEach
    void end() {
        bot.close();
    }

    @Test
    void a_destructive_card_says_it_and_a_mild_one_does_not() throws Exception {
        assertThat(bot.answer("alice", "preview restart member 10.0.1.2")).doesNotContain("restore test");
        assertThat(bot.answer("alice", "preview remove member 10.0.1.2")).contains(UNTESTED);
        bot.cluster.wipeMemberData(2);
        assertThat(bot.answer("alice", REPLACE)).contains(UNTESTED);
    }

    @Test
    void a_recovery_that_only_starts_members_does_not_say_it() throws Exception {
        List.of(1, 2, 3).forEach(bot.cluster::kill);
        assertThat(bot.answer("alice", "preview recover cluster from 10.0.1.1"))
                .contains("Nothing is lost")
                .doesNotContain("restore test");
    }

    @Test
    void only_a_restore_counts_and_a_fresh_drill_of_old_data_says_so() throws Exception {
        bot.cluster.wipeMemberData(2);
        bot.answer("alice", REPLACE);
        var plan = bot.journal.entries(bot.journal.runs().getFirst()).stream()
                .flatMap(entry -> entry.event() instanceof RunEvent.Proposed proposed
                        ? Stream.of(proposed.request().plan())
                        : Stream.empty())
                .findFirst()
                .orElseThrow();

        assertThat(said(
                        plan,
                        drilled(Proof.Kind.DAMAGED, 3, 3),
                        drilled(Proof.Kind.READ, 4, 4),
                        drilled(Proof.Kind.RESTORED, 5, 5)))
                .isEqualTo("The last successful restore test was 5 h ago.");
        var copiedHereToday = drilled(Proof.Kind.RESTORED, 3, 3);
        assertThat(said(
                        plan,
                        copiedHereToday.withProvenance(Provenance.by(Provenance.Maker.OTHER_TOOL)
                                .provenBy(copiedHereToday.proof().orElseThrow()))))
                .endsWith("was 3 h ago. It used a snapshot from another tool, whose age I do not know.");
        assertThat(said(plan, drilled(Proof.Kind.RESTORED, 72, 3)))
                .endsWith("was 3 h ago. It used a snapshot that is now 3 days old.");
        assertThat(said(plan, drilled(Proof.Kind.READ, 4, 4)))
                .contains("passed a restore test yet. One that is 4 h old passed an integrity check only.");
    }

    private static String said(Plan plan, Snapshot... snapshots) {
        var seen = ClusterState.of(plan.ask().cluster(), NOW, List.of(), List.of(), List.of(snapshots));
        return new RestoreTestRemark(seen).addTo(plan).remarkTexts().getLast();
    }

    private static Snapshot drilled(Proof.Kind kind, int hoursOld, int hoursAgo) {
        return Snapshot.of(
                        NOW.minus(Duration.ofHours(hoursOld)), "/snapshots/" + hoursOld + ".db", 1, "0".repeat(64), 7)
                .withProvenance(Provenance.OF_A_PLAN.provenBy(new Proof(
                        kind,
                        NOW.minus(Duration.ofHours(hoursAgo)),
                        "",
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        OptionalLong.empty())));
    }
}
