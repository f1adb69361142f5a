package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.Outage;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a chat's backlog of one hour, 180,000 entries, in a file on disk. They are written, read, sent and cleared in
/// order as in the bot, by the sender that all chats use, in virtual time. Takes a minute or more.
@Tag("long")
@Tag("chats")
final class OutageOnDiskTest {
    @TempDir
    Path directory;

    @Test
    void an_hour_of_outage_is_caught_up_from_the_file_with_nothing_lost_doubled_or_out_of_order() {
        var began = System.nanoTime();
        try (var journal = SqliteAuditRecord.open(directory.resolve("journal.db"))) {
            var took = Outage.on(journal.store(), 90).isCaughtUp();
            assertThat(took).isLessThan(Duration.ofMinutes(5));
            System.out.println("outage on disk: last at +" + took.toSeconds() + " s, in "
                    + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
        }
    }
}
