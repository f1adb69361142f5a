package dev.quorate.deploy.slack;

import dev.quorate.core.testing.Sample;
import dev.quorate.deploy.forgery.ForgedApprovals;
import dev.quorate.deploy.forgery.StolenAccounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Approvals that must not count, as they come through Slack's own socket.
@Tag("slow")
@Tag("simulations")
final class ForgedSlackApprovalsTest {
    @Test
    void no_account_of_the_chat_releases_a_plan_that_needs_the_terminal() throws Exception {
        try (var fixture = SlackFixture.opened()) {
            new StolenAccounts(fixture).tried();
        }
    }

    @Test
    void none_of_thousands_counts_and_the_honest_one_after_them_does() throws Exception {
        try (var stage = SlackFixture.opened()) {
            new ForgedApprovals(stage, 20_261_122).tried(Sample.size("quorate.forged", 200, 3_000));
        }
    }
}
