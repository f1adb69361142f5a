package dev.quorate.core.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExpiredSnapshotFinderTest {
    private static final Instant START = Instant.parse("2026-11-22T00:00:00Z");

    /// The newest first.
    private final List<Snapshot> folder = new ArrayList<>();

    private SnapshotSchedule schedule =
            new SnapshotSchedule(Duration.ofHours(6), RetentionPolicy.keepLast(2), Optional.empty());
    private int taken;

    private Snapshot add(long revision, UnaryOperator<Provenance> known) {
        taken++;
        folder.addFirst(Snapshot.of(START.plusSeconds(21_600L * taken), "/" + taken, 1, "sum", revision)
                .withProvenance(
                        known.apply(Provenance.by(Provenance.Maker.SCHEDULE).from(new ClusterId(1)))));
        return folder.getFirst();
    }

    private static UnaryOperator<Provenance> restored(long keys) {
        return known -> known.provenBy(new Proof(
                Proof.Kind.RESTORED, START, "", OptionalLong.of(keys), OptionalLong.empty(), OptionalLong.empty()));
    }

    private static UnaryOperator<Provenance> counted(long keys, long unleased) {
        return known -> known.provenBy(new Proof(
                Proof.Kind.READ, START, "", OptionalLong.of(keys), OptionalLong.of(unleased), OptionalLong.of(300)));
    }

    @Test
    void the_snapshot_with_a_deleted_namespace_is_held_and_one_with_expired_keys_is_not() {
        add(10, counted(90_000, 5000));
        var withNamespace = add(20, counted(5000, 5000));
        add(30, counted(400, 400));

        assertThat(held()).extracting(Snapshot::path).containsExactly(withNamespace.path());
    }

    private static UnaryOperator<Provenance> found(Proof.Kind kind) {
        return known -> known.provenBy(
                new Proof(kind, START, "", OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty()));
    }

    private SnapshotCatalog catalog() {
        return new SnapshotCatalog(
                folder, Optional.empty(), ChangeLogState.OFF, Lineage.UNKNOWN, START.plusSeconds(21_600L * taken));
    }

    private List<Snapshot> held() {
        return catalog()
                .undamaged()
                .filter(one -> one.provenance().held().isPresent())
                .toList();
    }

    private void prune(String... inUse) {
        var catalog = catalog();
        var expired = new ExpiredSnapshotFinder(
                        _ -> true, Snapshot::isScheduled, Set.of(inUse), START.plusSeconds(21_600L * taken))
                .findExpired(
                        ClusterState.of(
                                new ClusterName("prod"),
                                START.plusSeconds(21_600L * taken),
                                List.of(),
                                List.of(),
                                folder),
                        Optional.of(schedule));
        folder.clear();
        catalog.all().stream().filter(one -> !expired.contains(one.fileName())).forEach(folder::add);
    }

    /// Adds 28 snapshots, and keeps two after each.
    private List<String> week(LongUnaryOperator revision, UnaryOperator<Provenance> known, String... inUse) {
        for (var step = 0; step < 28; step++) {
            add(revision.applyAsLong(step), known);
            prune(inUse);
        }
        return folder.stream().map(Snapshot::path).toList();
    }

    @Test
    void of_a_cluster_that_grows_or_idles_the_newest_stay() {
        assertThat(week(step -> 10 + step, restored(100))).containsExactly("/28", "/27");
        assertThat(week(_ -> 50, restored(100))).containsExactly("/56", "/55");
    }

    @Test
    void only_scheduled_ones_are_deleted_or_counted() {
        Stream.of(Provenance.Maker.PLAN, Provenance.Maker.FETCH, Provenance.Maker.OTHER_TOOL)
                .forEach(maker -> add(1, _ -> Provenance.by(maker)));

        assertThat(week(step -> 10 + step, restored(100))).containsExactly("/31", "/30", "/3", "/2", "/1");
    }

    @Test
    void the_last_one_before_a_wipe_stays_even_when_the_new_data_overtakes_it() {
        add(90, restored(10));
        add(100, restored(10));

        assertThat(week(step -> 1 + 50 * step, restored(10))).containsExactly("/30", "/29", "/2");
        assertThat(folder.getLast().provenance().held()).contains("the revision fell from 100 to 1");
    }

    @Test
    void the_last_one_under_another_cluster_id_stays() {
        add(100, restored(10));

        assertThat(week(step -> 200 + step, known -> restored(10).apply(known).from(new ClusterId(2))))
                .containsExactly("/29", "/28", "/1");
    }

    @Test
    void the_last_one_before_nearly_all_keys_were_deleted_stays() {
        add(100, restored(5000));

        assertThat(week(step -> 101 + step, restored(3))).containsExactly("/29", "/28", "/1");
    }

    @Test
    void one_that_is_not_drilled_yet_hides_no_deletion_of_keys() {
        add(100, restored(5000));
        add(101, known -> known);

        assertThat(week(step -> 102 + step, restored(3))).containsExactly("/30", "/29", "/2", "/1");
    }

    @Test
    void the_last_one_before_a_corrupt_alarm_stays() {
        var good = add(100, restored(10));
        folder.set(0, add(101, restored(10)).withAlarms(List.of(new Alarm(new MemberId(1), Alarm.Kind.CORRUPT))));

        assertThat(held()).extracting(Snapshot::path).containsExactly(good.path());
    }

    @Test
    void a_damaged_one_is_not_the_last_before_a_loss() {
        add(90, restored(10));
        add(100, found(Proof.Kind.DAMAGED));

        assertThat(week(step -> 1 + 50 * step, restored(10))).containsExactly("/30", "/29", "/1");
    }

    @Test
    void the_last_restored_the_last_read_and_the_last_copied_stay() {
        add(1, known -> restored(10).apply(known).copiedTo("there"));
        add(2, restored(10));
        add(3, restored(10));
        add(4, found(Proof.Kind.READ));

        assertThat(week(step -> 10 + step, found(Proof.Kind.DAMAGED))).containsExactly("/32", "/31", "/4", "/3", "/1");
    }

    @Test
    void one_that_an_open_plan_names_stays() {
        assertThat(week(step -> 10 + step, restored(10), "/5")).containsExactly("/28", "/27", "/5");
    }

    /// One key goes with each revision, so nothing looks like a mass deletion.
    private void counts(LongStream keys) {
        keys.forEach(count -> {
            add(10_000L * (taken + 1), restored(count));
            prune();
        });
    }

    private long keysOfBest() {
        return catalog()
                .bestToRestore()
                .flatMap(Snapshot::keyCount)
                .orElseThrow()
                .keys();
    }

    @Test
    void a_loss_that_spans_snapshots_is_held_once_also_after_other_keys_have_come() {
        counts(LongStream.of(1000, 1000, 200, 200, 30, 30, 30));
        assertThat(keysOfBest()).isEqualTo(1000);

        counts(LongStream.of(2000, 2000, 2000));

        assertThat(keysOfBest()).isEqualTo(2000);
        assertThat(folder).extracting(Snapshot::path).containsExactly("/10", "/9", "/2");
    }

    @Test
    void one_key_a_day_is_a_loss_too_and_costs_few_files() {
        counts(LongStream.range(0, 3000).map(step -> 1000 - step / 4));
        assertThat(folder)
                .hasSizeLessThanOrEqualTo(9)
                .extracting(Snapshot::path)
                .contains("/4");
        assertThat(held()).isEmpty();

        counts(LongStream.range(3000, 3700).map(step -> 1000 - step / 4));

        assertThat(held()).extracting(Snapshot::path).contains("/4");
        assertThat(keysOfBest()).isEqualTo(970);
    }

    @Test
    void a_busy_day_of_long_ago_is_no_loss_and_not_what_is_advised_after_one() {
        counts(LongStream.concat(LongStream.of(1400), LongStream.range(0, 100).map(step -> 1000 + step % 7)));
        assertThat(held()).isEmpty();
        assertThat(folder).hasSize(3);

        counts(LongStream.of(990, 5, 5, 5));

        assertThat(keysOfBest()).isEqualTo(990);
    }

    @Test
    void a_queue_that_drains_every_day_does_not_fill_the_disk() {
        counts(LongStream.range(0, 100).flatMap(_ -> LongStream.of(1000, 400, 150, 40)));

        assertThat(held()).hasSize(5);
        assertThat(folder).hasSize(8).extracting(Snapshot::path).contains("/397");
    }

    @Test
    void one_from_the_middle_of_a_loss_is_not_the_best_though_all_later_ones_are_empty() {
        counts(LongStream.of(1000, 700, 0, 0, 0));

        assertThat(keysOfBest()).isEqualTo(1000);
    }

    private void keepFourWithLog(Duration every) {
        schedule = new SnapshotSchedule(every, RetentionPolicy.keepLast(4), Optional.of(ChangeLogSettings.DEFAULT));
    }

    @Test
    void early_snapshots_do_not_push_out_the_start_of_the_change_log() {
        keepFourWithLog(Duration.ofDays(4));

        assertThat(week(_ -> 50, restored(100))).contains("/1");
        for (var weeks = 0; weeks < 6; weeks++) {
            assertThat(week(_ -> 50, restored(100))).hasSizeLessThanOrEqualTo(7);
            assertThat(Duration.between(folder.getLast().at(), folder.getFirst().at())
                            .toDays())
                    .isBetween(6L, 12L);
        }
    }

    @Test
    void a_change_log_keeps_no_more_snapshots_while_none_is_early() {
        keepFourWithLog(Duration.ofHours(6));

        assertThat(week(_ -> 50, restored(100))).containsExactly("/28", "/27", "/26", "/25");
    }

    @Test
    void the_snapshots_from_before_a_restore_stay_for_a_week() {
        add(10, restored(10));
        add(20, restored(10));
        add(30, restored(10));
        var restoredAt =
                new Provenance.History(false, Optional.of(START.plusSeconds(21_600L * taken + 60)), Optional.empty());
        UnaryOperator<Provenance> later =
                known -> restored(10).apply(known).from(new ClusterId(2)).withHistory(restoredAt);

        assertThat(week(step -> 200 + step, later)).containsExactly("/31", "/30", "/3", "/2");
        assertThat(week(step -> 300 + step, later)).containsExactly("/59", "/58", "/3");
    }

    private Instant now() {
        return START.plusSeconds(21_600L * taken);
    }

    private ClusterState observe(Instant at) {
        return ClusterState.of(new ClusterName("prod"), at, List.of(), List.of(), folder);
    }

    private Set<String> findExpired(Instant now, Instant retentionTime, String... inUse) {
        return new ExpiredSnapshotFinder(_ -> true, Snapshot::isScheduled, Set.of(inUse), retentionTime)
                .findExpired(observe(now), Optional.of(schedule));
    }

    private String addOfPlan(Provenance.Maker maker, Provenance.Purpose purpose, long revision) {
        taken++;
        var name = "prod-" + Utc.forFileName(now()) + ".db";
        folder.addFirst(Snapshot.of(now(), "/" + name, 1, "sum", revision)
                .withProvenance(restored(10).apply(Provenance.by(maker).withPurpose(purpose))));
        return name;
    }

    @Test
    void the_snapshots_of_plans_expire_once_they_are_old_and_fifty_are_newer() {
        addOfPlan(Provenance.Maker.PLAN, Provenance.Purpose.BEFORE_REPAIR, 100);
        var backup = addOfPlan(Provenance.Maker.PLAN, Provenance.Purpose.BEFORE_REPAIR, 100);
        var requested = addOfPlan(Provenance.Maker.PLAN, Provenance.Purpose.REQUESTED, 100);
        var named = addOfPlan(Provenance.Maker.PLAN, Provenance.Purpose.BEFORE_REPAIR, 100);
        addOfPlan(Provenance.Maker.OTHER_TOOL, Provenance.Purpose.UNKNOWN, 100);
        addOfPlan(Provenance.Maker.FETCH, Provenance.Purpose.BEFORE_REPAIR, 100);
        folder.set(folder.size() - 1, folder.getLast().copiedTo("/renamed.db", "sum"));
        // The revision falls after this one.
        addOfPlan(Provenance.Maker.PLAN, Provenance.Purpose.BEFORE_REPAIR, 100);
        LongStream.range(0, 50)
                .forEach(step -> addOfPlan(Provenance.Maker.PLAN, Provenance.Purpose.REQUESTED, 50 + 10 * step));
        var nextYear = now().plus(Duration.ofDays(400));

        assertThat(findExpired(nextYear, now(), named))
                .as("while the clock is ahead")
                .isEmpty();
        assertThat(findExpired(nextYear, now().plus(Duration.ofDays(100)), named))
                .containsExactly(backup);
        assertThat(findExpired(nextYear, nextYear, named)).containsExactlyInAnyOrder(backup, requested);
    }

    /// The numbers give the order, whatever the dates are.
    private void addNumbered(Duration clockError, ClusterId cluster) {
        var one = add(
                50,
                known -> restored(100).apply(known).from(cluster).withSequence(new Provenance.Sequence("own", taken)));
        folder.set(
                0,
                Snapshot.of(one.at().plus(clockError), one.path(), 1, "sum", 50).withProvenance(one.provenance()));
    }

    @Test
    void a_snapshot_with_a_wrong_date_does_not_push_out_the_start_of_the_change_log() {
        keepFourWithLog(Duration.ofDays(4));
        for (var error : List.of(Duration.ofDays(30), Duration.ofDays(-30))) {
            folder.clear();
            LongStream.range(0, 10).forEach(_ -> addNumbered(Duration.ZERO, new ClusterId(1)));
            addNumbered(error, new ClusterId(1));

            var retentionTime = error.isNegative() ? now().plus(error) : now();
            assertThat(findExpired(now().plus(error), retentionTime))
                    .isNotEmpty()
                    .doesNotContain(folder.getLast().fileName());
        }
    }

    @Test
    void a_wrong_clock_does_not_end_the_week_after_a_restore() {
        for (var error : List.of(Duration.ofDays(30), Duration.ofDays(-30))) {
            folder.clear();
            LongStream.range(0, 2).forEach(_ -> addNumbered(Duration.ZERO, new ClusterId(1)));
            LongStream.range(0, 2).forEach(_ -> addNumbered(error, new ClusterId(2)));

            assertThat(findExpired(now().plus(error.abs()), now())).isEmpty();
        }
    }

    @Test
    void the_copies_of_an_observation_share_one_catalog_until_its_sources_differ() {
        add(10, restored(10));
        var seen = observe(now());

        assertThat(SnapshotCatalog.of(seen.withExam(seen.exam()))).isSameAs(SnapshotCatalog.of(seen));
        assertThat(SnapshotCatalog.of(seen.withSnapshots(List.of())).all()).isEmpty();
    }

    @Test
    void of_very_many_snapshots_the_newest_and_the_held_ones_are_ranked() {
        var held = add(5000, restored(10));
        LongStream.range(0, 1000).forEach(step -> add(10 + step, restored(10)));

        var ranked = new KeptCopies(observe(now())).restores();

        assertThat(ranked).hasSize(201);
        assertThat(ranked.getFirst().snapshot().path()).isEqualTo(held.path());
    }

    @Test
    void snapshots_do_not_pile_up_while_the_time_for_deletions_lags() {
        keepFourWithLog(Duration.ofHours(6));
        LongStream.range(0, 40).forEach(_ -> addNumbered(Duration.ZERO, new ClusterId(1)));

        assertThat(findExpired(now(), START)).hasSize(36);
    }
}
