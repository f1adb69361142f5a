package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.snapshot.RestoreHistory.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plays seeded histories for three seconds, and in the suite for half a minute. `-Dquorate.seed` names the first.
/// [RestoreOracle] has the properties.
@Tag("slow")
@Tag("simulations")
final class RestoreHistoriesTest {
    private static final int EVENTS = 16;

    private record Failure(List<Event> events, String report) {}

    @Test
    void the_advised_restore_has_the_most_data_whenever_it_is_typed(@TempDir Path folder) throws IOException {
        var first = Long.getLong("quorate.seed", 1);
        var time = Duration.ofSeconds(Sample.size("restores.seconds", 3, 30));
        var began = System.nanoTime();
        var seed = first;
        do {
            var failure = findFailure(seed, drawEvents(seed), folder);
            if (failure.isPresent()) {
                fail(shorten(seed, failure.get(), folder).report());
            }
            seed++;
        } while (System.nanoTime() - began < time.toNanos());

        System.out.println((seed - first) + " histories of up to " + EVENTS + " events");
    }

    @Test
    void a_new_bot_notices_that_the_cluster_was_emptied_and_refilled_before_its_time(@TempDir Path folder) {
        try (var history = new RestoreHistory(1, folder)) {
            history.play(List.of(Event.OVERTAKEN_WITHOUT_BOT));

            assertThat(history.bot.look().schedule().changeLog().interruptions())
                    .extracting(ChangeLogState.Interruption::cause)
                    .containsExactly(ChangeLogState.Cause.BREAK);
            var question = (Refusal) history.bot.plan("latest");
            var plan = (Plan)
                    history.bot.plan(question.remedy().commands().getFirst().object());
            assertThat(plan.remarkTexts()).noneMatch(remark -> remark.contains("may lose fewer writes"));
        }
    }

    /// Each history has only some kinds of events, so that many have no loss, or repeat one kind.
    private static List<Event> drawEvents(long seed) {
        var random = new SplittableRandom(seed);
        var kinds = new ArrayList<>(List.of(Event.WRITE, Event.SNAPSHOT, Event.ASK));
        Stream.of(Event.values()).filter(_ -> random.nextBoolean()).forEach(kinds::add);
        return random.ints(EVENTS, 0, kinds.size()).mapToObj(kinds::get).toList();
    }

    /// Leaves out each event without which the history still fails.
    private static Failure shorten(long seed, Failure failure, Path folder) throws IOException {
        var shortest = failure;
        for (var at = failure.events().size() - 1;
                at >= 0;
                at = Math.min(at, shortest.events().size()) - 1) {
            var fewer = new ArrayList<>(shortest.events());
            fewer.remove(at);
            shortest = findFailure(seed, fewer, folder).orElse(shortest);
        }
        return shortest;
    }

    private static Optional<Failure> findFailure(long seed, List<Event> events, Path folder) throws IOException {
        try (var history = new RestoreHistory(seed, Files.createTempDirectory(folder, "bot"))) {
            return Optional.ofNullable(catchThrowable(() -> history.play(events)))
                    .map(failure -> new Failure(
                            history.played,
                            String.join(
                                    "\n",
                                    "seed " + seed + " " + history.played + ": " + failure,
                                    String.join("\n", history.story),
                                    SnapshottingBot.answer("snapshots", history.bot.look()))));
        }
    }
}
