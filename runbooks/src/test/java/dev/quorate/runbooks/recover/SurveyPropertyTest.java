package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.detect.survey.WayOut;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.stage.RunbookCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Draws the disks of a stopped cluster, also such as only diverged histories leave. `-Dquorate.seed` names the first.
@Tag("slow")
@Tag("simulations")
final class SurveyPropertyTest {

    /// `snapshot` is a revision, or 0.
    private record Drawn(List<Consumer<SceneHost>> disks, long snapshot) {
        Scene scene() {
            var scene = Disks.stopped(disks);
            return snapshot == 0 ? scene : scene.snapshot(Disks.snapshot(snapshot));
        }
    }

    @Test
    void the_advice_is_never_refused_for_its_data() {
        forSomeTime(seed -> {
            var drawn = draw(new Random(seed));
            for (var way : listRebuilds(Survey.of(drawn.scene().state()).wayOut())) {
                var scene = drawn.scene();
                way.obstacles().forEach(one -> scene.host(number(one), Disks.EMPTY));
                var commands = new RebuildCommands(scene.state());
                var call = way.source()
                        .reach()
                        .map(reach -> new RunbookCall(
                                new RestoreCluster(), commands.restore(reach).typed(), scene))
                        .orElseGet(() -> new RunbookCall(
                                new RecoverCluster(),
                                commands.recover(way.source().host().orElseThrow())
                                        .typed(),
                                scene));
                assertThat(call.planned()).as("seed %d: %s", seed, call.line()).isInstanceOf(Plan.class);
            }
        });
    }

    @Test
    void the_order_of_the_hosts_changes_no_loss() {
        forSomeTime(seed -> {
            var random = new Random(seed);
            var drawn = draw(random);
            var shuffled = new ArrayList<>(drawn.disks());
            Collections.shuffle(shuffled, random);

            var one = listRebuilds(Survey.of(drawn.scene().state()).wayOut());
            var other = listRebuilds(
                    Survey.of(new Drawn(shuffled, drawn.snapshot()).scene().state())
                            .wayOut());

            assertThat(other).as("seed %d", seed).hasSameSizeAs(one);
            if (one.size() == 1) {
                assertThat(describeData(other.getFirst())).as("seed %d", seed).isEqualTo(describeData(one.getFirst()));
            }
        });
    }

    /// Two logs with the same end have the same writes, however many of them each member has applied.
    private static List<Object> describeData(WayOut.Rebuild way) {
        var copy = way.source().copy().orElseThrow();
        return List.of(copy.source(), copy.extent().revision(), copy.end());
    }

    private static void forSomeTime(LongConsumer property) {
        var first = Long.getLong("quorate.seed", 1);
        var end = System.nanoTime()
                + Duration.ofSeconds(Sample.size("survey.seconds", 3, 20)).toNanos();
        var seed = first;
        do {
            property.accept(new SplittableRandom(seed++).nextLong());
        } while (System.nanoTime() < end);
        System.out.println((seed - first) + " clusters");
    }

    private static Drawn draw(Random random) {
        var disks = Stream.generate(() -> drawDisk(random))
                .limit(List.of(1, 3, 3, 5).get(random.nextInt(4)))
                .toList();
        return new Drawn(disks, random.nextBoolean() ? 0 : random.nextInt(80, 130));
    }

    private static Consumer<SceneHost> drawDisk(Random random) {
        var revision = random.nextInt(90, 110);
        var applied = revision + random.nextInt(5, 15);
        return switch (random.nextInt(6)) {
            case 0, 1 -> Disks.EMPTY;
            case 2 -> Disks.damagedAt(revision);
            default ->
                Disks.log(
                        random.nextInt(2, 5),
                        applied + (random.nextBoolean() ? 0 : random.nextInt(30)),
                        revision,
                        applied);
        };
    }

    private static List<WayOut.Rebuild> listRebuilds(WayOut way) {
        if (way instanceof WayOut.Choose(var first, var second)) {
            return List.of(first, second);
        }
        return way instanceof WayOut.Rebuild rebuild ? List.of(rebuild) : List.of();
    }

    private static int number(Candidate member) {
        return Integer.parseInt(member.host().orElseThrow().value().replace("10.0.1.", ""));
    }
}
