package dev.quorate.deploy.slack;

import dev.quorate.core.testing.Sample;
import dev.quorate.deploy.forgery.ForgedOrders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Denials and orders that must not count, as they come through Slack's own socket.
@Tag("slow")
@Tag("simulations")
final class ForgedSlackOrdersTest {
    @Test
    void none_of_thousands_counts_and_each_no_is_told_once_and_the_honest_ones_after_them_count() throws Exception {
        try (var stage = SlackFixture.opened()) {
            new ForgedOrders(stage, 20_261_123).tried(Sample.size("quorate.forged", 600, 3_000));
        }
    }
}
