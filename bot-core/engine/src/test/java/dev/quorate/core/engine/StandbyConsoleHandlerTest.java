package dev.quorate.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.approval.Person;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryInbox;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StandbyConsoleHandlerTest {
    private static final Account ALICE = Account.ofId("unix", "alice");

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final ScriptedChat chat = new ScriptedChat("console");
    private final MemoryInbox inbox = new MemoryInbox();
    private Optional<String> leader = Optional.of("ada");

    private StandbyConsoleHandler on(Inbox kept) {
        var people = new MemoryPeople(Map.of(ALICE, new Person("alice", Set.of("etcd-oncall"))));
        return new StandbyConsoleHandler(chat, new Grammar(List.of()), kept, () -> leader, people, clock);
    }

    private static IncomingMessage said(String thread) {
        return IncomingMessage.addressed(ALICE, new Place("console:ops", thread), "status");
    }

    @Test
    void what_is_said_is_kept_for_the_leader_under_its_thread_and_nothing_is_answered() {
        on(inbox).handle(said("t1"));
        assertThat(inbox.unclaimed())
                .containsExactly(new IncomingMessage(
                        ALICE,
                        new Place("console:ops", "t1"),
                        "status",
                        IncomingMessage.Addressing.ADDRESSED,
                        Optional.of("t1")));
        assertThat(chat.told()).isEmpty();
    }

    @Test
    void where_nobody_leads_it_is_refused_at_once_and_not_kept() {
        leader = Optional.empty();
        on(inbox).handle(said("t1"));
        assertThat(inbox.unclaimed()).isEmpty();
        assertThat(chat.told()).singleElement().satisfies(told -> {
            assertThat(told.place()).isEqualTo(new Place("console:ops", "t1"));
            assertThat(told.notice()).isInstanceOf(Notice.Refused.class);
            assertThat(told.notice().text()).contains("did not store your message", "no other bot is active");
        });
    }

    /// The next leader handles the stop before any run continues.
    @Test
    void a_stop_is_kept_also_where_nobody_leads() {
        leader = Optional.empty();
        var stop = IncomingMessage.addressed(ALICE, new Place("console:ops", "t1"), "stop");
        on(inbox).handle(stop);
        assertThat(inbox.unclaimed()).extracting(IncomingMessage::text).containsExactly("stop");
        assertThat(chat.told()).singleElement().satisfies(told -> {
            assertThat(told.place()).isEqualTo(new Place("console:ops", "announcement"));
            assertThat(told.notice().text())
                    .isEqualTo(
                            "No bot is active right now. The next one handles this `stop` before any run continues.");
        });
    }

    @Test
    void what_may_or_may_not_be_in_the_store_is_said_to_be_in_doubt() {
        on(new Unreachable(inbox)).handle(said("t1"));
        assertThat(chat.told())
                .singleElement()
                .satisfies(told -> assertThat(told.notice())
                        .isEqualTo(new Notice.Broken(
                                "",
                                "I could not pass this to the active bot: the store is away. It may"
                                        + " have arrived anyway, so ask `status` before you say it"
                                        + " again.")));
    }

    @Test
    void whoever_says_too_much_is_kept_no_further_and_told_so() {
        var engine = on(inbox);
        for (var number = 0; number < 1_000; number++) {
            engine.handle(said("t" + number));
        }
        assertThat(inbox.unclaimed()).hasSize(60);
        assertThat(chat.told()).hasSize(940);
        assertThat(chat.told().getFirst().notice().text()).contains("Wait a moment, then send it again");
    }

    @Test
    void two_things_are_never_taken_for_one() {
        var engine = on(inbox);
        engine.handle(said("t1"));
        var again = said("t1");
        assertThatThrownBy(() -> engine.handle(again)).isInstanceOf(IllegalStateException.class);
        assertThat(inbox.unclaimed()).hasSize(1);
    }

    private record Unreachable(Inbox inbox) implements Inbox {
        @Override
        public boolean add(IncomingMessage incoming, Instant at) {
            throw new StoreException("the store is away");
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
            return inbox.unclaimed();
        }

        @Override
        public List<UnfinishedMessage> unfinished(Instant now) {
            return inbox.unfinished(now);
        }
    }
}
