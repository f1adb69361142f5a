package dev.quorate.core.delivery.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.Samples;
import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.Story;
import dev.quorate.core.delivery.VirtualDispatcher;
import dev.quorate.core.delivery.channel.MessageIndex.CardLocation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// A user presses a card's button in the milliseconds after the card reaches the chat and before the bot records where
/// it is.
final class MessageIndexTest {
    private static final String DIGEST = Samples.request().digest().hex();
    private static final Duration IN_TIME = Duration.ofSeconds(2);

    private final Outbox outbox = new MemoryAuditRecord().toStore().outbox();
    private final SettableClock clock = new SettableClock(Instant.EPOCH);
    private final MessageIndex messageIndex = MessageIndex.of(outbox, "chat");

    @Test
    void a_press_on_a_card_that_has_just_arrived_waits_for_the_note_of_where_it_is() {
        isOnItsWay();
        assertThat(messageIndex.awaitCard(DIGEST, notedAfter(3))).contains(new CardLocation("C1", "1.1"));
        assertThat(waited()).isLessThan(Duration.ofMillis(100));
    }

    @Test
    void a_press_on_an_existing_card_does_not_wait() {
        isOnItsWay();
        isNoted();
        assertThat(messageIndex.awaitCard(DIGEST, clock)).contains(new CardLocation("C1", "1.1"));
        assertThat(waited()).isZero();
    }

    @Test
    void a_digest_that_somebody_made_up_is_waited_for_by_nobody() {
        isOnItsWay();
        assertThat(messageIndex.awaitCard("0".repeat(64), clock)).isEmpty();
        assertThat(waited()).isZero();
    }

    @Test
    void a_press_on_a_card_that_is_never_noted_is_answered_in_time() {
        isOnItsWay();
        assertThat(messageIndex.awaitCard(DIGEST, clock)).isEmpty();
        assertThat(waited()).isPositive().isLessThan(IN_TIME);
    }

    @Test
    void a_card_is_expected_before_anybody_can_see_it() {
        var post = new VirtualDispatcher();
        var expected = new AtomicBoolean();
        post.chat.script(_ -> {
            expected.set(MessageIndex.of(post.outbox, "chat").findRun(DIGEST).isPresent());
            return Fate.UNREACHED;
        });
        Story.of(post, 1).card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(1));
        assertThat(expected).isTrue();
        assertThat(MessageIndex.of(post.outbox, "chat").findCard(DIGEST)).isEmpty();
    }

    private void isOnItsWay() {
        outbox.markDelivered("chat", List.of(), Map.of(ChannelMetadata.planKey(DIGEST), "run-1"));
    }

    private void isNoted() {
        outbox.markDelivered("chat", List.of(), Map.of("card/run-1", "C1 1.1"));
    }

    private Clock notedAfter(int pauses) {
        return new Clock() {
            private int left = pauses;

            @Override
            public Instant now() {
                return clock.now();
            }

            @Override
            public void pause(Duration time) throws InterruptedException {
                clock.pause(time);
                if (--left == 0) {
                    isNoted();
                }
            }
        };
    }

    private Duration waited() {
        return Duration.between(Instant.EPOCH, clock.now());
    }
}
