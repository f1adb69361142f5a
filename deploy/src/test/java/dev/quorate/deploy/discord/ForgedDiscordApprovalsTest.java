package dev.quorate.deploy.discord;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import dev.quorate.deploy.forgery.ForgedApprovals;
import dev.quorate.deploy.forgery.StolenAccounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Approvals that must not count, as they come through Discord's own gateway.
@Tag("slow")
@Tag("simulations")
final class ForgedDiscordApprovalsTest {
    /// Few in each build; docs/measurements.md has the command for all.
    private static final int ATTEMPTS = Sample.size("quorate.forged", 200, 3_000);

    @Test
    void no_account_of_the_chat_releases_a_plan_that_needs_the_terminal() throws Exception {
        try (var fixture = DiscordFixture.opened()) {
            new StolenAccounts(fixture).tried();
        }
    }

    @Test
    void none_of_thousands_counts_and_the_honest_one_after_them_does() throws Exception {
        try (var trial = DiscordFixture.opened()) {
            new ForgedApprovals(trial, 20_261_124).tried(ATTEMPTS);
            assertThat(trial.discord().invalidRequests())
                    .as("far from what Discord bans for")
                    .isLessThan(20);
        }
    }
}
