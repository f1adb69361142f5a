package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.FailingStore;
import dev.quorate.runbooks.stage.OutboxBot;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests outbox entries and incoming messages, with a crash at every possible point.
final class DeliveriesTest {
    @Test
    void the_card_and_the_lines_of_a_run_wait_in_order_and_end_with_its_closing() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            var asked = room.outboxEntries().getFirst().place();
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.DONE);
            var outboxEntries = room.outboxEntries().stream()
                    .filter(outboxEntry -> outboxEntry.place().equals(asked))
                    .toList();
            assertThat(outboxEntries.getFirst().notice()).isInstanceOf(Notice.CardShown.class);
            assertThat(outboxEntries.getLast().notice())
                    .isInstanceOfSatisfying(
                            Notice.CardShown.class,
                            card -> assertThat(card.card().state()).isEqualTo(RunState.DONE));
            assertThat(room.texts()).anySatisfy(text -> assertThat(text).startsWith("running: approved by bob"));
        }
    }

    @Test
    void a_run_that_was_open_is_told_of_after_a_crash() throws Exception {
        try (var room = new OutboxBot()) {
            room.plan();
            room.dies();
            room.returns();
            assertThat(room.awaits(RunState.WAITING).text())
                    .startsWith("waiting: Quorate was restarted or reloaded. The plan is still waiting");
        }
    }

    @Test
    void what_is_said_at_a_live_chat_puts_nothing_into_the_outbox() throws Exception {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.runs("replace member 10.0.1.2");
            bot.awaits(RunState.DONE);
            assertThat(bot.journal.toStore().outbox().pending("console", 0, 1)).isEmpty();
        }
    }

    @Test
    void a_delivery_that_comes_twice_has_one_effect() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", "replace member 10.0.1.2 because it is dead", Addressing.ADDRESSED);
            room.hears(ask);
            room.hears(ask);
            room.await(outboxEntry -> outboxEntry.notice() instanceof Notice.CardShown);
            room.hears(ask);
            assertThat(room.reply("alice", "status").text().lines()).hasSize(1);
            assertThat(room.journal.runs()).hasSize(1);
        }
    }

    @Test
    void what_was_kept_and_not_begun_is_handled_after_the_crash() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", "whoami", Addressing.ADDRESSED);
            room.dies();
            inbox(room).add(ask, room.clock.now());
            room.returns();
            assertThat(room.await(outboxEntry -> outboxEntry.place().equals(ask.place()))
                            .text())
                    .contains("slack:alice is alice");
        }
    }

    @Test
    void what_was_begun_and_not_done_is_not_done_again_but_told_of_once() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", "replace member 10.0.1.2", Addressing.ADDRESSED);
            room.dies();
            inbox(room).add(ask, room.clock.now());
            inbox(room).claim(ask);
            room.returns();
            room.awaitEmptyInbox();
            assertThat(room.texts())
                    .containsExactly(
                            "I was interrupted while I answered `replace member 10.0.1.2`. Ask `status`, and say it"
                                    + " again if it is not listed.");
            room.dies();
            room.returns();
            assertThat(room.texts()).hasSize(1);
            assertThat(room.journal.runs()).isEmpty();
        }
    }

    @Test
    void what_was_done_is_not_handled_again() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", "whoami", Addressing.ADDRESSED);
            room.dies();
            inbox(room).add(ask, room.clock.now());
            inbox(room).claim(ask);
            inbox(room).markDone(ask);
            room.returns();
            room.hears(ask);
            assertThat(room.reply("alice", "help whoami").text()).contains("your name and groups");
            assertThat(room.texts()).hasSize(1);
        }
    }

    @Test
    void an_answer_is_done_once_it_is_given() throws Exception {
        try (var room = new OutboxBot()) {
            room.reply("alice", "whoami");
            room.awaitEmptyInbox();
        }
    }

    @Test
    void what_is_older_than_a_week_is_not_handled_any_more() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", "whoami", Addressing.ADDRESSED);
            room.dies();
            inbox(room).add(ask, room.clock.now());
            room.clock.advance(Duration.ofDays(8));
            room.returns();
            room.reply("alice", "help whoami");
            assertThat(room.texts()).hasSize(1);
        }
    }

    @Test
    void what_another_bot_kept_is_answered_once_however_often_it_is_looked_for() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", "whoami", Addressing.ADDRESSED);
            inbox(room).add(ask, room.clock.now());
            room.looksForWhatOthersKept();
            room.looksForWhatOthersKept();
            assertThat(room.await(outboxEntry -> outboxEntry.place().equals(ask.place()))
                            .text())
                    .contains("slack:alice is alice");
            room.hears(ask);
            room.looksForWhatOthersKept();
            assertThat(room.reply("alice", "help whoami").text()).contains("your name and groups");
            assertThat(room.texts()).hasSize(2);
            room.awaitEmptyInbox();
        }
    }

    @Test
    void a_question_that_could_not_be_begun_because_the_store_failed_is_answered_once() throws Exception {
        try (var room = new OutboxBot(store -> new FailingStore(store, 2, FailingStore.Manner.LOST).store())) {
            assertThat(room.reply("alice", "whoami").text()).contains("slack:alice is alice");
            room.tick();
            room.awaitEmptyInbox();
            assertThat(room.texts()).hasSize(1);
        }
    }

    /// The sender was told that the order failed, and may have done something else since.
    @Test
    void an_order_that_could_not_be_begun_because_the_store_failed_is_not_obeyed_later() throws Exception {
        try (var room = new OutboxBot(store -> new FailingStore(store, 2, FailingStore.Manner.LOST).store())) {
            room.hears(room.said("alice", "retry", Addressing.ADDRESSED));
            room.await(outboxEntry -> outboxEntry
                    .notice()
                    .text()
                    .startsWith("My own database (not etcd's) failed while I answered this"));
            room.tick();
            room.awaitEmptyInbox();
            assertThat(room.texts()).hasSize(1);
        }
    }

    @Test
    void an_answer_that_the_outbox_refuses_is_given_once_and_not_at_the_next_start_again() throws Exception {
        try (var room = new OutboxBot(store -> new FailingStore(store, 3, FailingStore.Manner.LOST).store())) {
            assertThat(room.reply("alice", "whoami").text()).contains("slack:alice is alice");
            room.tick();
            room.awaitEmptyInbox();
            room.dies();
            room.returns();
            room.reply("alice", "help whoami");
            assertThat(room.texts()).hasSize(2);
        }
    }

    private static Inbox inbox(OutboxBot room) {
        return room.journal.toStore().inbox();
    }
}
