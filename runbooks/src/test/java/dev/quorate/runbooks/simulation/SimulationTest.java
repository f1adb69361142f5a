package dev.quorate.runbooks.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The promises under as many seeds as `simulation.seeds` says, from `simulation.first` on, in the newest draw or the
/// one that `simulation.draw` names. A seed that breaks one is repeated with
/// `-Dsimulation.first=SEED -Dsimulation.seeds=1`, and then kept in seeds.txt together with its draw.
@Tag("slow")
@Tag("simulations")
class SimulationTest {
    private static final long SEEDS = Sample.size("simulation.seeds", 40, 2_000);
    private static final long FIRST = Long.getLong("simulation.first", 1);
    private static final SeedVersion DRAW = SeedVersion.of(System.getProperty("simulation.draw", "probing"));

    /// A seed, and the draw under which it tells the story that it was kept for.
    record Kept(SeedVersion draw, long seed) {
        static Kept of(String line) {
            var words = line.split(" ", 3);
            return new Kept(SeedVersion.of(words[0]), Long.parseLong(words[1]));
        }

        World world() {
            return new World(draw, seed);
        }
    }

    @Test
    void no_seed_breaks_a_promise() {
        var broken = new ConcurrentHashMap<Long, String>();
        var ends = new ConcurrentHashMap<String, Long>();
        var reads = ConcurrentHashMap.<String>newKeySet();
        LongStream.range(FIRST, FIRST + SEEDS).parallel().forEach(seed -> {
            try {
                var story = new World(DRAW, seed).lived();
                story.stream()
                        .filter(line -> line.contains(" read "))
                        .forEach(line -> reads.add(line.replaceFirst(".* read ", "")));
                story.stream()
                        .filter(line -> line.contains(" ends "))
                        .forEach(line -> ends.merge(line.replaceFirst(".* ", ""), 1L, Long::sum));
            } catch (RuntimeException e) {
                broken.put(seed, e.toString());
            }
        });
        assertThat(new TreeMap<>(broken))
                .as("broken promises by seed; repeat one with -Dsimulation.first=SEED -Dsimulation.seeds=1")
                .isEmpty();
        assertThat(ends.keySet())
                .as("a simulation in which nothing is finished shows nothing")
                .containsAll(wanted());
        assertThat(reads)
                .as("reads that were answered, lost, and cut short by a crash")
                .containsAll(wantedReads());
    }

    private static List<String> wantedReads() {
        return SEEDS < 1000 || !DRAW.triesHosts()
                ? List.of()
                : Stream.of(
                                "probe",
                                "mayAdminister",
                                "examine",
                                "vitals",
                                "actAndLook",
                                "readLog",
                                "readLogInUse",
                                "hash")
                        .flatMap(read -> Stream.of("answered", "lost", "death").map(end -> read + " -> " + end))
                        .toList();
    }

    private static List<String> wanted() {
        return SEEDS < 1000 ? List.of() : List.of("DONE", "FAILED", "DENIED", "EXPIRED", "NEEDS_PERSON");
    }

    static List<Kept> kept() throws IOException {
        try (var seeds = Objects.requireNonNull(SimulationTest.class.getResourceAsStream("/simulation/seeds.txt"))) {
            return new String(seeds.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Kept::of)
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("kept")
    void a_seed_that_once_broke_a_promise_breaks_none(Kept kept) {
        assertThat(kept.world().lived()).isNotEmpty();
    }

    @Tag("long")
    @Tag("simulations")
    @ParameterizedTest
    @MethodSource("kept")
    void the_same_seed_tells_the_same_story(Kept kept) {
        assertThat(kept.world().lived()).isEqualTo(kept.world().lived());
    }

    @Test
    void another_seed_tells_another_story() {
        assertThat(new World(DRAW, 1).lived()).isNotEqualTo(new World(DRAW, 2).lived());
    }
}
