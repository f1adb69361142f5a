package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.RunState;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.table.RecordVerification;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores as version 0.1.0 wrote them: a finished run, one whose bot was killed in the middle of a step, two plans
/// that wait with one vote of two, pending outbox entries, and a stored delivery that is the second vote on one of
/// these plans.
@Tag("slow")
@Tag("programs")
final class ReleasedStoreTest {
    @TempDir
    Path folder;

    @Test
    void a_released_sqlite_file_opens_whole_and_its_runs_go_on() throws Exception {
        var file = Files.write(folder.resolve("quorate.db"), ReleasedStore.bytes("quorate.db.gz"));
        try (var reading = SqliteAuditRecord.openForReading(file)) {
            isReadBeforeABotOfTodayStarts(reading);
        }
        try (var journal = SqliteAuditRecord.open(file)) {
            isWholeAndGoesOn(journal);
        }
    }

    @Test
    void a_released_postgresql_database_opens_whole_and_its_runs_go_on() throws Exception {
        ReleasedStore.inPostgresql("released-store", folder, this::isWholeAndGoesOn);
    }

    private static void isReadBeforeABotOfTodayStarts(SqlAuditRecord journal) {
        assertThat(journal.verify(Optional.empty())).isInstanceOf(RecordVerification.Intact.class);
        assertThat(journal.runs())
                .hasSize(4)
                .allSatisfy(run -> assertThat(journal.entries(run)).isNotEmpty());
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal) throws Exception {
        assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                .isEmpty();
        assertThat(journal.runs())
                .hasSize(4)
                .allSatisfy(run -> assertThat(journal.entries(run)).isNotEmpty());
        assertThat(journal.outbox().pending("slack", 0, 1000))
                .hasSize(112)
                .extracting(Outbox.OutboxEntry::outgoing)
                .noneMatch(entry -> entry.notice() instanceof Notice.Broken);
        try (var engine = ReleasedStore.served(folder, journal)) {
            ReleasedStore.isDone(journal, "prod-eu");
            for (var cluster : List.of("prod-us", "prod-ap")) {
                assertThat(ReleasedStore.newest(journal, cluster).state()).isEqualTo(RunState.WAITING);
                assertThat(ReleasedStore.newest(journal, cluster).votes())
                        .as("approvals from before the start")
                        .isEmpty();
            }
            ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-us"));
            ReleasedStore.isDone(journal, "prod-us");
        }
        assertThat(ReleasedStore.newest(journal, "prod-us").votes())
                .extracting("person")
                .containsExactlyInAnyOrder("bob", "carol");
        assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                .isEmpty();
    }

    /// A clock whose `pause` never returns; the lease is longer than this test.
    record WithoutPauses() implements Clock {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }
}
