package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A plan is made for a follower, and that member leads by the time the plan runs.
final class ElectedMeanwhileTest {
    @ParameterizedTest
    @ValueSource(strings = {"remove", "restart"})
    void the_lead_is_moved_away_and_the_plan_finishes(String verb) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var follower = bot.following();
            var plan = bot.plan(verb + " member 10.0.1." + follower + " because its host is due");
            bot.leads(follower);

            bot.approve(plan);

            assertThat(bot.outcome().text()).startsWith("done: ");
            assertThat(bot.leading()).isNotEqualTo(follower);
        }
    }
}
