package dev.quorate.core.assessment.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.AcceptedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.ApprovedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An import has created 600 keys from revision 100 on, and an approved run has deleted them at 801 and 802.
class IntendedDeletionsTest {
    private static final ClusterId RESTORED = new ClusterId(9);
    private static final List<ApprovedDeletion> REVERT = List.of(
            new PlannedDeletion(Scene.CLUSTER, 801, 300, 100, 802),
            new PlannedDeletion(Scene.CLUSTER, 802, 300, 400, 802));
    private static final Lineage LINEAGE = Lineage.UNKNOWN
            .withHad(List.of(Scene.CLUSTER, RESTORED))
            .withOwn(Set.of(Scene.CLUSTER, RESTORED))
            .withSnapshots(new RecordedSnapshotUses(
                    Map.of(), Optional.empty(), List.of(), Optional.empty(), REVERT, List.of(), 0, Map.of()));

    private final IntendedDeletions intended = new IntendedDeletions(LINEAGE);

    @ParameterizedTest
    @CsvSource({"99, 45, 45", "399, 345, 45", "800, 645, 45", "801, 345, 45", "802, 45, 45"})
    void a_count_loses_only_the_keys_that_it_had_and_the_run_deleted_later(long revision, long keys, long left) {
        assertThat(intended.subtractFrom(KeyCount.of(revision, keys), Optional.of(Scene.CLUSTER))
                        .keys())
                .isEqualTo(left);
    }

    @Test
    void a_restore_that_repeats_the_revisions_has_other_keys() {
        assertThat(intended.subtractFrom(KeyCount.of(800, 645), Optional.of(RESTORED))
                        .keys())
                .isEqualTo(645);
    }

    @Test
    void the_revert_alone_is_no_loss() {
        assertThat(findSuspect(intended, fall(800, 645, 801, 345), KeyCount.of(830, 73), Optional.empty()))
                .isEmpty();
    }

    @Test
    void a_queue_that_drains_after_the_revert_is_no_deletion_in_bulk() {
        var revert = fall(790, 1000, 801, 700);

        assertThat(findSuspect(intended, revert, KeyCount.of(1200, 8), Optional.of(revert)))
                .map(KeyFall::isInBulk)
                .contains(false);
    }

    @Test
    void a_cluster_has_the_history_of_two_restores_up_to_the_restored_revision() {
        var third = new ClusterId(10);
        var source =
                Snapshot.of(Scene.AT, "/source.db", 1, "sum", 900).withProvenance(Provenance.OF_A_PLAN.from(RESTORED));
        var ids = List.of(Scene.CLUSTER, RESTORED, third);
        var seen = Scene.of(1)
                .snapshot(source)
                .state()
                .withLineage(Lineage.UNKNOWN
                        .withHad(ids)
                        .withOwn(Set.copyOf(ids))
                        .withSnapshots(new RecordedSnapshotUses(
                                Map.of(),
                                Optional.of("source.db"),
                                List.of(),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                0,
                                Map.of())));

        assertThat(KeyLoss.isInHistoryOf(third, Scene.CLUSTER, 900, seen)).isTrue();
        assertThat(KeyLoss.isInHistoryOf(third, Scene.CLUSTER, 901, seen)).isFalse();
    }

    private static ClusterState observe(KeyHistory history) {
        var contents = Contents.UNKNOWN.withKeys(Optional.of(history));
        return Scene.of(1)
                .exam(Examination.NONE.withEndpoints(Map.of(Scene.client(1), Vitals.NONE.withContents(contents))))
                .state();
    }

    @Test
    void the_revert_hides_no_deletion_from_before_the_import() {
        LongUnaryOperator keysAt = revision -> {
            var imported = Math.clamp(revision - 99, 0, 600) - 300 * Math.clamp(revision - 800, 0, 2);
            return revision < 99 ? 2000 : 5 + imported;
        };
        var history =
                KeyHistory.read(KeyCount.of(802, 5), 0, revision -> OptionalLong.of(keysAt.applyAsLong(revision)));

        assertThat(KeyLoss.in(observe(history).withLineage(LINEAGE)))
                .map(KeyLoss::fall)
                .contains(fall(98, 2000, 99, 5));
    }

    @Test
    void a_later_deletion_begins_where_the_history_shows_it_and_else_after_the_revert() {
        var both = fall(800, 645, 833, 0);
        var accident = fall(832, 75, 833, 0);

        assertThat(findSuspect(intended, both, both.after(), Optional.of(accident)))
                .contains(accident);
        assertThat(findSuspect(intended, both, both.after(), Optional.empty())).contains(fall(802, 45, 833, 0));
    }

    @Test
    void an_acceptance_covers_only_what_was_deleted_before_it() {
        var accepted = accept(new AcceptedDeletion(Scene.CLUSTER, 910, 100));
        var purge = fall(900, 1000, 901, 100);
        var accident = fall(950, 110, 951, 3);

        assertThat(findSuspect(accepted, purge, KeyCount.of(920, 100), Optional.of(purge)))
                .isEmpty();
        assertThat(findSuspect(accepted, purge, accident.after(), Optional.of(accident)))
                .contains(accident);
    }

    @Test
    void keys_with_a_lease_are_not_taken_for_those_that_an_acceptance_has_left() {
        var before = new KeyCount(900, 1100, OptionalLong.of(1000), OptionalLong.of(1000));
        var after = new KeyCount(920, 510, OptionalLong.of(10), OptionalLong.of(10));
        var accepted = accept(new AcceptedDeletion(Scene.CLUSTER, 910, 510));

        assertThat(before.isMostlyGoneAt(after)).isTrue();
        assertThat(accepted.subtractFrom(before, Optional.of(Scene.CLUSTER)).isMostlyGoneAt(after))
                .isFalse();
    }

    private static IntendedDeletions accept(AcceptedDeletion deletion) {
        var uses = new RecordedSnapshotUses(
                Map.of(), Optional.empty(), List.of(), Optional.empty(), List.of(deletion), List.of(), 0, Map.of());
        return new IntendedDeletions(
                Lineage.UNKNOWN.withHad(LINEAGE.had()).withOwn(LINEAGE.own()).withSnapshots(uses));
    }

    private static Optional<KeyFall> findSuspect(
            IntendedDeletions known, KeyFall fall, KeyCount now, Optional<KeyFall> last) {
        return known.findSuspectPart(
                fall, new KeyHistory(now, 0, Optional.of(fall), false, last, Optional.empty()), Scene.CLUSTER);
    }

    private static KeyFall fall(long from, long had, long to, long has) {
        return KeyFall.of(KeyCount.of(from, had), KeyCount.of(to, has), true);
    }
}
