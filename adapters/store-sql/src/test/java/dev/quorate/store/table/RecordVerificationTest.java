package dev.quorate.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A record that was tampered with does not match its hashes, and verification says where.
@Tag("slow")
final class RecordVerificationTest {
    private static final RunId FIRST = new RunId("20261122-021140-7f3a91c2");
    private static final RunId SECOND = new RunId("20261122-031140-8e3a91c2");
    private static final int CASES = 2_000;
    private static final int EVENTS = 24;

    @TempDir
    Path directory;

    private Path whole;

    @BeforeEach
    void write() {
        whole = directory.resolve("whole.db");
        try (var journal = SqliteAuditRecord.open(whole)) {
            journal.append(FIRST, 0, Instant.EPOCH, new EventSamples(7).proposed());
            journal.append(SECOND, 0, Instant.EPOCH, new EventSamples(8).proposed());
            for (var at = 1; at < EVENTS / 2; at++) {
                journal.append(FIRST, at, Instant.EPOCH.plusSeconds(at), new RunEvent.StopAsked("grace" + at, ""));
                journal.append(SECOND, at, Instant.EPOCH.plusSeconds(at), new RunEvent.Resumed("linus" + at, ""));
            }
        }
    }

    @Test
    void a_record_that_nobody_touched_is_whole() {
        try (var journal = SqliteAuditRecord.openForReading(whole)) {
            assertThat(journal.verify(Optional.empty())).isEqualTo(new RecordVerification.Intact(end()));
            assertThat(journal.verify(Optional.of(end()))).isEqualTo(new RecordVerification.Intact(end()));
            var before = Optional.<SealedEvent>empty();
            for (var event : journal.listSealedEvents(FIRST)) {
                assertThat(RecordVerification.findMismatch(before, event)).isEmpty();
                before = Optional.of(event);
            }
            assertThat(journal.listSealedEvents(FIRST)).hasSize(EVENTS / 2);
        }
    }

