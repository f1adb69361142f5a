package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nights with the watch on, and their judge.
@Tag("slow")
class WatchedNightsTest {
    private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);

    private final CallJudge judge = new CallJudge();

    @Test
    void every_outage_is_called_and_nothing_else() {
        var events = new ArrayList<String>();
        for (var seed : List.of(
                3L, 11L, 60L, 693L, 1022L, 1254L, 1359L, 1513L, 1691L, 7426L, 43659L, 43774L, 58080L, 811152L,
                953742L)) {
            var night = Night.draw(seed);
            try (var stage = new WatchedStage(night)) {
                var verdict = Operator.play(night, stage);
                assertThat(verdict.violations()).as(verdict::toString).isEmpty();
                events.addAll(verdict.events());
            }
        }
        assertThat(events).contains("called: a lost quorum");
    }

    @Test
    void the_judge_wants_a_call_for_each_outage_and_each_loss() {
        judge.see(Optional.empty(), false);
        judge.noteCall("first", false);
        judge.pass(HALF_A_MINUTE);
        judge.see(Optional.of(Writes.of(IntStream.of(7))), true);
        judge.pass(HALF_A_MINUTE);
        judge.see(Optional.empty(), false);
        judge.pass(HALF_A_MINUTE);

        assertThat(judge.violations())
                .containsExactly("nobody was called for a loss of data", "nobody was called for a lost quorum");
    }

    @Test
    void the_judge_minds_a_call_for_a_healthy_cluster() {
        judge.see(Optional.of(Writes.NONE), true);
        judge.noteCall("well", false);

        assertThat(judge.violations()).containsExactly("people were called for nothing: well");
    }

    @Test
    void the_judge_minds_an_all_clear_while_writes_are_missing() {
        judge.see(Optional.of(Writes.of(IntStream.of(7))), true);
        judge.noteCall("lost", false);
        judge.noteAllClear();
        assertThat(judge.violations())
                .containsExactly("the watch declared a loss over while the writes 7 are still missing");
    }
}
