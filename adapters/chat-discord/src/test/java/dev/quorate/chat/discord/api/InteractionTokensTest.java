package dev.quorate.chat.discord.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Tests which token is used to send a message that only one user sees.
final class InteractionTokensTest {
    private static final DiscordLocation SPOT = DiscordLocation.ofCommand("11", "22", "33");

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-23T02:00:00Z"));
    private final InteractionTokens tokens = new InteractionTokens(clock);

    @Test
    void the_newest_of_a_person_in_a_channel_is_good_for_less_than_its_life() {
        tokens.remember(SPOT, "app", "old");
        tokens.remember(SPOT, "app", "new");
        assertThat(tokens.findNewest("11", "33"))
                .map(pass -> pass.token().secret())
                .contains("new");
        assertThat(tokens.findNewest("11", "44")).isEmpty();
        assertThat(tokens.findNewest("12", "33")).isEmpty();
        clock.advance(Duration.ofMinutes(15));
        assertThat(tokens.findNewest("11", "33")).isEmpty();
    }

    @Test
    void an_answer_that_is_faster_than_the_acknowledgement_waits_for_it() throws InterruptedException {
        tokens.markPending(SPOT);

        var found = new AtomicReference<Optional<InteractionTokens.AppToken>>(Optional.empty());
        var answer = Thread.ofVirtual().start(() -> found.set(tokens.findNewest("11", "33")));
        Await.until("an answer that waits", () -> !answer.isAlive() || answer.getState() == Thread.State.TIMED_WAITING);
        tokens.remember(SPOT, "app", "token");
        tokens.clearPending(SPOT);
        assertThat(answer.join(Await.DEADLINE)).isTrue();
        assertThat(found.get()).isPresent();
    }

    @Test
    void nobody_waits_for_an_acknowledgement_that_failed() {
        tokens.markPending(SPOT);
        tokens.clearPending(SPOT);
        var asking = Thread.ofPlatform().start(() -> tokens.findNewest("11", "33"));
        Await.until("the end of the lookup", () -> {
            assertThat(asking.getState()).isNotEqualTo(Thread.State.TIMED_WAITING);
            return !asking.isAlive();
        });
        assertThat(tokens.findNewest("11", "33")).isEmpty();
    }
}
