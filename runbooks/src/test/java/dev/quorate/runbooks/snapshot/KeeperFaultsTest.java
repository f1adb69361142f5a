package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.port.SnapshotFolder;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.SceneFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One fault at a time, and what the room and the card then say.
final class KeeperFaultsTest {
    private final SnapshottingBot bot = new SnapshottingBot(RetentionPolicy.keepLast(2), Runnable::run);
    private final CountingCluster cluster = bot.cluster;

    @Test
    void without_a_fault_the_notes_of_the_snapshots_are_told_once() {
        bot.periods(3);

        assertThat(bot.answer("snapshots"))
                .containsOnlyOnce("Passed a restore test")
                .contains("One without a note");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void a_member_with_other_data_is_told_once_and_sends_no_snapshot(int member) {
        cluster.odd.add(Scene.client(member));

        bot.periods(3);

        assertThat(cluster.taken).hasSize(3).noneMatch(CountingCluster.Truth::isOdd);
        assertThat(bot.room).singleElement().asString().contains("differ: the data on 10.0.1." + member);
        assertThat(bot.answer("snapshots")).contains("2 of 3 members had the same data, and 1 differed.");
    }

    @Test
    void without_a_majority_the_last_agreed_snapshot_stays_and_the_card_names_it() {
        cluster.down.add(Scene.client(2));
        bot.periods(1);
        assertThat(bot.room).as("a member that is only down").isEmpty();
        cluster.odd.add(Scene.client(1));

        bot.periods(4);

        assertThat(bot.restorePlan("latest").remarkTexts())
                .anyMatch(remark -> remark.contains(
                        "a majority agreed on is `" + cluster.taken.getFirst().name()));
        assertThat(bot.room).singleElement().asString().contains("No majority agrees");
    }

    @Test
    void the_leader_of_a_large_database_hashes_only_if_the_followers_differ() {
        cluster.bytes = 1L << 30;
        bot.periods(1);
        assertThat(cluster.hashed).containsExactly(Scene.client(1), Scene.client(2));

        cluster.odd.add(Scene.client(1));
        bot.periods(1);

        assertThat(cluster.hashed).contains(Scene.client(3));
        assertThat(cluster.taken).noneMatch(CountingCluster.Truth::isOdd);
    }

    @Test
    void snapshots_of_a_stranger_are_not_latest_and_push_out_nothing() {
        bot.periods(2);
        cluster.id = new ClusterId(0xbad);

        bot.periods(4);

        assertThat(SnapshottingBot.restoredBy(bot.restorePlan("latest")))
                .isEqualTo(cluster.taken.get(1).name());
        assertThat(cluster.folder.files).hasSize(4);
        assertThat(PlanText.card(bot.restorePlan(cluster.taken.getLast().name())))
                .contains("It has the cluster id bad");
    }

    @Test
    void the_restore_of_a_dead_cluster_is_not_reported_as_a_loss() {
        bot.periods(2);
        bot.restores(bot.advised());
        bot.periods(2);

        assertThat(bot.room).isEmpty();
        assertThat(bot.advised()).isEqualTo(cluster.taken.getLast().name());
    }

    @Test
    void only_an_acceptance_says_that_a_deletion_was_meant() {
        bot.periods(1);
        cluster.keys = 30;
        bot.periods(3);
        bot.planSaves(Provenance.Purpose.BEFORE_REPAIR);
        bot.planSaves(Provenance.Purpose.REQUESTED);
        bot.periods(1);
        assertThat(bot.answer("snapshots")).contains("`latest` asks");

        bot.acceptsDeletion();

        assertThat(bot.answer("snapshots")).doesNotContain("`latest` asks");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restore_tests_that_run_out_of_memory_stop_until_somebody_allows_them(boolean isWatched) {
        bot.isWatched = isWatched;
        bot.restart();
        cluster.duringTest = () -> {
            throw new RestoreTester.OutOfMemory("etcd ran out of memory");
        };
        bot.periods(4);
        bot.restart();
        bot.periods(4);

        assertThat(cluster.restoreTests).hasSize(3);
        assertThat(bot.place.copies).containsKey(cluster.taken.getLast().name());
        assertThat(bot.room).hasSize(2).last().asString().contains("delete /snapshots/.unfinished-tests");

        cluster.duringTest = Cancellation.NEVER;
        cluster.folder.writeStateFile(SnapshotFolder.StateFile.UNFINISHED_TESTS, Set.of());
        bot.periods(1);
        assertThat(bot.room.getLast()).contains("work again");
    }

    @Test
    void a_watched_cluster_is_told_once_of_a_missing_replay_test_also_after_a_restart(@TempDir Path folder) {
        try (var recording = new RecordingBot(folder, 2)) {
            recording.isWatched = true;
            recording.hasEtcd = false;
            for (var start = 0; start < 2; start++) {
                recording.restart();
                IntStream.range(0, 30).forEach(_ -> recording.after(Duration.ofMinutes(5)));

                assertThat(recording.look().schedule().changeLog().faults())
                        .containsKey(ChangeLogState.Fault.REPLAY_TEST);
                assertThat(recording.room).singleElement().asString().contains("no replay test", "`drill-with`");
            }
        }
    }

    @Test
    void a_restore_test_that_ended_with_the_bot_is_not_repeated_but_one_that_gave_way_is() {
        cluster.duringTest = () -> {
            throw new Cancellation.Preempted("a plan runs");
        };
        IntStream.range(0, 5).forEach(_ -> bot.after(Duration.ofMinutes(5)));
        cluster.duringTest = () -> {
            throw new UnknownError("killed");
        };
        assertThatThrownBy(() -> bot.after(Duration.ofMinutes(5))).hasMessage("killed");

        bot.restart();
        bot.after(Duration.ofMinutes(5));

        assertThat(cluster.restoreTests).hasSize(6);
        assertThat(bot.answer("snapshots")).contains("its restore test never ended");
    }

    @Test
    void the_faults_of_a_watched_cluster_are_left_to_the_watch_and_outlive_a_restart() {
        bot.isWatched = true;
        bot.restart();
        bot.place.state = MemoryPlace.State.FULL;
        bot.periods(1);
        cluster.folder.isFull = true;
        bot.periods(2);

        bot.restart();

        assertThat(bot.snapshotScheduler.scheduleState(Scene.NAME).faults())
                .containsOnlyKeys(SnapshotScheduleState.Fault.COPY, SnapshotScheduleState.Fault.LATE);
        assertThat(bot.room).isEmpty();
    }

    @Test
    void a_call_that_never_returns_stops_neither_snapshots_nor_a_restore() {
        var thawed = new CountDownLatch(1);
        var stuck = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var hung = new SnapshottingBot(RetentionPolicy.keepLast(2), threads);
            hung.place.beforeCall = () -> {
                stuck.incrementAndGet();
                Await.latch("the mount", thawed);
            };
            try {
                tickUntil(
                        hung,
                        () -> stuck.get() > 0
                                && hung.cluster.taken.size() > 3
                                && hung.room.stream().anyMatch(text -> text.startsWith("I cannot copy")));
                var asked = threads.submit(() -> hung.snapshotScheduler.obtain(Scene.NAME, "latest", _ -> {}));
                tickUntil(hung, asked::isDone);

                assertThat(Await.result("the restore", asked))
                        .isInstanceOf(SnapshotProvider.Ready.class)
                        .asString()
                        .contains("may have a better snapshot");
                assertThat(stuck).as("one thread for copies, one for restores").hasValueLessThanOrEqualTo(2);
            } finally {
                thawed.countDown();
            }
        }
    }

    private static void tickUntil(SnapshottingBot running, BooleanSupplier isReached) {
        Await.until("the schedule", () -> {
            running.after(Duration.ofMinutes(10));
            return isReached.getAsBoolean();
        });
    }

    @Test
    void a_place_that_allows_only_writing_gets_every_copy_without_a_complaint() {
        bot.place.allowsListing = false;
        bot.periods(3);
        bot.restart();
        IntStream.range(0, 3).forEach(_ -> bot.after(Duration.ofHours(1)));

        assertThat(bot.place.copies).hasSize(3);
        assertThat(bot.room).isEmpty();
        assertThat(bot.answer("snapshots")).contains("last seen in /second");
    }

    @Test
    void after_a_loss_the_list_ends_with_the_restore_and_not_with_the_command_that_accepts_it() {
        bot.periods(1);
        assertThat(SnapshottingBot.answer("snapshots", bot.look(Scene.of(3)))).endsWith("save snapshot");
        cluster.keys = 30;

        bot.periods(3);

        assertThat(SnapshottingBot.answer("snapshots", bot.look(Scene.of(3))))
                .endsWith("preview restore keys * from "
                        + cluster.taken.getFirst().name());
    }

    @Test
    void a_date_in_the_future_is_overruled_by_the_revision_where_there_is_no_number() {
        var misdated = Snapshot.of(Scene.AT.plus(Duration.ofDays(30)), "/old.db", 1, "sum", 5);
        var last = Snapshot.of(Scene.AT.minusSeconds(60), "/last.db", 1, "sum", 9);

        assertThat(SnapshottingBot.answer(
                        "snapshots", Scene.of(3).snapshot(misdated, last).state()))
                .containsSubsequence("is 1 min old", "`last.db`", "`old.db`: dated in the future");
    }

    @Test
    void the_card_does_not_offer_the_emptied_members_as_the_smaller_loss() {
        bot.periods(1);
        cluster.keys = 30;
        bot.periods(2);
        var good = cluster.taken.getFirst().name();
        var stopped = SceneFactory.OLD.of(3);
        IntStream.rangeClosed(1, 3)
                .forEach(host -> stopped.silent(host)
                        .host(host, Flavor::idle)
                        .host(host, data -> data.holds(2_000_000, 2_000_009, Shared.UNKNOWN)));

        assertThat(PlanText.card((Plan) SnapshottingBot.plan(good, bot.look(stopped))))
                .contains("from after the keys were deleted", "all writes since the deletion")
                .doesNotContain("`recover cluster from");

        cluster.keys = 1000;
        bot.periods(1);
        assertThat(PlanText.card((Plan) SnapshottingBot.plan(good, bot.look(stopped))))
                .contains("`recover cluster from 10.0.1.1` may lose fewer writes");
    }

    @Test
    void the_order_survives_a_clock_that_was_ahead_and_the_loss_of_the_newest_files() {
        bot.clock.set(Duration.ofDays(400));
        bot.periods(2);
        bot.clock.set(Duration.ofDays(-400));
        cluster.folder.files.remove(cluster.taken.getLast().name());

        bot.periods(1);

        assertThat(SnapshottingBot.restoredBy(bot.restorePlan("latest")))
                .isEqualTo(cluster.taken.getLast().name());
        assertThat(bot.room).isEmpty();
    }
}
