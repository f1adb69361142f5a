package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.night.DataNight.Accident;
import dev.quorate.runbooks.night.DataNight.Kind;
import dev.quorate.runbooks.night.DataNight.Repair;
import dev.quorate.runbooks.night.DataNight.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The first random nights with values, and those that are written out so that no change of the generator loses them.
/// [NightsTest] plays any other seeds.
@Tag("slow")
@Tag("simulations")
class DataNightsTest {
    private static final int COUNT = Sample.size(6, 100);
    private static final Cluster LONE_MEMBER = new Cluster(1, "3.6.17", false, false, false);

    /// It ends with a restore, and leaves a copy of the disks that has the same data.
    private static final Accident RESTORE = new Accident(
            List.of(Step.WRITE, Step.COPY_DISKS, Step.SNAPSHOT), Kind.DISKS_LOST, List.of(), Repair.ADVICE);

    /// Each has shown a fault that the first seeds do not.
    @ParameterizedTest
    @ValueSource(
            longs = {
                1047300030,
                1047300053,
                1047300072,
                1047300085,
                1047300101,
                1047300151,
                1047300203,
                1047300230,
                1047300283,
                1047300353,
                1121000232,
                1121000286,
                1121000326,
                1121000355,
                1177300131
            })
    void the_bot_advises_the_best_copy_in_a_rare_night(long seed) {
        var verdict = DataOperator.play(DataNight.drawWithoutWork(seed));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {DataNight.FIRST_SEED, DataNight.FIRST_ORDINARY_SEED})
    void the_bot_advises_the_best_copy_after_accidents_and_raises_no_alarm_without(long firstSeed) {
        var failed = LongStream.range(firstSeed, firstSeed + COUNT)
                .parallel()
                .mapToObj(seed -> DataOperator.play(DataNight.draw(seed)))
                .filter(verdict -> !verdict.violations().isEmpty())
                .map(verdict -> verdict.night().seed() + ": " + verdict.violations())
                .toList();

        assertThat(failed)
                .as("replay one with: deploy/test NightsTest -Dnights.count=1 -Dnights.seed=SEED")
                .isEmpty();
    }

    @Test
    void the_bot_advises_the_best_copy_as_init_leaves_it() {
        assertThat(LongStream.range(0, Sample.size(3, 12))
                        .parallel()
                        .mapToObj(number -> DataOperator.play(DataNight.draw(DataNight.FIRST_SHIPPED_SEED + number))))
                .allSatisfy(verdict -> assertThat(verdict.violations())
                        .withFailMessage(verdict::toString)
                        .isEmpty());
    }

    @Test
    void the_disk_dies_after_deleted_keys_were_restored_and_clients_have_written_on() {
        var verdict = play(
                RetentionPolicy.keepLast(4),
                new Accident(List.of(Step.WRITE), Kind.ALL_KEYS_DELETED, List.of(Step.SNAPSHOT), Repair.ADVICE),
                new Accident(List.of(Step.WRITE, Step.WRITE), Kind.DISKS_LOST, List.of(), Repair.ADVICE));

        assertThat(verdict.events()).contains("ran: restore keys, done", "ran: restore cluster, done");
    }

    @Test
    void a_moment_is_restored_and_the_damage_turns_out_to_be_older() {
        var verdict = play(
                new RetentionPolicy(0, 24, 7, 4, 0, 0),
                new Accident(List.of(Step.WRITE), Kind.OLDER_WRONG_VALUE, List.of(), Repair.ADVICE));

        assertThat(verdict.events()).filteredOn("own restore: done"::equals).hasSize(2);
    }

    @Test
    void the_disk_returns_after_clients_have_written_to_an_empty_member() {
        play(
                RetentionPolicy.keepLast(4),
                new Accident(List.of(Step.WRITE), Kind.EMPTIED, List.of(Step.ORDER), Repair.DISKS_RETURN));
    }

    @Test
    void a_restore_by_hand_brings_all_data_back_under_a_new_cluster_id() {
        play(
                RetentionPolicy.keepLast(4),
                new Accident(List.of(Step.WRITE), Kind.DISKS_LOST, List.of(), Repair.RESTORE_BY_HAND));
    }

