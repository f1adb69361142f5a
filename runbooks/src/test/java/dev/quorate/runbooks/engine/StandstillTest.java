package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// The record accepts no events for a while, but the bot stays up. Stalled work then continues automatically.
final class StandstillTest {
    /// The events for which the disk is full.
    private final AtomicReference<Predicate<RunEvent>> refused = new AtomicReference<>(_ -> false);
    private final OutboxBot room = new OutboxBot(store -> Store.of(
            new FailingAppends(store.auditRecord(), event -> refused.get().test(event), _ -> false),
            store.outbox(),
            store.inbox()));

    @Test
    void a_run_that_stood_still_says_so_and_goes_on_when_there_is_room_again() throws Exception {
        try (room) {
            room.interceptor.before("Remove", () -> refused.set(RunEvent.Acted.class::isInstance));
            room.reply("bob", "approve " + room.plan());
            room.await(outboxEntry ->
                    outboxEntry.notice().text().contains("is halted, because I cannot write the audit record"));
            refused.set(_ -> false);
            room.clock.advance(Duration.ofMinutes(1));
            ticksUntilDone();
            assertThat(room.texts())
                    .anyMatch(text -> text.startsWith(
                            "running: I could not write to the audit record. At that time, step 3 had begun"));
            assertThat(room.cluster.acts()).doesNotHaveDuplicates();
        }
    }

    @Test
    void an_approval_whose_permit_found_no_room_starts_the_run_when_there_is() throws Exception {
        try (room) {
            refused.set(RunEvent.Permitted.class::isInstance);
            assertThat(room.reply("bob", "approve " + room.plan()).text())
                    .startsWith("My own database (not etcd's) failed");
            refused.set(_ -> false);
            ticksUntilDone();
        }
    }

    private void ticksUntilDone() {
        room.await(() -> {
            room.tick();
            return room.record().getLast() instanceof RunEvent.Closed(var state, _) && state == RunState.DONE;
        });
    }
}
