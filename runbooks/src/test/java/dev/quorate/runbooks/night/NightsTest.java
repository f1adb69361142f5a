package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays `nights.count` nights in memory, from the seed `nights.seed` on. That may be several seeds, with commas.
@Tag("slow")
@Tag("simulations")
class NightsTest {
    private static final int USUAL_COUNT = 150;
    private static final int COUNT = Sample.size("nights.count", 10, USUAL_COUNT);
    private static final String FIRST_SEEDS = System.getProperty("nights.seed", "1");
    private static final Path TRANSCRIPTS = Path.of("target", "nights");

    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<Long, String> failures = new ConcurrentSkipListMap<>();

    @Test
    void each_night_ends_with_a_whole_cluster_and_without_harm_that_no_card_announced() {
        var seeds = Arrays.stream(FIRST_SEEDS.split(",", -1))
                .mapToLong(Long::parseLong)
                .flatMap(first -> LongStream.range(first, first + COUNT))
                .toArray();
        Arrays.stream(seeds).parallel().forEach(this::judge);
        System.out.println("Of " + seeds.length + " nights, so many had this:\n" + list(counts));
        assertThat(failures).withFailMessage(this::describeFailures).isEmpty();
        if (seeds.length >= USUAL_COUNT && seeds[0] < PodNights.FIRST_SEED) {
            leastShares()
                    .forEach((event, share) -> assertThat(counts.getOrDefault(event, 0))
                            .as("nights with \"%s\"", event)
                            .isGreaterThanOrEqualTo(seeds.length * share / 1000));
        }
    }

    @Test
    void a_rollout_is_paused_once_and_its_pod_is_deleted_by_the_same_advice() {
        assertThat(play(934_100_500).toString())
                .containsSubsequence(
                        "a rollout has given to etcd-2", "set the partition back to 0", "Delete the pod.", "* by hand")
                .doesNotContain("set the partition back to 3");
    }

    /// Of a thousand nights. A bot that refuses everything would lose nothing, and neither would a stage without
    /// faults.
    private static Map<String, Integer> leastShares() {
        var shares = new TreeMap<>(Map.of(
                "outcome: done", 200,
                "outcome: failed", 100,
                "advice: done", 300,
                "by hand: BringBack", 20,
                "order: stop", 150,
                "order: resume", 40,
                "order: retry", 40,
                "order: abort", 150,
                "excused: faults alone elected a leader that lacks writes", 1,
                "excused: a card announced the loss of writes", 2));
        Arrays.stream(Operation.values()).forEach(operation -> shares.put("approved: " + operation, 10));
        Arrays.stream(Night.Moment.values()).forEach(moment -> shares.put("fault at: " + moment, 80));
        Night.KINDS.forEach(kind -> shares.put("fault: " + kind, 20));
        return shares;
    }

    private void judge(long seed) {
        try {
            var verdict = play(seed);
            verdict.events().stream().distinct().forEach(event -> counts.merge(event, 1, Integer::sum));
            verdict.violations().stream().findFirst().ifPresent(violation -> failures.put(seed, violation));
            if (COUNT == 1 || failures.containsKey(seed)) {
                Files.writeString(Files.createDirectories(TRANSCRIPTS).resolve(seed + ".txt"), verdict + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            failures.put(seed, e.toString());
        }
    }

    private static Verdict play(long seed) {
        return switch (Scenario.draw(seed)) {
            case Night night -> {
                try (var stage = MemoryStage.of(night)) {
                    yield Operator.play(night, stage);
                }
            }
            case DataNight night -> DataOperator.play(night);
        };
    }

    private String describeFailures() {
        System.out.println("These nights failed; their transcripts are in " + TRANSCRIPTS + ":\n" + list(failures));
        var first = failures.firstKey();
        return play(first) + "\nReplay it with: deploy/test NightsTest -Dnights.count=1 -Dnights.seed=" + first;
    }

    private static String list(Map<?, ?> values) {
        return values.entrySet().stream()
                .map(entry -> "  " + entry.getKey() + "  " + entry.getValue())
                .collect(Collectors.joining("\n"));
    }
}
