package dev.quorate.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.stage.Story;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every operation to its end on a rehearsal cluster, with votes. Repeats it with a lost answer, a lost request,
/// a late one and a "not now" at each action. The bot finds out by a look and does nothing twice.
@Tag("slow")
@Tag("simulations")
class StoriesTest {
    @ParameterizedTest
    @EnumSource(Story.class)
    void it_ends_well_and_quorum_was_never_nearer_to_its_end_than_planned(Story story) throws InterruptedException {
        try (var bot = story.begin()) {
            bot.runs(story.ask(bot));
            assertThat(bot.outcome().text()).startsWith("done: ").contains(story.end());
            assertThat(bot.kinds()).isEqualTo(story.acts());
            if (!story.isDisaster()) {
                assertThat(bot.cluster.leastTolerance()).isEqualTo(story.leastTolerance());
            }
            assertThat(bot.answer("bob", "health")).contains(story.end());
        }
    }

    /// Most stories start with the snapshot, which changes nothing in the cluster.
    static Stream<Arguments> everywhere() {
        var all = Arrays.stream(Story.values())
                .flatMap(story -> IntStream.rangeClosed(1, story.acts().split(" ", -1).length + story.snapshots())
                        .boxed()
                        .flatMap(act ->
                                Arrays.stream(Failure.values()).map(mishap -> Arguments.of(story, act, mishap))));
        return Sample.of(40, all).stream();
    }

    @ParameterizedTest(name = "{0}: {2} at act {1}")
    @MethodSource("everywhere")
    void a_mishap_anywhere_ends_well_and_no_act_is_made_twice(Story story, int act, Failure mishap)
            throws InterruptedException {
        try (var bot = story.begin()) {
            bot.interceptor.beforeAct(act, () -> bot.cluster.inject(mishap));
            bot.runs(story.ask(bot));
            assertThat(bot.outcome().text()).startsWith("done: ");
            assertThat(bot.kinds()).isEqualTo(story.acts());
            assertThat(bot.record())
                    .anyMatch(event -> mishap == Failure.NOT_NOW
                            ? event instanceof RunEvent.Deferred
                            : event instanceof RunEvent.Unknown);
        }
    }
}
