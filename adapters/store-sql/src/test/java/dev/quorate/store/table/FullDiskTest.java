package dev.quorate.store.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.SqliteErrors;
import dev.quorate.store.SqliteFile;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A disk without space: a page limit on the one connection makes SQLite answer as it does then.
final class FullDiskTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final RunEvent LONG = new RunEvent.Recovered("where it stood ".repeat(1000));
    private static final Outgoing OUTBOX_ENTRY =
            new Outgoing(new Place("slack:C1", "t1"), new Notice.Answered("it happened"));

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void begin() {
        file = directory.resolve("journal.db");
        try (var journal = SqliteAuditRecord.open(file)) {
            journal.append(RUN, 0, Instant.EPOCH, new EventSamples(1).proposed());
        }
    }

    @Test
    void a_full_disk_refuses_the_event_and_keeps_the_earlier_ones() throws Exception {
        try (var pool = SqliteFile.openPool(SqliteFile.openForWriting(file), false)) {
            var database = Jdbi.create(pool);
            var tables =
                    new RunTables(database, new OutboxTables(database, RowSigner.none()), RowSigner.none(), () -> 0);
            allowPages(pool, 60);
            assertThatThrownBy(() -> appendUntilFull(tables))
                    .satisfies(fault -> assertThat(SqliteErrors.translate(file, (Exception) fault))
                            .hasMessage("the store " + file + " cannot be written: the disk is full"));
            var kept = tables.readEntries(RUN);
            assertThat(kept).hasSizeGreaterThan(1);
            allOrNothing(database, kept.size());
            allowPages(pool, 3000);
            assertThat(tables.append(
                                    new RunEntry(RUN, kept.size() + 1, Instant.EPOCH, LONG), _ -> List.of(OUTBOX_ENTRY))
                            .sequence())
                    .isEqualTo(kept.size() + 1);
            allOrNothing(database, kept.size() + 1);
        }
    }

    /// Checks that each event has its outbox entry and its seal, except the proposal, which notified nobody.
    private static void allOrNothing(Jdbi database, int events) {
        assertThat(new OutboxTables(database, RowSigner.none()).listWaiting("slack", 0, 1000))
                .hasSize(events - 1);
        assertThat(new RecordVerifier(new SealTable(database, RowSigner.none()), RowSigner.none(), Optional.empty())
                        .verifyAfter(0))
                .isInstanceOfSatisfying(
                        RecordVerification.Intact.class,
                        intact -> assertThat(intact.last().position()).isEqualTo(events));
    }

    private static void appendUntilFull(RunTables tables) {
        for (int sequence = 2; sequence < 1000; sequence++) {
            tables.append(new RunEntry(RUN, sequence, Instant.EPOCH, LONG), _ -> List.of(OUTBOX_ENTRY));
        }
    }

    private static void allowPages(HikariDataSource pool, int pages) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("pragma max_page_count = " + pages);
        }
    }
}