    @Test
    void the_snapshots_from_before_a_restore_by_hand_show_a_later_deletion() {
        var verdict = DataOperator.play(DataNight.draw(1040305076));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
        assertThat(verdict.events()).contains("ran: restore keys, done");
    }

    @Test
    void a_logged_deletion_in_bulk_is_an_accident_also_soon_after_an_earlier_one() {
        var verdict = DataOperator.play(DataNight.draw(1040360057));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LARGE_TRANSACTIONS", "QUEUE", "REVERTED_IMPORT", "PURGE"})
    void ordinary_work_calls_nobody_and_the_disk_that_dies_later_loses_none_of_it(Step work) {
        var verdict = play(
                RetentionPolicy.keepLast(4),
                new Accident(
                        List.of(work, Step.WRITE, Step.SNAPSHOT, Step.COMPACT, Step.RESTART, Step.WRITE),
                        Kind.DISKS_LOST,
                        List.of(),
                        Repair.ADVICE));

        assertThat(verdict.events()).contains("ran: restore cluster, done").doesNotContain("ran: restore keys, done");
    }

    @ParameterizedTest
    @EnumSource(names = {"QUEUE", "REVERTED_IMPORT", "PURGE"})
    void an_intended_deletion_neither_hides_the_next_accident_nor_is_undone_with_it(Step work) {
        var verdict = play(
                RetentionPolicy.keepLast(4),
                new Accident(
                        List.of(work, Step.WRITE),
                        Kind.PREFIX_DELETED,
                        List.of(Step.ORDER, Step.COMPACT),
                        Repair.ADVICE));

        assertThat(verdict.events()).containsOnlyOnce("ran: restore keys, done");
    }

    @ParameterizedTest
    @EnumSource(names = {"DISKS_DIE", "DISKS_EMPTIED"})
    void the_newest_data_and_then_the_deleted_keys_lose_no_write(Step loss) {
        var verdict = play(
                RetentionPolicy.keepLast(4),
                new Accident(
                        List.of(Step.WRITE),
                        Kind.PREFIX_DELETED,
                        List.of(Step.ORDER, Step.SNAPSHOT, Step.ORDER, loss),
                        Repair.ADVICE));

        assertThat(verdict.events()).containsSubsequence("ran: restore cluster, done", "ran: restore keys, done");
    }

    @Test
    void a_restore_by_hand_has_all_data_although_the_last_snapshot_had_a_backlog() {
        var verdict = DataOperator.play(DataNight.draw(1461000164));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @Test
    void a_second_deletion_that_takes_more_keys_is_undone_from_its_own_beginning() {
        play(
                RetentionPolicy.keepLast(2),
                new Accident(List.of(Step.WRITE), Kind.PREFIX_DELETED, List.of(Step.ORDER, Step.ORDER), Repair.ADVICE),
                new Accident(
                        List.of(Step.LARGE_TRANSACTIONS, Step.WRITE, Step.WRITE),
                        Kind.ALL_KEYS_DELETED,
                        List.of(Step.SNAPSHOT, Step.ORDER, Step.DISKS_DIE),
                        Repair.ADVICE));
    }

    @Test
    void a_revert_stays_intended_when_a_later_rollback_is_accepted() {
        var verdict = DataOperator.play(DataNight.draw(1277000113));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @Test
    void keys_that_are_deleted_again_after_a_restore_come_back_from_the_second_deletion() {
        var verdict = DataOperator.play(DataNight.draw(1277000122));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    /// After the queue come a recovery from a backup, two deletions of all keys, and a deletion before any snapshot.
    @ParameterizedTest
    @ValueSource(longs = {1311000055, 1311000084, 1411000054})
    void a_later_accident_does_not_turn_a_drained_queue_into_a_loss(long seed) {
        var verdict = DataOperator.play(DataNight.draw(seed));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    /// In the first, only a snapshot's history has the keys. In the second, they are back before the next accident.
    @ParameterizedTest
    @ValueSource(longs = {1433000022, 1433000064})
    void deleted_keys_are_followed_across_a_change_of_the_cluster_id(long seed) {
        var verdict = DataOperator.play(DataNight.draw(seed));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1788000066, 1799000011})
    void a_logged_bulk_of_a_third_of_the_keys_is_noticed_also_after_a_queue(long seed) {
        var verdict = DataOperator.play(DataNight.draw(seed));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    /// The bot has not watched, and cannot see that all data is back, so it still advises a needless restore.
    @Test
    void a_snapshot_of_the_emptied_cluster_is_not_advised_after_the_disks_have_returned() {
        var verdict = DataOperator.play(DataNight.draw(1499000012));

        assertThat(verdict.events()).contains("by hand: DISKS_RETURN");
        assertThat(verdict.violations()).noneMatch(violation -> violation.startsWith("worse copy"));
    }

    @Test
    void a_revert_that_was_rolled_back_hides_no_deletion_at_the_same_revisions() {
        var verdict = DataOperator.play(DataNight.draw(1615000019));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PURGE", "REVERTED_IMPORT"})
    void disks_return_whose_last_seen_write_is_a_compacted_deletion(Step work) {
        var before = List.of(Step.WRITE, work, Step.COMPACT);

        playWithoutLog(new Accident(before, Kind.EMPTIED, List.of(), Repair.DISKS_RETURN));
    }

    @Test
    void disks_return_with_unseen_writes_after_a_compacted_purge() {
        var verdict = DataOperator.play(DataNight.draw(1277000016));

        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"EMPTIED, DISKS_RETURN", "DISKS_LOST, RESTORE_BY_HAND", "OLDER_DISKS, ADVICE"})
    void the_data_of_a_restore_comes_back_before_a_snapshot_has_its_cluster_id(Kind kind, Repair repair) {
        var verdict = playWithoutLog(RESTORE, new Accident(List.of(), kind, List.of(Step.ORDER), repair));

        assertThat(verdict.events()).containsOnlyOnce("ran: restore cluster, done");
    }

    @Test
    void disks_from_before_a_restore_lack_later_writes_that_the_same_restore_lacks_too() {
        var verdict =
                playWithoutLog(RESTORE, new Accident(List.of(Step.WRITE), Kind.OLDER_DISKS, List.of(), Repair.ADVICE));

        assertThat(verdict.events())
                .containsOnlyOnce("ran: restore cluster, done")
                .contains("ran: accept data, done");
    }

    @Test
    void a_snapshot_that_adds_only_a_reverted_import_is_not_advised() {
        var verdict = playWithoutLog(
                new Accident(List.of(Step.REVERTED_IMPORT, Step.WRITE), Kind.OLDER_DISKS, List.of(), Repair.ADVICE));

        assertThat(verdict.transcript()).anyMatch(line -> line.contains("360 keys."));
        assertThat(verdict.events()).contains("ran: accept data, done").doesNotContain("ran: restore cluster, done");
    }

    @Test
    void a_snapshot_that_adds_a_write_to_a_reverted_import_is_advised() {
        var verdict = playWithoutLog(
                new Accident(List.of(Step.WRITE, Step.REVERTED_IMPORT), Kind.OLDER_DISKS, List.of(), Repair.ADVICE));

        assertThat(verdict.events()).contains("ran: restore cluster, done");
    }

    private static Verdict playWithoutLog(Accident... accidents) {
        return play(
                new SnapshotSchedule(Duration.ofHours(1), RetentionPolicy.keepLast(4), Optional.empty()), accidents);
    }

    private static Verdict play(RetentionPolicy keep, Accident... accidents) {
        return play(new SnapshotSchedule(Duration.ofHours(1), keep, Optional.of(ChangeLogSettings.DEFAULT)), accidents);
    }

    private static Verdict play(SnapshotSchedule schedule, Accident... accidents) {
        var verdict =
                DataOperator.play(new DataNight(1, LONE_MEMBER, schedule, true, List.of(accidents), Duration.ZERO));
        assertThat(verdict.violations()).withFailMessage(verdict::toString).isEmpty();
        return verdict;
    }
}
