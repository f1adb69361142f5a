package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A replica that lagged two seconds took over, or a file was restored. Chats then know messages by numbers that the
/// store has forgotten it issued.
final class StoreBackInTimeTest {
    private static final Place ROOM = new Place("slack:C1", "t1");
    private static final Instant NOW = Instant.parse("2026-11-22T02:11:40Z");

    @TempDir
    Path directory;

    @Test
    void what_is_written_after_it_gets_no_number_that_was_used_before_it() throws Exception {
        var file = directory.resolve("journal.db");
        var copy = directory.resolve("copy.db");
        written(file, NOW, "one");
        Files.copy(file, copy);
        var lost = written(file, NOW.plusSeconds(1), "two", "three", "four");

        assertThat(written(copy, NOW.plusSeconds(2), "five", "six"))
                .isSorted()
                .doesNotHaveDuplicates()
                .allSatisfy(number -> assertThat(number).isGreaterThan(lost.getLast()));
    }

    /// Writes these messages to the outbox and returns their numbers.
    private static List<Long> written(Path file, Instant at, String... words) {
        try (var journal = SqliteAuditRecord.open(file)) {
            journal.outbox()
                    .put(
                            at,
                            Stream.of(words)
                                    .map(word -> new Outgoing(ROOM, new Notice.Answered(word)))
                                    .toList());
            return journal.outbox().pending("slack", 0, 10).stream()
                    .filter(outboxEntry -> outboxEntry.at().equals(at))
                    .map(OutboxEntry::number)
                    .toList();
        }
    }
}
