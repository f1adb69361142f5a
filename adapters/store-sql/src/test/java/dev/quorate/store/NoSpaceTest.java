package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.table.RecordVerification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A file size limit makes the kernel refuse a write in the middle of the log. Earlier acknowledged events survive,
/// and the record continues once there is space.
@Tag("long")
@Tag("store")
final class NoSpaceTest {
    private static final RunId RUN = Appender.RUN;

    @TempDir
    Path directory;

    @Test
    void a_write_that_the_kernel_cuts_off_loses_nothing_that_was_acknowledged() throws Exception {
        var file = directory.resolve("journal.db");
        try (var journal = SqliteAuditRecord.open(file)) {
            journal.append(RUN, 0, Instant.EPOCH, new EventSamples(1).proposed());
        }
        var events = 1L;
        for (var blocks : List.of(5001, 6803)) {
            var before = events;
            var acknowledged = acknowledged(file, blocks);
            assertThat(acknowledged.count()).isGreaterThan(before);
            var why = "the store " + file + " cannot be read or written: the disk reports an error";
            assertThat(acknowledged.words()).containsExactly(why, why, why);
            try (var journal = SqliteAuditRecord.open(file)) {
                var found = journal.entries(RUN);
                assertThat((long) found.size()).isBetween(acknowledged.count(), acknowledged.count() + 1);
                assertThat(found)
                        .extracting(RunEntry::sequence)
                        .containsExactlyElementsOf(
                                LongStream.rangeClosed(1, found.size()).boxed().toList());
                assertThat(journal.verify(Optional.empty())).isInstanceOf(RecordVerification.Intact.class);
                journal.append(RUN, found.size(), Instant.EPOCH, new RunEvent.Recovered("with room again"));
                events = found.size() + 1L;
            } catch (StoreException e) {
                throw new AssertionError("not opened after " + blocks + " blocks", e);
            }
        }
    }

    private record Said(long count, List<String> words) {}

    /// Returns the child's last acknowledged sequence and its output after that.
    private static Said acknowledged(Path file, int blocks) throws IOException {
        try (var appender = Appender.within(blocks, file)) {
            var count = 0L;
            var words = new ArrayList<String>();
            for (var line = appender.hears(); line != null; line = appender.hears()) {
                if (line.matches("[0-9]+")) {
                    assertThat(words).isEmpty();
                    count = Long.parseLong(line);
                } else {
                    words.add(line);
                }
            }
            return new Said(count, words);
        }
    }
}
