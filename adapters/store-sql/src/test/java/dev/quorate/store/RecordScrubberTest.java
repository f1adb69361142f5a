package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.file.SigningKeyFile;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.RunTables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A start verifies only the end of a long record, and every change to the rest is still found.
@Tag("slow")
final class RecordScrubberTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final int PARTS = 2;
    private static final int EVENTS = RecordScrubber.EVENTS_AT_START + PARTS * RecordScrubber.EVENTS_PER_PART;
    private static final int OLD_EVENT = RecordScrubber.EVENTS_PER_PART + 1;

    @TempDir
    Path folder;

    @BeforeEach
    void writeLongRecord() throws IOException {
        SqliteAuditRecord.open(file()).close();
        var signer = RowSigner.withKey(SigningKeyFile.readIfReadable(file()).orElseThrow());
        var database = Jdbi.create("jdbc:sqlite:" + file());
        var tables = new RunTables(database, new OutboxTables(database, signer), signer, () -> 0);
        database.useTransaction(transaction -> {
            RunTables.insertRun(transaction, RUN, "prod-eu", new Place("console:ops", ""), "digest");
            for (var event = 1; event <= EVENTS; event++) {
                tables.insertSealed(transaction, RUN, event, Instant.EPOCH, RunEvent.Parked.class, "{}");
            }
            List.of("run_event_stays", "run_event_is_kept", "seal_is_kept")
                    .forEach(trigger -> transaction.execute("drop trigger " + trigger));
        });
    }

    @Test
    void the_first_start_verifies_every_event() {
        changeEvent(OLD_EVENT);

        assertThat(start()).get().asString().contains("event " + OLD_EVENT + " of run");
    }

    @Test
    void a_later_start_verifies_the_latest_events() {
        assertThat(start()).isEmpty();
        changeEvent(EVENTS - RecordScrubber.EVENTS_AT_START + 1);

        assertThat(start()).isPresent();
    }

    @Test
    void a_later_start_misses_no_deleted_event() {
        assertThat(start()).isEmpty();
        execute("delete from run_event where sequence = " + OLD_EVENT);
        assertThat(start()).isPresent();

        execute("delete from seal where position = " + OLD_EVENT);
        assertThat(start()).get().asString().contains("Position " + OLD_EVENT + " is missing");
    }

    @Test
    void a_change_of_an_old_event_is_found_across_restarts_and_then_stops_each_start() {
        assertThat(start()).isEmpty();
        changeEvent(OLD_EVENT);

        assertThat(start()).isEmpty();
        assertThat(nextPart()).isEmpty();
        assertThat(start()).isEmpty();
        assertThat(nextPart()).get().asString().contains("event " + OLD_EVENT + " of run");
        assertThat(nextPart()).as("it is reported once").isEmpty();
        assertThat(List.of(start(), start())).allMatch(Optional::isPresent);
    }

    @Test
    void it_begins_again_after_the_last_part() {
        assertThat(start()).isEmpty();
        assertThat(IntStream.range(0, PARTS).mapToObj(_ -> nextPart())).allMatch(Optional::isEmpty);
        changeEvent(1);

        assertThat(nextPart()).isPresent();
    }

    @Test
    void a_note_that_no_bot_wrote_skips_nothing() {
        changeEvent(OLD_EVENT);
        assertThat(start()).isPresent();
        execute("update memo set word = replace(word, 'false', 'true')");

        assertThat(start()).isPresent();
    }

    private Optional<String> start() {
        return afterRestart(RecordScrubber::verifyAtStart);
    }

    private Optional<String> nextPart() {
        return afterRestart(RecordScrubber::verifyNextPart);
    }

    private Optional<String> afterRestart(Function<RecordScrubber, Optional<String>> check) {
        try (var audit = SqliteAuditRecord.open(file())) {
            return check.apply(new RecordScrubber(audit));
        }
    }

    private void changeEvent(int sequence) {
        execute("update run_event set body = '[]' where sequence = " + sequence);
    }

    private void execute(String statement) {
        Jdbi.create("jdbc:sqlite:" + file()).useHandle(handle -> handle.execute(statement));
    }

    private Path file() {
        return folder.resolve("quorate.db");
    }
}
