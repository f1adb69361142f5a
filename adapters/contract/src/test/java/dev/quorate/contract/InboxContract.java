package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.port.store.Inbox.UnfinishedMessage;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// What an Inbox promises: each delivery is new only once, and unfinished deliveries survive a crash.
public abstract class InboxContract {
    private static final Instant START = Instant.parse("2026-11-22T02:11:40Z");

    /// An inbox that nobody has written to.
    protected abstract Inbox inbox();

    /// The same inbox after it was closed and opened again.
    protected abstract Inbox reopened(Inbox inbox);

    @Test
    void a_delivery_is_new_once_also_after_it_is_done_and_reopening() {
        var inbox = inbox();
        var said = delivery("Ev1");
        assertThat(inbox.add(said, START)).isTrue();
        assertThat(inbox.add(said, START)).isFalse();
        inbox.claim(said);
        assertThat(inbox.add(said, START)).isFalse();
        inbox.markDone(said);
        assertThat(reopened(inbox).add(said, START.plusSeconds(1))).isFalse();
    }

    @Test
    void what_is_not_done_is_left_oldest_first_and_says_whether_it_was_begun() {
        var inbox = inbox();
        inbox.add(delivery("Ev3"), START.plusSeconds(9));
        inbox.add(delivery("Ev1"), START);
        inbox.add(delivery("Ev2"), START);
        inbox.claim(delivery("Ev1"));
        inbox.claim(delivery("Ev2"));
        inbox.markDone(delivery("Ev2"));
        assertThat(reopened(inbox).unfinished(START.plusSeconds(9)))
                .containsExactly(
                        new UnfinishedMessage(delivery("Ev3"), false), new UnfinishedMessage(delivery("Ev1"), true));
    }

    @Test
    void a_delivery_is_begun_once_and_only_if_it_was_kept() {
        var inbox = inbox();
        assertThat(inbox.claim(delivery("Ev1"))).isFalse();
        inbox.add(delivery("Ev1"), START);
        assertThat(inbox.claim(delivery("Ev1"))).isTrue();
        assertThat(inbox.claim(delivery("Ev1"))).isFalse();
        inbox.markDone(delivery("Ev1"));
        assertThat(reopened(inbox).claim(delivery("Ev1"))).isFalse();
    }

    @Test
    void what_was_kept_and_not_begun_is_told_of_oldest_first() {
        var inbox = inbox();
        inbox.add(delivery("Ev3"), START.plusSeconds(9));
        inbox.add(delivery("Ev1"), START);
        inbox.add(delivery("Ev2"), START);
        inbox.claim(delivery("Ev1"));
        assertThat(inbox.unclaimed()).containsExactly(delivery("Ev3"), delivery("Ev2"));
        inbox.claim(delivery("Ev3"));
        inbox.markDone(delivery("Ev3"));
        assertThat(reopened(inbox).unclaimed()).containsExactly(delivery("Ev2"));
    }

    @Test
    void of_many_who_would_begin_the_same_delivery_at_once_one_does() throws Exception {
        var inbox = inbox();
        inbox.add(delivery("Ev1"), START);
        var begun = new AtomicInteger();
        var threads = new Thread[16];
        Arrays.setAll(
                threads,
                _ -> Thread.startVirtualThread(() -> {
                    if (inbox.claim(delivery("Ev1"))) {
                        begun.incrementAndGet();
                    }
                }));
        for (var thread : threads) {
            thread.join();
        }
        assertThat(begun).hasValue(1);
    }

    @Test
    void everything_that_was_said_comes_back_as_it_was_said() {
        var inbox = inbox();
        var deliveries = Arrays.stream(Addressing.values())
                .map(addressing -> new IncomingMessage(
                        new People.Account(
                                "slack",
                                "U024BE7LH",
                                Optional.of("root").filter(_ -> addressing == Addressing.ADDRESSED),
                                Optional.empty()),
                        new Place("slack:C024BE91L", "in:1712345678.000100:U024BE7LH"),
                        "approve 7f3a because \"it's\" d\u00fcster \ud83d\ude80\n and 'more'",
                        addressing,
                        Optional.of("Ev-" + addressing)))
                .toList();
        deliveries.forEach(said -> inbox.add(said, START));
        assertThat(reopened(inbox).unfinished(START))
                .isEqualTo(deliveries.stream()
                        .map(said -> new UnfinishedMessage(said, false))
                        .toList());
    }

    @Test
    void the_same_id_in_another_chat_is_another_delivery() {
        var inbox = inbox();
        var there = new IncomingMessage(
                People.Account.ofId("discord", "80351110224678912"),
                new Place("discord:1098765432109876543", "7"),
                "status",
                Addressing.ADDRESSED,
                Optional.of("Ev1"));
        assertThat(inbox.add(delivery("Ev1"), START)).isTrue();
        assertThat(inbox.add(there, START)).isTrue();
        inbox.markDone(there);
        assertThat(inbox.unfinished(START))
                .extracting(UnfinishedMessage::incoming)
                .containsExactly(delivery("Ev1"));
    }

    @Test
    void after_seven_days_a_delivery_is_closed_and_not_a_moment_before() {
        var inbox = inbox();
        inbox.add(delivery("Ev1"), START);
        var end = START.plus(Duration.ofDays(7));
        assertThat(inbox.add(delivery("Ev1"), end)).isFalse();
        assertThat(inbox.unfinished(end)).hasSize(1);
        assertThat(inbox.unfinished(end.plusMillis(1))).isEmpty();
    }

    @Test
    void of_many_who_bring_the_same_delivery_at_once_one_is_the_first() throws Exception {
        var inbox = inbox();
        var first = new AtomicInteger();
        var threads = new Thread[16];
        Arrays.setAll(
                threads,
                _ -> Thread.startVirtualThread(() -> {
                    if (inbox.add(delivery("Ev1"), START)) {
                        first.incrementAndGet();
                    }
                }));
        for (var thread : threads) {
            thread.join();
        }
        assertThat(first).hasValue(1);
        assertThat(inbox.unfinished(START)).isEqualTo(List.of(new UnfinishedMessage(delivery("Ev1"), false)));
    }

    private static IncomingMessage delivery(String id) {
        return new IncomingMessage(
                People.Account.ofId("slack", "U024BE7LH"),
                new Place("slack:C024BE91L", "top:1712345678.000100:U024BE7LH"),
                "status",
                Addressing.ADDRESSED,
                Optional.of(id));
    }
}
