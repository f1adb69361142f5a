package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plays seeded histories: six, and in the suite as many as fit into a minute. `-Dquorate.seed` names the first.
@Tag("slow")
@Tag("simulations")
final class SnapshotHistoriesTest {
    @Test
    void the_snapshot_from_before_a_loss_can_be_restored_and_is_named() {
        var first = Long.getLong("quorate.seed", 1);
        var time = Duration.ofSeconds(Sample.size("snapshots.seconds", 0, 60));
        var began = System.nanoTime();
        var failures = new ArrayList<String>();
        var played = 0;
        var snapshots = 0;
        var losses = 0;
        for (; failures.size() < 5 && (played < 6 || System.nanoTime() - began < time.toNanos()); played++) {
            var history = new SnapshotHistory(first + played);
            try {
                history.play();
            } catch (AssertionError | RuntimeException e) {
                var where = Arrays.stream(e.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("dev."))
                        .limit(2)
                        .toList();
                failures.add("seed " + (first + played) + ": " + e + "\n" + where + "\n" + history.story + "\n"
                        + history.bot.answer("snapshots"));
            }
            snapshots += history.bot.cluster.taken.size();
            losses += history.rescuers.size();
        }

        System.out.println(played + " histories with " + snapshots + " snapshots and " + losses + " losses");
        assertThat(failures).isEmpty();
    }

    /// In 7 the clock goes back after a new bot has taken over. In 39 a new bot sees only the end of a loss.
    @ParameterizedTest
    @ValueSource(longs = {7, 39})
    void a_new_bot_with_a_second_fault_loses_nothing(long seed) {
        var history = new SnapshotHistory(seed);

        history.play();

        assertThat(history.story).anyMatch(event -> event.endsWith("NEW_BOT"));
    }
}
