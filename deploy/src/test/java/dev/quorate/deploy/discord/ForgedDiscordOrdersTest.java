package dev.quorate.deploy.discord;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import dev.quorate.deploy.forgery.ForgedOrders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Denials and orders that must not count, as they come through Discord's own gateway.
@Tag("slow")
@Tag("simulations")
final class ForgedDiscordOrdersTest {
    /// Few in each build; docs/measurements.md has the command for all.
    private static final int ATTEMPTS = Sample.size("quorate.forged", 600, 3_000);

    @Test
    void none_of_thousands_counts_and_each_no_is_told_once_and_the_honest_ones_after_them_count() throws Exception {
        try (var trial = DiscordFixture.opened()) {
            new ForgedOrders(trial, 20_261_125).tried(ATTEMPTS);
            assertThat(trial.discord().invalidRequests())
                    .as("far from what Discord bans for")
                    .isLessThan(20);
        }
    }
}
