package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Store;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The chat has a message, but recording the delivery fails: the disk is full, or a sync fails. Each such write of a
/// run (cards, lines, host journals and files) fails in turn.
final class UnwrittenDeliveriesTest {
    private static final int STEPS = 2;

    /// - `LOST`: the write is lost
    /// - `ANSWERLESS`: the write succeeds, but is not confirmed
    /// - `LOST_FOR_LONG`: the following writes are lost too
    enum Manner {
        LOST(1),
        ANSWERLESS(1),
        LOST_FOR_LONG(10);

        private final int times;

        Manner(int times) {
            this.times = times;
        }
    }

    @ParameterizedTest
    @EnumSource
    void whichever_write_fails_everything_is_told_once_and_in_order(Manner manner) {
        var writes = told(Integer.MAX_VALUE, manner, false);
        assertThat(writes).isGreaterThan(15);
        for (var fatal = 1; fatal <= writes; fatal++) {
            told(fatal, manner, false);
            told(fatal, manner, true);
        }
    }

    /// Returns the number of writes. With `restarts`, the bot restarts soon afterwards.
    private static int told(int fatal, Manner manner, boolean restarts) {
        var kept = new MemoryAuditRecord().toStore();
        var writes = new AtomicInteger();
        var failing = new FailingOutbox(
                kept.outbox(), _ -> false, note -> note(note, writes.incrementAndGet(), fatal, manner));
        var post = new VirtualDispatcher(Store.of(kept.auditRecord(), failing, kept.inbox()));
        var over = Story.of(post, 1).whole(0, STEPS);
        if (restarts) {
            post.run(Duration.ofMillis(over));
            post.restart();
        }
        post.run(Duration.ofMinutes(10));
        DeliveryAudit.of(post, manner + " at write " + fatal + (restarts ? ", restarted" : ""));
        return writes.get();
    }

    private static void note(Runnable note, int number, int fatal, Manner manner) {
        var fails = number >= fatal && number - fatal < manner.times;
        if (!fails || manner == Manner.ANSWERLESS) {
            note.run();
        }
        if (fails) {
            throw new StoreException("no space left on device");
        }
    }
}
