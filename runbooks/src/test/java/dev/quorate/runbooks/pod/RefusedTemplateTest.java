package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.PodBot;
import org.junit.jupiter.api.Test;

/// The pod of a stuck rollout has lost its volume too, which hides the settings that etcd refuses.
final class RefusedTemplateTest {
    private static final String RECOVER = "recover cluster from etcd-0";

    @Test
    void the_advice_to_pause_the_rollout_also_replaces_that_pod() throws InterruptedException {
        try (var bot = new PodBot(3)) {
            bot.answer("alice", "health");
            bot.pods.breakTemplate();
            bot.waitAWhile();
            bot.pods.deleteClaim(2);
            bot.pods.evict(2);
            bot.pods.damageDatabase(1);
            bot.waitAWhile();

            assertThat(bot.refusal("alice", RECOVER + " because two volumes are gone"))
                    .containsSubsequence("Hold etcd-2", "\"partition\":3", "delete pod etcd-2", "ask again");
            bot.pods.hold(2);
            bot.pods.setPartition(3);
            bot.pods.evict(2);
            bot.waitAWhile();

            bot.runs(RECOVER);
            bot.awaits(RunState.DONE);
        }
    }
}
