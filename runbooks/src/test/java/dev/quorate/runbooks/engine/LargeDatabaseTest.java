package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.LargeDatabase;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A step that is slow because of much data has not failed. It gets the time it needs, and people see progress.
final class LargeDatabaseTest {
    private static final long GIB = 1L << 30;
    private static final long MIB = 1L << 20;

    private static LargeDatabase database(OutboxBot room, long bytes, long bytesASecond) {
        var database = new LargeDatabase(room.clock, bytes, bytesASecond);
        room.interceptor.database = Optional.of(database);
        for (var host = 1; host <= 3; host++) {
            room.cluster.leave(
                    host,
                    "/etc/systemd/system/etcd2.service.d/30-quota.conf",
                    "[Service]\nEnvironment=\"ETCD_QUOTA_BACKEND_BYTES=" + 2 * bytes + "\"\n");
        }
        return database;
    }

    private static List<RunEvent.Advanced> told(OutboxBot room, int step) {
        return room.record().stream()
                .filter(RunEvent.Advanced.class::isInstance)
                .map(RunEvent.Advanced.class::cast)
                .filter(event -> event.mark().step() == step)
                .toList();
    }

    /// 8 GiB over 100 Mbit/s take more than eleven minutes, twice.
    @Test
    void a_member_is_waited_for_as_long_as_its_data_arrives() throws Exception {
        try (var room = new OutboxBot()) {
            database(room, 8 * GIB, 12 * MIB);
            room.reply("bob", "approve " + room.plan());
            room.awaits(RunState.DONE);
            assertThat(told(room, 1)).isNotEmpty();
            assertThat(told(room, 8))
                    .hasSizeBetween(10, 100)
                    .anySatisfy(event -> assertThat(event.how())
                            .matches("[\\d.]+ [MG]iB of 8\\.0 GiB have arrived, 1\\d\\.\\d MiB/s, \\d+"
                                    + " (seconds?|minutes) left"));
            assertThat(room.outboxEntries())
                    .anySatisfy(outboxEntry -> assertThat(outboxEntry.notice())
                            .isInstanceOfSatisfying(
                                    Notice.CardShown.class,
                                    shown -> assertThat(shown.card().last()).contains("of 8.0 GiB have arrived")));
        }
    }

    @Test
    void a_member_that_gets_nothing_more_is_a_matter_for_a_person_who_can_wait_on() throws Exception {
        try (var room = new OutboxBot()) {
            var database = database(room, GIB, 8 * MIB);
            room.interceptor.before("Start", () -> database.most = GIB / 2);
            var from = room.clock.elapsed();
            room.reply("bob", "approve " + room.plan());
            assertThat(room.awaits(RunState.NEEDS_PERSON).text())
                    .contains("512 MiB of 1.0 GiB have arrived, but no more data for ", "`retry` continues to wait");
            assertThat(room.clock.elapsed().minus(from)).isLessThan(Duration.ofMinutes(7));
            database.most = Long.MAX_VALUE;
            room.reply("carol", "retry");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void a_stop_ends_a_snapshot_that_arrives() throws Exception {
        try (var room = new OutboxBot()) {
            database(room, 1000 * GIB, MIB);
            room.hears(room.said("bob", "approve " + room.plan(), Addressing.ADDRESSED));
            room.await(outboxEntry -> outboxEntry.notice() instanceof Notice.CardShown(var card)
                    && card.last().contains("have arrived"));
            room.hears(room.said("carol", "stop", Addressing.ADDRESSED));
            room.awaits(RunState.STOPPED);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }
}
