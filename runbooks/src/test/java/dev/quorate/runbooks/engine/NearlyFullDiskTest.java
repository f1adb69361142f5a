package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.LargeDatabase;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// On a nearly full disk, the bot starts nothing that it could not record. Work in progress continues.
final class NearlyFullDiskTest {
    private static final Disk.Space AMPLE = new Disk.Space("/var/lib/quorate", 900L << 20, 10L << 30);
    private static final Disk.Space SCARCE = new Disk.Space("/var/lib/quorate", 500L << 20, 10L << 30);

    private final AtomicReference<Disk.Space> now = new AtomicReference<>(AMPLE);

    private OutboxBot room() {
        return new OutboxBot(store -> new Store(
                store.auditRecord(),
                store.outbox(),
                store.inbox(),
                now::get,
                HostOutputSpool.NONE,
                RevisionStore.NONE,
                IncidentRecord.NONE));
    }

    @Test
    void nothing_is_planned_and_the_answer_says_what_to_do() throws Exception {
        now.set(SCARCE);
        try (var room = room()) {
            assertThat(room.reply("alice", "replace member 10.0.1.2 because it is dead")
                            .text())
                    .isEqualTo("I did not start anything in prod-eu. Only 500 MiB of 10.0 GiB are free in"
                            + " /var/lib/quorate, and a new run needs 512 MiB for its record and its snapshots."
                            + " Free space there, then ask again. `preview` and questions still work.");
            assertThat(room.journal.runs()).isEmpty();
        }
    }

    /// 900 MiB are free, of which 256 are reserved for the record.
    @Test
    void a_plan_whose_snapshot_would_not_fit_is_not_posted() throws Exception {
        try (var room = room()) {
            room.interceptor.database = Optional.of(new LargeDatabase(room.clock, 700L << 20, 64L << 20));
            assertThat(room.reply("alice", "replace member 10.0.1.2 because it is dead")
                            .text())
                    .contains(
                            "begins with a snapshot of 700 MiB on my own disk, and only 900 MiB of 10.0 GiB are free",
                            "then ask again.");
            assertThat(room.journal.runs()).isEmpty();
            room.interceptor.database = Optional.of(new LargeDatabase(room.clock, 600L << 20, 64L << 20));
            assertThat(room.plan()).isNotEmpty();
        }
    }

    @Test
    void a_restore_does_without_the_snapshot_that_would_not_fit() throws Exception {
        try (var room = room()) {
            var _ = room.cluster.call(new EtcdCall.Save("before.db"), Scene.client(1), Duration.ofSeconds(1));
            room.interceptor.database = Optional.of(new LargeDatabase(room.clock, 700L << 20, 64L << 20));

            var shown = (Notice.CardShown) room.reply("alice", "restore cluster from latest because it is time");

            assertThat(shown.card().request().plan().actions(Action.SaveSnapshot.class))
                    .isEmpty();
            assertThat(shown.text())
                    .contains("saves no snapshot of the current data")
                    .doesNotContain("It becomes `latest`");
        }
    }

    @Test
    void a_preview_is_shown_all_the_same() throws Exception {
        now.set(SCARCE);
        try (var room = room()) {
            assertThat(room.reply("alice", "preview replace member 10.0.1.2").text())
                    .contains("Remove member");
        }
    }

    @Test
    void an_approved_plan_is_not_begun_when_the_room_went_meanwhile() throws Exception {
        try (var room = room()) {
            var plan = room.plan();
            now.set(SCARCE);
            room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
            var refused = room.await(outboxEntry -> outboxEntry.notice().text().contains("Only 500 MiB"));
            assertThat(refused.text())
                    .startsWith("The vote does not count. Only 500 MiB")
                    .endsWith("When that has changed, say `approve " + plan + "` again.");
            assertThat(room.cluster.acts()).isEmpty();
            now.set(AMPLE);
            room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void a_run_that_is_under_way_goes_on_to_its_end() throws Exception {
        try (var room = room()) {
            var plan = room.plan();
            room.interceptor.before("Fence", () -> now.set(SCARCE));
            room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
            room.awaits(RunState.DONE);
            assertThat(now.get()).isEqualTo(SCARCE);
        }
    }

    @Test
    void status_tells_of_it() throws Exception {
        try (var room = room()) {
            assertThat(room.reply("alice", "status").text()).doesNotContain("cannot start a new run");
            now.set(SCARCE);
            assertThat(room.reply("alice", "status").text())
                    .endsWith("\n"
                            + "I cannot start a new run: Only 500 MiB of 10.0 GiB are free in /var/lib/quorate,"
                            + " and a new run needs 512 MiB for its record and its snapshots.");
        }
    }

    @Test
    void a_disk_that_does_not_say_starts_nothing_either() throws Exception {
        try (var room = new OutboxBot(store -> new Store(
                store.auditRecord(),
                store.outbox(),
                store.inbox(),
                () -> {
                    throw new StoreException("The free space in /state cannot be determined; check it with df");
                },
                HostOutputSpool.NONE,
                RevisionStore.NONE,
                IncidentRecord.NONE))) {
            assertThat(room.reply("alice", "replace member 10.0.1.2 because it is dead")
                            .text())
                    .isEqualTo(
                            "I did not start anything in prod-eu. The free space in /state cannot be determined; check"
                                    + " it with df. Free space there, then ask again. `preview` and questions still"
                                    + " work.");
            assertThat(room.journal.runs()).isEmpty();
        }
    }

    @Test
    void a_twentieth_has_to_be_free_and_neither_less_than_half_a_gibibyte_nor_more_than_four() {
        assertThat(new Disk.Space("/", 0, 2L << 30).neededBytes()).isEqualTo(512L << 20);
        assertThat(new Disk.Space("/", 0, 40L << 30).neededBytes()).isEqualTo(2L << 30);
        assertThat(new Disk.Space("/", 0, 4000L << 30).neededBytes()).isEqualTo(4L << 30);
        assertThat(new Disk.Space("/", (2L << 30) - 1, 40L << 30).isLow()).isTrue();
        assertThat(new Disk.Space("/", 2L << 30, 40L << 30).isLow()).isFalse();
    }
}
