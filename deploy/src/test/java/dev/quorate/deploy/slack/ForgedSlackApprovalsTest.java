package dev.quorate.deploy.slack;

import dev.quorate.deploy.forgery.ForgedApprovals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Approvals that must not count, as they come through Slack's own socket.
@Tag("slow")
final class ForgedSlackApprovalsTest {
    @Test
    void none_of_thousands_counts_and_the_honest_one_after_them_does() throws Exception {
        try (var stage = SlackFixture.opened()) {
            new ForgedApprovals(stage, 20_261_122).tried(Integer.getInteger("quorate.forged", 1_500));
        }
    }
}
