package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.runbooks.stage.LargeDatabase;
import dev.quorate.runbooks.stage.OutboxBot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// On a short disk, the snapshots of an old tier go before a new one is refused.
final class ShortDiskTest {
    private static final long GIB = 1L << 30;

    private final SnapshottingBot bot = new SnapshottingBot(new RetentionPolicy(2, 0, 7, 0, 0, 0), Runnable::run);
    private final MemoryFolder folder = bot.cluster.folder;

    @BeforeEach
    void takeSnapshotsForFourDays() {
        bot.cluster.bytes = GIB;
        bot.periods(16);
    }

    private List<String> listOldestFirst() {
        return folder.snapshots().reversed().stream().map(one -> one.fileName()).toList();
    }

    /// A scheduled snapshot needs room for two.
    private void leaveRoom(long bytes) {
        folder.room = folder.files.size() * GIB + bytes;
    }

    @Test
    void with_just_enough_room_no_day_goes() {
        var before = listOldestFirst();
        leaveRoom(2 * GIB);

        bot.after(SnapshottingBot.EVERY);

        assertThat(bot.cluster.taken).hasSize(17);
        assertThat(listOldestFirst()).containsAll(before.subList(0, 3));
        assertThat(bot.room).noneMatch(text -> text.contains("I deleted"));
    }

    @Test
    void the_oldest_go_and_no_more_than_needed_and_the_room_hears_which() {
        var before = listOldestFirst();
        leaveRoom(GIB / 2);

        bot.after(SnapshottingBot.EVERY);

        assertThat(bot.cluster.taken).hasSize(17);
        assertThat(listOldestFirst()).startsWith(before.get(2));
        assertThat(bot.room.getFirst())
                .startsWith(
                        "I deleted 2 old snapshots of " + Scene.NAME + " from my disk, to make room for a new one: `"
                                + before.get(0) + "` and `" + before.get(1) + "`.");
        assertThat(bot.answer("snapshots")).as("the off-site copy").contains(before.get(0));
    }

    @Test
    void none_goes_if_only_the_last_ones_would_make_room() {
        var before = listOldestFirst();
        folder.room = 3 * GIB;

        bot.periods(1);

        assertThat(listOldestFirst()).isEqualTo(before);
    }

    @Test
    void the_snapshot_from_before_a_loss_and_one_that_somebody_saved_stay() {
        var saved = bot.planSaves(Provenance.Purpose.REQUESTED);
        bot.periods(1);
        var beforeLoss = listOldestFirst().getLast();
        bot.cluster.keys = 1;
        bot.periods(12);
        var count = folder.files.size();

        for (var round = 0; round < count; round++) {
            bot.snapshotScheduler.makeRoom(Scene.NAME, 1);
        }

        assertThat(listOldestFirst()).contains(saved, beforeLoss).hasSizeLessThan(count);
    }

    private OutboxBot startChat() {
        var chat = new OutboxBot(store -> new Store(
                store.auditRecord(),
                store.outbox(),
                store.inbox(),
                folder::space,
                HostOutputSpool.NONE,
                RevisionStore.NONE,
                IncidentRecord.NONE));
        var _ = chat.engine().attachSnapshots(_ -> bot.snapshotScheduler);
        return chat;
    }

    /// A plan's snapshot may take half of the 4 GiB that a run needs to start.
    @ParameterizedTest
    @CsvSource({"0, 2048, 0", "0, 2049, 1", "-1, 1, 1"})
    void a_plan_deletes_what_its_run_and_its_snapshot_need(long room, long mebibytes, int deleted) throws Exception {
        var before = listOldestFirst();
        leaveRoom(room);
        try (var chat = startChat()) {
            chat.interceptor.database = Optional.of(new LargeDatabase(chat.clock, mebibytes << 20, 64L << 20));

            assertThat(chat.reply("alice", "save snapshot because of an upgrade"))
                    .isInstanceOf(Notice.CardShown.class);
        }

        assertThat(listOldestFirst()).isEqualTo(before.subList(deleted, before.size()));
    }

    @Test
    void a_request_that_is_refused_deletes_nothing() throws Exception {
        var before = listOldestFirst();
        leaveRoom(-1);

        try (var chat = startChat()) {
            assertThat(chat.refusal("alice", "replace member nosuch because of a typo"))
                    .contains("nosuch");
        }

        assertThat(listOldestFirst()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"preview save snapshot", "restore cluster from latest", "restore keys /app/ from latest"})
    void a_preview_and_a_request_to_restore_delete_nothing(String request) throws Exception {
        var before = listOldestFirst();
        leaveRoom(-1);

        try (var chat = startChat()) {
            var answer = chat.reply("alice", request).text();

            assertThat(answer.contains("Free space there")).as(answer).isEqualTo(request.startsWith("restore"));
        }

        assertThat(listOldestFirst()).isEqualTo(before);
    }

    @Test
    void the_days_before_a_restore_stay() {
        var days = listOldestFirst().subList(0, 3);
        bot.restores(listOldestFirst().getLast());
        bot.periods(3);

        bot.snapshotScheduler.makeRoom(Scene.NAME, 1);

        assertThat(listOldestFirst()).containsAll(days);
    }
}
