package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The tests of the chats show that a click is acknowledged while the store hangs, but not how soon.
final class InteractionHandlerTest {
    private static final Duration LIMIT_OF_SLACK_AND_DISCORD = Duration.ofSeconds(3);

    @Test
    void the_wait_for_the_store_leaves_half_of_the_chats_limit_to_the_network() {
        assertThat(InteractionHandler.HANDLER_TIMEOUT).isLessThanOrEqualTo(LIMIT_OF_SLACK_AND_DISCORD.dividedBy(2));
    }
}
