package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// The store fails to return a run's metadata because the database was busy for too long. Each such read, from the
/// run's card to its end, fails in turn.
final class UnreadMetadataTest {
    @Test
    void whichever_read_fails_everything_is_told_once_and_in_order() {
        var reads = told(Integer.MAX_VALUE);
        assertThat(reads).isGreaterThan(50);
        for (var fatal = 1; fatal <= reads; fatal++) {
            told(fatal);
        }
    }

    /// Returns the number of reads. Reads of the backlog do not count: the dispatcher, not the sender, makes them when
    /// a channel gets its first outbox entry.
    private static int told(int fatal) {
        var kept = new MemoryAuditRecord().toStore();
        var reads = new AtomicInteger();
        var failing = new FailingOutbox(
                kept.outbox(), key -> !key.startsWith("late/") && reads.incrementAndGet() == fatal, Runnable::run);
        var post = new VirtualDispatcher(Store.of(kept.auditRecord(), failing, kept.inbox()));
        Story.of(post, 1).whole(0, 2);
        post.run(Duration.ofMinutes(10));
        DeliveryAudit.of(post, "read " + fatal);
        return reads.get();
    }
}
