package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A newer version left an outbox entry of a kind that this version does not know, and was rolled back.
final class UnreadableOutboxEntryTest {
    private static final Place ROOM = new Place("slack:C1", "t1");

    @TempDir
    Path directory;

    @Test
    void an_outbox_entry_that_cannot_be_read_says_so_itself_and_holds_up_none_after_it() throws Exception {
        var file = directory.resolve("journal.db");
        try (var journal = SqliteAuditRecord.open(file)) {
            journal.outbox()
                    .put(
                            Instant.EPOCH,
                            Stream.of("one", "two", "three")
                                    .map(UnreadableOutboxEntryTest::said)
                                    .toList());
        }
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.execute("update letter set body = replace(body, 'answered', 'danced') where number = 2");
        }
        try (var journal = SqliteAuditRecord.open(file)) {
            var waiting = journal.outbox().pending("slack", 0, 10);
            assertThat(waiting)
                    .extracting(outboxEntry -> outboxEntry.outgoing().place())
                    .containsOnly(ROOM);
            assertThat(waiting.get(0).outgoing()).isEqualTo(said("one"));
            assertThat(waiting.get(1).outgoing().notice())
                    .isInstanceOf(Notice.Broken.class)
                    .extracting(Notice::text)
                    .asString()
                    .contains("outbox entry 2 cannot be read: this version knows no kind `danced`");
            assertThat(waiting.get(2).outgoing()).isEqualTo(said("three"));
            journal.outbox()
                    .markDelivered(
                            "slack", waiting.stream().map(OutboxEntry::number).toList(), Map.of());
            assertThat(journal.outbox().pending("slack", 0, 10)).isEmpty();
        }
    }

    private static Outgoing said(String text) {
        return new Outgoing(ROOM, new Notice.Answered(text));
    }
}
