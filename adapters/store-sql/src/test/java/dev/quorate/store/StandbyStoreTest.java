package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.table.OutboxBacklog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A standby bot may store incoming messages, once each, and messages for a chat, but nothing of a run.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("programs")
final class StandbyStoreTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Place PLACE = new Place("slack:C024BE91L", "top:1712345678.000100:U024BE7LH");

    private LeaseCandidate ada;
    private LeaseCandidate bob;
    private PostgresqlAuditRecord leading;

    @BeforeEach
    void begin(Postgres postgres) {
        var address = postgres.database();
        var leaseTiming = LeaseTiming.of(Duration.ofSeconds(15));
        ada = LeaseCandidate.connect(
                address, Postgres.PASSWORD, Postgres.KEY, "ada", leaseTiming, new SettableMonotonicClock());
        bob = LeaseCandidate.connect(
                address, Postgres.PASSWORD, Postgres.KEY, "bob", leaseTiming, new SettableMonotonicClock());
        leading = ada.tryAcquireLease().orElseThrow();
        leading.append(RUN, 0, Instant.EPOCH, new EventSamples(1).proposed());
    }

    @AfterEach
    void close() {
        ada.close();
        bob.close();
    }

    @Test
    void what_it_leaves_for_a_chat_counts_as_undelivered() {
        assertThat(leading.countUndelivered("slack")).isEqualTo(new OutboxBacklog(0, Optional.empty()));
        bob.store().outbox().put(Instant.EPOCH, List.of(new Outbox.Outgoing(PLACE, new Notice.Answered("late"))));
        assertThat(leading.countUndelivered("slack")).isEqualTo(new OutboxBacklog(1, Optional.of(Instant.EPOCH)));
    }

    @Test
    void what_arrives_at_a_bot_that_stands_by_is_there_for_the_one_that_leads() {
        assertThat(bob.store().inbox().add(delivery("Ev1"), Instant.EPOCH)).isTrue();
        assertThat(leading.inbox().unclaimed()).containsExactly(delivery("Ev1"));
        assertThat(leading.inbox().claim(delivery("Ev1"))).isTrue();
    }

    @Test
    void what_arrives_at_both_is_new_once() {
        assertThat(leading.inbox().add(delivery("Ev1"), Instant.EPOCH)).isTrue();
        assertThat(bob.store().inbox().add(delivery("Ev1"), Instant.EPOCH)).isFalse();
        assertThat(bob.store().inbox().add(delivery("Ev2"), Instant.EPOCH)).isTrue();
        assertThat(leading.inbox().add(delivery("Ev2"), Instant.EPOCH)).isFalse();
    }

    @Test
    void what_arrives_while_nobody_leads_waits_for_the_next() {
        leading.releaseLease();
        assertThat(bob.store().inbox().add(delivery("Ev1"), Instant.EPOCH)).isTrue();
        assertThat(bob.tryAcquireLease().orElseThrow().inbox().unclaimed()).containsExactly(delivery("Ev1"));
    }

    /// Both bots assign numbers in order of arrival; neither fails on the other's numbers.
    @Test
    void the_many_that_arrive_at_both_at_once_are_all_kept() throws InterruptedException {
        var failures = new ConcurrentLinkedQueue<RuntimeException>();
        var start = new CountDownLatch(1);
        var inboxes = List.of(leading.inbox(), bob.store().inbox());
        var threads = IntStream.range(0, 40)
                .mapToObj(number -> Thread.startVirtualThread(() -> {
                    try {
                        start.await();
                        inboxes.get(number % 2).add(delivery("Ev" + number), Instant.EPOCH);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException e) {
                        failures.add(e);
                    }
                }))
                .toList();
        start.countDown();
        for (var thread : threads) {
            thread.join();
        }
        assertThat(failures).isEmpty();
        assertThat(leading.inbox().unclaimed()).hasSize(40);
    }

    @Test
    void a_word_for_a_chat_goes_out_through_the_one_that_leads() {
        bob.store().outbox().put(Instant.EPOCH, List.of(new Outgoing(PLACE, new Notice.Answered("there"))));
        assertThat(leading.outbox().pending("slack", 0, 10)).hasSize(1);
        assertThat(bob.store().outbox().isLeader()).isFalse();
    }

    /// Both are read by several, so nobody calls them delivered.
    @Test
    void what_the_leader_tells_with_an_event_is_there_to_read_and_stays() {
        var console = new Place("console:ops", "20261122-021140-1");
        leading.append(
                RUN,
                1,
                Instant.EPOCH,
                new RunEvent.StopAsked("bob", ""),
                _ -> List.of(new Outgoing(console, new Notice.Answered("heard: stop"))));
        var outboxEntries = bob.store().outbox().pending("console", 0, 10);
        assertThat(outboxEntries).hasSize(1);
        assertThat(bob.store()
                        .outbox()
                        .pending("console", outboxEntries.getFirst().number(), 10))
                .isEmpty();
        assertThat(leading.outbox().pending("console", 0, 10)).isEqualTo(outboxEntries);
    }

    @Test
    void it_reads_the_record_and_writes_nothing_of_it() {
        var store = bob.store();
        assertThat(store.auditRecord().entries(RUN)).hasSize(1);
        store.inbox().add(delivery("Ev1"), Instant.EPOCH);
        assertThat(Stream.<Runnable>of(
                        () -> store.auditRecord().append(RUN, 1, Instant.EPOCH, new RunEvent.StopAsked("bob", "")),
                        () -> store.inbox().claim(delivery("Ev1")),
                        () -> store.inbox().markDone(delivery("Ev1")),
                        () -> store.inbox().unfinished(Instant.EPOCH),
                        () -> store.outbox().markDelivered("slack", List.of(), Map.of()),
                        () -> store.outbox().keepNewest("console", 1)))
                .allSatisfy(change -> assertThatThrownBy(change::run)
                        .isInstanceOf(StoreException.class)
                        .hasMessageStartingWith("this bot is on standby, so it does not write runs"));
        assertThat(leading.entries(RUN)).hasSize(1);
        assertThat(leading.inbox().unclaimed()).hasSize(1);
    }

    private static IncomingMessage delivery(String id) {
        return new IncomingMessage(
                People.Account.ofId("slack", "U024BE7LH"),
                PLACE,
                "status",
                IncomingMessage.Addressing.ADDRESSED,
                Optional.of(id));
    }
}
