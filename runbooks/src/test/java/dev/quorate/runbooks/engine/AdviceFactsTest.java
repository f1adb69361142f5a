package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Advice is planned with the facts that the typed command reads.
class AdviceFactsTest {
    private static final long MIB = 1L << 20;

    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.6.17");

    @AfterEach
    void close() {
        bot.close();
    }

    private void fill(long live, long history, long quota) {
        bot.interceptor.showVitals();
        bot.cluster.databases().fill(live * MIB, history * MIB, 0, quota * MIB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"diagnose", "health"})
    void history_that_nobody_compacts_is_offered_to_be_freed(String question) throws InterruptedException {
        fill(100, 1650, 2048);

        assertThat(bot.answer("alice", question).lines()).contains("  free space");
        bot.runs("free space");
        assertThat(bot.outcome().text()).startsWith("done");
    }

    @Test
    void live_keys_that_fill_the_quota_need_work_by_hand_first() throws InterruptedException {
        fill(2050, 0, 2048);

        assertThat(bot.answer("alice", "diagnose"))
                .containsSubsequence(
                        "A compaction cannot free that space.", "Raise ", "When that is done", "free space");
        assertThat(bot.refusal("alice", "free space because it is full"))
                .containsOnlyOnce("A compaction cannot free that space.")
                .doesNotContain("`free space`");
    }

    @Test
    void health_reads_what_fills_a_small_database_and_spares_a_large_one() throws InterruptedException {
        fill(52, 0, 60);
        assertThat(bot.answer("alice", "health")).contains("It would free only").doesNotContain("  free space");

        fill(1750, 0, 2048);
        assertThat(bot.answer("alice", "health")).contains("  free space");
        assertThat(bot.answer("alice", "diagnose"))
                .contains("It would free only")
                .doesNotContain("  free space");
    }
}
