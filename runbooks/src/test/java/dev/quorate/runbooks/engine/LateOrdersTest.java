package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// An order applies to the run as it was when the order was given. Anything that happens in between voids it.
final class LateOrdersTest {
    @Test
    void a_resume_whose_account_is_looked_up_while_stop_is_said_does_nothing() throws Exception {
        try (var room = stopped()) {
            var looked = new CountDownLatch(1);
            var said = new CountDownLatch(1);
            room.doubts = (who, _) -> {
                if (who.equals("carol")) {
                    looked.countDown();
                    await(said);
                }
                return Optional.empty();
            };
            var resume = room.said("carol", "resume", Addressing.ADDRESSED);
            room.hears(resume);
            Await.latch("the lookup", looked);
            assertThat(room.reply("carol", "stop").text()).contains("The run is stopped, so `stop` does not apply.");
            said.countDown();
            assertThat(room.await(outboxEntry -> outboxEntry.place().equals(resume.place()))
                            .text())
                    .contains("I did nothing.", "Somebody said `stop` in the meantime.", "Say `resume` again");
            room.reply("carol", "resume");
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void an_order_that_was_kept_and_not_begun_is_not_obeyed_by_the_next_start_but_a_stop_is() throws Exception {
        try (var room = stopped()) {
            var resume = room.said("carol", "resume", Addressing.ADDRESSED);
            room.dies();
            room.journal.toStore().inbox().add(resume, room.clock.now());
            var stop = room.said("carol", "stop", Addressing.ADDRESSED);
            room.journal.toStore().inbox().add(stop, room.clock.now());
            room.returns();
            assertThat(room.await(outboxEntry -> outboxEntry.place().equals(resume.place()))
                            .text())
                    .contains("I did nothing.", "`resume`", "Say it again if you still mean it.");
            assertThat(room.await(outboxEntry -> outboxEntry.place().equals(stop.place()))
                            .text())
                    .contains("The run is stopped, so `stop` does not apply.");
            assertThat(room.record()).noneMatch(RunEvent.Resumed.class::isInstance);
        }
    }

    @Test
    void what_others_keep_waits_until_what_was_left_at_the_start_is_answered_in_its_order() throws Exception {
        var looks = new AtomicInteger();
        try (var room = new OutboxBot(
                store -> Store.of(store.auditRecord(), store.outbox(), new Watched(store.inbox(), looks)))) {
            var plan = room.plan();
            room.awaitEmptyInbox();
            var denial = room.said("carol", "deny " + plan + " because no", Addressing.ADDRESSED);
            room.dies();
            room.journal.toStore().inbox().add(denial, room.clock.now());
            room.doubts = (_, _) -> {
                room.looksForWhatOthersKept();
                return Optional.empty();
            };
            room.returns();
            room.awaits(RunState.DENIED);
            assertThat(looks).hasValue(0);
            room.await(() -> {
                room.looksForWhatOthersKept();
                return looks.get() > 0;
            });
        }
    }

    /// Counts the reads of messages that other bots have stored.
    private record Watched(Inbox inbox, AtomicInteger looks) implements Inbox {
        @Override
        public boolean add(IncomingMessage incoming, Instant at) {
            return inbox.add(incoming, at);
        }

        @Override
        public boolean claim(IncomingMessage incoming) {
            return inbox.claim(incoming);
        }

        @Override
        public void markDone(IncomingMessage incoming) {
            inbox.markDone(incoming);
        }

        @Override
        public List<IncomingMessage> unclaimed() {
            looks.incrementAndGet();
            return inbox.unclaimed();
        }

        @Override
        public List<UnfinishedMessage> unfinished(Instant now) {
            return inbox.unfinished(now);
        }
    }

    private static OutboxBot stopped() throws InterruptedException {
        var room = new OutboxBot();
        var plan = room.plan();
        room.interceptor.before("Fence", () -> {
            room.hears(room.said("carol", "stop", Addressing.ADDRESSED));
            room.await(outboxEntry -> outboxEntry.notice().text().contains("asked to stop"));
        });
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.STOPPED);
        return room;
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
