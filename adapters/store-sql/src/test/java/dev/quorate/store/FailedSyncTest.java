package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// After a failed sync, the kernel's copy of the file may differ from the disk's.
final class FailedSyncTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");

    @Test
    void a_write_that_waited_meanwhile_is_refused_too(@TempDir Path directory) throws InterruptedException {
        try (var journal = SqliteAuditRecord.open(directory.resolve("journal.db"))) {
            journal.append(RUN, 0, Instant.EPOCH, new EventSamples(1).proposed());
            var refusal = new AtomicReference<String>();
            var second = Thread.ofPlatform().unstarted(() -> {
                try {
                    journal.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("bob", ""));
                } catch (StoreException e) {
                    refusal.set(e.getMessage());
                }
            });
            assertThatThrownBy(() -> journal.append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("ada", ""), _ -> {
                        second.start();
                        Await.until(
                                "the second write waits for the only connection",
                                () -> second.getState() == Thread.State.TIMED_WAITING);
                        throw new StoreException(
                                "the disk reports an error",
                                new SQLiteException("disk I/O error", SQLiteErrorCode.SQLITE_IOERR_FSYNC));
                    }))
                    .isInstanceOf(StoreException.class);
            assertThat(second.join(Await.DEADLINE)).isTrue();
            assertThat(refusal.get()).endsWith("the disk reports an error");
            assertThat(journal.entries(RUN)).hasSize(1);
        }
    }
}
