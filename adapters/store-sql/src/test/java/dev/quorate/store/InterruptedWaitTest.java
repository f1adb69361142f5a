package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.RunId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The file has one connection, and a bot that shuts down interrupts the threads that wait for it.
final class InterruptedWaitTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");

    @TempDir
    Path directory;

    @Test
    void a_question_that_is_interrupted_while_another_has_the_connection_is_no_bug_of_ours() {
        var fault = new AtomicReference<Throwable>();
        try (var journal = SqliteAuditRecord.open(directory.resolve("journal.db"))) {
            journal.append(RUN, 0, Instant.EPOCH, new EventSamples(1).proposed(), _ -> {
                fault.set(interrupted(journal));
                return List.<Outgoing>of();
            });
        }
        assertThat(fault.get())
                .isInstanceOf(StoreException.class)
                .hasMessageEndingWith("journal.db did not finish a query, because the query was interrupted");
    }

    private static Throwable interrupted(SqliteAuditRecord journal) {
        var fault = new AtomicReference<Throwable>();
        var asking = Thread.ofPlatform().unstarted(() -> {
            Thread.currentThread().interrupt();
            fault.set(catchThrowable(journal::runs));
        });
        asking.start();
        try {
            asking.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return fault.get();
    }
}
