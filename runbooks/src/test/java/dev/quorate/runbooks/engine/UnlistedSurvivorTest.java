package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The only member that answers was added later, so it is not a configured endpoint.
final class UnlistedSurvivorTest {
    @Test
    void a_recovery_keeps_seeing_it_while_it_works_on_the_other_hosts() throws InterruptedException {
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1))) {
            finishes(bot, "move member 10.0.1.1 to 10.0.1.4");
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            bot.cluster.kill(4);
            // Where no time passes, a run reuses its last observation.
            for (var act = 1; act <= 100; act++) {
                bot.interceptor.beforeAct(act, () -> bot.clock.advance(Duration.ofSeconds(1)));
            }

            finishes(bot, "recover cluster from 10.0.1.4");

            assertThat(bot.answer("bob", "health")).contains("3 members hold the same data");
        }
    }

    private static void finishes(TestBot bot, String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
    }
}
