package dev.quorate.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryInbox;
import dev.quorate.core.port.memory.MemoryOutbox;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RetentionClock;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InboxTrackerTest {
    private static final IncomingMessage STOP = new IncomingMessage(
            Account.ofId("slack", "U1"),
            new Place("slack:C1", "1"),
            "stop",
            IncomingMessage.Addressing.ADDRESSED,
            Optional.of("Ev1"));

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final MemoryInbox inbox = new MemoryInbox();
    private final InboxTracker deliveries =
            new InboxTracker(inbox, new Notifier(new MemoryOutbox(), clock, List.of()), clock);

    @Test
    void a_start_with_a_clock_that_is_ahead_loses_no_stop() {
        assertThat(deliveries.storeIfNew(STOP)).isTrue();
        var lastRan = clock.now();
        clock.set(Duration.ofDays(30));
        var ahead = new RetentionClock(clock, new MemoryAuditRecord(), lastRan);
        var restarted = new InboxTracker(inbox, new Notifier(new MemoryOutbox(), ahead, List.of()), ahead);

        assertThat(restarted.recoverUnfinished(_ -> ReplayPolicy.ALWAYS, _ -> true))
                .containsExactly(STOP);
    }

    /// The sender was told that the stop failed, and another command may have taken effect since.
    @Test
    void a_stop_that_was_begun_when_the_store_failed_is_over() {
        assertThat(deliveries.storeIfNew(STOP)).isTrue();
        assertThat(deliveries.claim(STOP)).isTrue();
        deliveries.markFailed(STOP);
        assertThat(deliveries.takeUnclaimed()).isEmpty();
        assertThat(deliveries.recoverUnfinished(_ -> ReplayPolicy.ALWAYS, _ -> true))
                .isEmpty();
    }
}