    /// Every column of every row, changed at random; rows taken out, doubled elsewhere or exchanged.
    @Test
    void whatever_is_changed_in_a_row_is_found() throws Exception {
        var random = new Random(20_261_123);
        var witness = Optional.of(end());
        var changed = copy();
        opened(changed);
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + changed)) {
            var database = Jdbi.create(connection);
            for (var round = 0; round < CASES; round++) {
                var change = Change.any(random);
                assertThat(verifiedWith(change, database, connection, witness))
                        .as("%s, round %d", change, round)
                        .isInstanceOf(RecordVerification.Broken.class);
            }
            assertThat(new RecordVerifier(new SealTable(database, RowSigner.none()), RowSigner.none(), witness)
                            .verifyAfter(0))
                    .isInstanceOf(RecordVerification.Intact.class);
        }
    }

    /// Applies the change on one connection and rolls it back. Creating and syncing thousands of files is slow.
    private static RecordVerification verifiedWith(
            Change change, Jdbi database, Connection connection, Optional<AuditCheckpoint> witness)
            throws SQLException {
        Change.allowAll(database);
        connection.setAutoCommit(false);
        try {
            change.on(database);
            return new RecordVerifier(new SealTable(database, RowSigner.none()), RowSigner.none(), witness)
                    .verifyAfter(0);
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    @Test
    void the_first_event_that_does_not_fit_is_named() throws Exception {
        var changed = copy();
        new Change("update run_event set body = replace(body, 'grace3', 'grace9') where body like '%grace3%'")
                .in(opened(changed));
        assertThat(verified(changed, Optional.empty()))
                .isEqualTo(new RecordVerification.Broken(
                        "event 4 of run " + FIRST + ", position 7 was changed after it was written."));
    }

    /// A record whose hashes were also rewritten is consistent. Only an external checkpoint reveals the change.
    @Test
    void an_end_that_was_written_again_with_its_hashes_is_found_by_a_checkpoint() throws Exception {
        var rewritten = directory.resolve("anew.db");
        try (var journal = SqliteAuditRecord.open(rewritten)) {
            journal.append(FIRST, 0, Instant.EPOCH, new EventSamples(7).proposed());
            journal.append(SECOND, 0, Instant.EPOCH, new EventSamples(8).proposed());
            for (var at = 1; at < EVENTS / 2; at++) {
                journal.append(FIRST, at, Instant.EPOCH.plusSeconds(at), new RunEvent.StopAsked("mallory", ""));
                journal.append(SECOND, at, Instant.EPOCH.plusSeconds(at), new RunEvent.Resumed("linus" + at, ""));
            }
        }
        assertThat(verified(rewritten, Optional.empty())).isInstanceOf(RecordVerification.Intact.class);
        assertThat(verified(rewritten, Optional.of(end())))
                .isInstanceOfSatisfying(
                        RecordVerification.Broken.class,
                        broken -> assertThat(broken.first()).contains("does not match the checkpoint"));
    }

    @Test
    void an_older_copy_that_was_put_back_is_found_by_a_checkpoint() throws Exception {
        var older = copy();
        try (var journal = SqliteAuditRecord.open(whole)) {
            journal.append(FIRST, EVENTS / 2, Instant.EPOCH, new RunEvent.StopAsked("ada", ""));
        }
        var spoken = AuditCheckpoint.parse(end().toShortText()).orElseThrow();
        assertThat(verified(whole, Optional.of(spoken))).isInstanceOf(RecordVerification.Intact.class);
        assertThat(verified(older, Optional.of(spoken)))
                .isEqualTo(
                        new RecordVerification.Broken("The record ends at position 24, and the checkpoint was taken at"
                                + " 25: its end was cut off, or an older copy was put back."));
    }

    @Test
    void the_outbox_entry_about_an_event_can_name_the_checkpoint_with_that_event_in_it() {
        var said = new AtomicReference<>(AuditCheckpoint.EMPTY);
        try (var journal = SqliteAuditRecord.open(whole)) {
            journal.append(FIRST, EVENTS / 2, Instant.EPOCH, new RunEvent.StopAsked("ada", ""), end -> {
                said.set(end);
                return List.of();
            });
        }
        assertThat(said.get()).isEqualTo(end());
        assertThat(said.get().position()).isEqualTo(EVENTS + 1);
    }

    @Test
    void a_record_whose_seals_were_taken_off_is_not_sealed_again() throws Exception {
        var changed = copy();
        opened(changed).useHandle(handle -> handle.execute("delete from seal"));
        SqliteAuditRecord.open(changed).close();
        assertThat(verified(changed, Optional.empty()))
                .isEqualTo(new RecordVerification.Broken("event 1 of run " + FIRST
                        + " was added outside the audit record's hash chain: it has no seal."));
    }

    private AuditCheckpoint end() {
        try (var journal = SqliteAuditRecord.openForReading(whole)) {
            return ((RecordVerification.Intact) journal.verify(Optional.empty())).last();
        }
    }

    private static RecordVerification verified(Path file, Optional<AuditCheckpoint> witness) {
        try (var journal = SqliteAuditRecord.openForReading(file)) {
            return journal.verify(witness);
        }
    }

    private Path copy() throws Exception {
        return Files.copy(whole, directory.resolve("changed.db"), StandardCopyOption.REPLACE_EXISTING);
    }

    /// Opens the file and drops its triggers, as anybody with access to it could.
    private static Jdbi opened(Path file) {
        var database = Jdbi.create("jdbc:sqlite:" + file);
        database.useHandle(handle -> handle.createQuery("select name from sqlite_master where type = 'trigger'")
                .mapTo(String.class)
                .list()
                .forEach(trigger -> handle.execute("drop trigger " + trigger)));
        return database;
    }

    private record Change(List<String> statements) {
        Change(String statement) {
            this(List.of(statement));
        }

        static Change any(Random random) {
            var position = 1 + random.nextInt(EVENTS);
            var other = 1 + (position + random.nextInt(EVENTS - 1)) % EVENTS;
            var event = event(position);
            return switch (random.nextInt(8)) {
                case 0 -> new Change("update run_event set at = at || '1' where " + event);
                case 1 -> new Change("update run_event set kind = 'x' || kind where " + event);
                case 2 -> {
                    var at = random.nextInt(40);
                    yield new Change("update run_event set body = substr(body, 1, " + at + ") || 'x' || substr(body, "
                            + (at + 1 + random.nextInt(2)) + ") where " + event);
                }
                case 3 ->
                    new Change("update seal set head = replace(head, substr(head, 7, 1), 'g') where position = "
                            + position);
                case 4 ->
                    new Change(List.of(
                            "delete from run_event where " + event, "delete from seal where position = " + position));
                case 5 -> new Change("delete from run_event where " + event);
                case 6 ->
                    new Change(List.of(
                            "update seal set position = 0 - position where position = " + position,
                            "update seal set position = " + position + " where position = " + other,
                            "update seal set position = " + other + " where position < 0"));
                default ->
                    new Change(List.of(
                            "insert into run_event select run_id, 1000, at, kind, body from run_event where " + event));
            };
        }

        private static String event(int position) {
            return "(run_id, sequence) = (select run_id, sequence from seal where position = " + position + ")";
        }

        void in(Jdbi database) {
            allowAll(database);
            on(database);
        }

        static void allowAll(Jdbi database) {
            database.useHandle(handle -> {
                handle.execute("pragma foreign_keys = off");
                handle.execute("pragma ignore_check_constraints = on");
            });
        }

        void on(Jdbi database) {
            database.useHandle(handle -> statements.forEach(handle::execute));
        }
    }
}
