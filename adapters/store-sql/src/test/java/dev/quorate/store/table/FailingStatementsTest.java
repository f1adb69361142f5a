package dev.quorate.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.FailingDatabase;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.SqliteErrors;
import dev.quorate.store.SqliteFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whichever statement or commit of an append fails, the event, its outbox entries and its seal are stored together or
/// not at all. Acknowledged events stay.
@Tag("slow")
final class FailingStatementsTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Outgoing OUTBOX_ENTRY =
            new Outgoing(new Place("slack:C1", "t1"), new Notice.Answered("it happened"));

    @TempDir
    Path directory;

    private final List<RunEvent> events = List.of(
            new EventSamples(7).proposed(),
            new RunEvent.StopAsked("grace", ""),
            new RunEvent.Resumed("grace", ""),
            new RunEvent.Recovered("where it stood"));

    private Path empty;

    @BeforeEach
    void make() {
        empty = directory.resolve("empty.db");
        SqliteAuditRecord.open(empty).close();
    }

    @Test
    void every_call_that_fails_leaves_all_of_an_append_or_nothing() throws Exception {
        var calls = story(Integer.MAX_VALUE, false);
        assertThat(calls).isGreaterThan(20);
        for (var fatal = 1; fatal <= calls; fatal++) {
            story(fatal, false);
            story(fatal, true);
        }
    }

    private int story(int fatal, boolean done) throws Exception {
        var file = Files.copy(empty, directory.resolve(fatal + "-" + done + ".db"));
        var acknowledged = new ArrayList<RunEntry>();
        var database = new FailingDatabase(SqliteFile.openForWriting(file), fatal, done);
        try (var pool = SqliteFile.openPool(database.source(), false)) {
            var appended = appendAll(file, pool, acknowledged);
            assertThat(appended).as("call %d", fatal).isEqualTo(fatal > database.calls());
        }
        try (var pool = SqliteFile.openPool(SqliteFile.openForWriting(file), false)) {
            var kept = kept(pool);
            assertThat(kept.size() - acknowledged.size()).as("call %d", fatal).isBetween(0, done ? 1 : 0);
            assertThat(kept.subList(0, acknowledged.size()))
                    .as("call %d", fatal)
                    .isEqualTo(acknowledged);
            assertThat(appendAll(file, pool, new ArrayList<>(kept))).isTrue();
            assertThat(kept(pool)).hasSize(events.size());
        }
        return database.calls();
    }

    /// Returns whether all appends succeeded. Stops at the first failure, as every writer does.
    private boolean appendAll(Path file, HikariDataSource pool, List<RunEntry> acknowledged) {
        var jdbi = Jdbi.create(pool);
        var tables = new RunTables(jdbi, new OutboxTables(jdbi, RowSigner.none()), RowSigner.none(), () -> 0);
        try {
            while (acknowledged.size() < events.size()) {
                var next = events.get(acknowledged.size());
                acknowledged.add(tables.append(
                        new RunEntry(RUN, acknowledged.size() + 1, Instant.EPOCH, next), _ -> List.of(OUTBOX_ENTRY)));
            }
            return true;
        } catch (RuntimeException e) {
            assertThat(SqliteErrors.translate(file, e))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("the disk reports an error");
            return false;
        }
    }

    private static List<RunEntry> kept(HikariDataSource pool) {
        var jdbi = Jdbi.create(pool);
        var outboxEntries = new OutboxTables(jdbi, RowSigner.none());
        var kept = new RunTables(jdbi, outboxEntries, RowSigner.none(), () -> 0).readEntries(RUN);
        assertThat(outboxEntries.listWaiting("slack", 0, 100)).hasSize(kept.size());
        assertThat(new RecordVerifier(new SealTable(jdbi, RowSigner.none()), RowSigner.none(), Optional.empty())
                        .verifyAfter(0))
                .isInstanceOfSatisfying(
                        RecordVerification.Intact.class,
                        intact -> assertThat(intact.last().position()).isEqualTo(kept.size()));
        return kept;
    }
}
