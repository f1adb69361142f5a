package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Messages of a run whose states only a whole night reaches.
@Tag("slow")
class RunMessagesInNightsTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        3226 | the same step stays in effect on several hosts | Still in effect: steps 1, 2
        5800 | a plan works without a quorum                  | no quorum, which is expected at this step
        5810 | the data is compared while a member is down    | The members that are up hold the same data
        """)
    void a_message_fits_the_state_of_its_run(long seed, String what, String words) {
        var night = Night.draw(seed);
        try (var stage = new MemoryStage(night)) {
            var verdict = Operator.play(night, stage);

            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.toString()).as(what).contains(words);
        }
    }
}
