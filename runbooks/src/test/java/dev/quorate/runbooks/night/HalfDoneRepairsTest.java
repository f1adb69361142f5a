package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Somebody begins a repair by hand, and gives up after one of its commands. From then on they do only what the bot
/// says. The bot has seen the healthy cluster, and has no snapshot of its own.
@Tag("slow")
class HalfDoneRepairsTest {
    private static final Path TRANSCRIPTS = Path.of("target", "half-done");

    private record Outcome(String state, HandRepair repair, Verdict verdict) {
        boolean neededHands() {
            return verdict.events().stream().anyMatch(event -> event.startsWith("by hand"));
        }
    }

    @Test
    void a_repair_that_is_broken_off_after_any_command_ends_with_a_whole_cluster_and_all_data() {
        endWell(HandRepair.all().stream().flatMap(HandRepair::brokenOff));
    }

    @Test
    void so_does_a_repair_in_which_one_command_was_forgotten() {
        endWell(HandRepair.all().stream().flatMap(HandRepair::brokenOffAfterMistake));
    }

    private static void endWell(Stream<HandRepair> repairs) {
        var outcomes = repairs.toList().parallelStream()
                .flatMap(repair -> Stream.of(play(repair, true), play(repair, false)))
                .toList();
        var byHand = outcomes.stream().filter(Outcome::neededHands).toList();
        System.out.println("Of " + outcomes.size() + " states, " + byHand.size() + " needed work by hand:");
        byHand.forEach(outcome -> System.out.println("  " + outcome.state()));
        assertThat(outcomes.stream()
                        .filter(outcome -> !outcome.verdict().violations().isEmpty())
                        .map(outcome -> "\n" + outcome.state() + "\n  "
                                + outcome.verdict().violations() + " in " + saveTranscript(outcome)))
                .isEmpty();
        assertThat(byHand.stream()
                        .filter(outcome -> !outcome.repair().restores())
                        .map(Outcome::state))
                .as("replacements and additions that no plan finished")
                .isEmpty();
    }

    private static Outcome play(HandRepair repair, boolean usesDiscovery) {
        var cluster = new Cluster(repair.members(), "3.5.36", usesDiscovery, false, false);
        var state = repair + (usesDiscovery ? " (discovery)" : " (static list)");
        var night = new Night(
                Math.floorMod(state.hashCode(), 1000),
                cluster,
                Optional.empty(),
                new Night.Task(Operation.SNAPSHOT, 1),
                List.of(),
                Optional.empty(),
                "retry",
                true);
        try (var stage = new MemoryStage(night)) {
            var outcome = new Outcome(state, repair, Operator.finish(night, stage, repair));
            saveTranscript(outcome);
            return outcome;
        }
    }

    private static Path saveTranscript(Outcome outcome) {
        try {
            var file = Files.createDirectories(TRANSCRIPTS)
                    .resolve(Integer.toHexString(outcome.state().hashCode()) + ".txt");
            return Files.writeString(file, outcome.state() + "\n" + outcome.verdict() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
