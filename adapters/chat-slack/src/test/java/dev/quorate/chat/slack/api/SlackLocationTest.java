package dev.quorate.chat.slack.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.run.Place;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SlackLocationTest {
    @ParameterizedTest
    @CsvSource({
        "slack:C024BE91L, top:1712345678.000100:U024BE7LH, TOP",
        "slack:G024BE91L, in:1712345678.000100:W024BE7LH, THREAD",
        "slack:D024BE91L, cmd:13345224609.738474920.8088930838d88f008e0:U024BE7LH, COMMAND",
    })
    void a_place_is_read_and_written_the_same(String room, String thread, SlackLocation.Kind kind) {
        var place = new Place(room, thread);

        assertThat(SlackLocation.of(place))
                .get()
                .extracting(SlackLocation::kind)
                .isEqualTo(kind);
        assertThat(SlackLocation.of(place)).map(SlackLocation::toPlace).contains(place);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "console:ops|top:1712345678.000100:U024BE7LH",
                "slack:|top:1712345678.000100:U024BE7LH",
                "slack:c024be91l|top:1712345678.000100:U024BE7LH",
                "slack:X024BE91L|top:1712345678.000100:U024BE7LH",
                "'slack:C024BE91L '|top:1712345678.000100:U024BE7LH",
                "slack:C024BE91L|''",
                "slack:C024BE91L|1712345678.000100",
                "slack:C024BE91L|top:1712345678.000100",
                "slack:C024BE91L|top:1712345678.000100:",
                "slack:C024BE91L|TOP:1712345678.000100:U024BE7LH",
                "slack:C024BE91L|at:1712345678.000100:U024BE7LH",
                "slack:C024BE91L|top:1712345678:U024BE7LH",
                "slack:C024BE91L|top:-1712345678.000100:U024BE7LH",
                "slack:C024BE91L|in:1712345678.000100:B024BE7LH",
                "slack:C024BE91L|in:1712345678.000100:U024BE7LH:",
                "slack:C024BE91L|in:1712345678.000100:U024BE7LH:U024BE7LJ",
                "slack:C024BE91L|cmd::U024BE7LH",
                "slack:C024BE91L|cmd:a b:U024BE7LH",
            })
    void anything_else_is_no_location(String room, String thread) {
        assertThat(SlackLocation.of(new Place(room, thread))).isEmpty();
    }

    @Test
    void ids_that_are_not_slacks_get_into_no_place() {
        assertThatThrownBy(() -> new SlackLocation(
                        "C024BE91L", SlackLocation.Kind.TOP, "1712345678.000100:U024BE7LJ", "U024BE7LH"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(
                        () -> new SlackLocation("C024BE91L", SlackLocation.Kind.COMMAND, "x".repeat(101), "U024BE7LH"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void answers_go_below_a_message_and_nowhere_in_particular_after_a_command() {
        assertThat(SlackLocation.atTopLevel("C024BE91L", "1.2", "U024BE7LH")
                        .orElseThrow()
                        .threadRoot())
                .contains("1.2");
        assertThat(SlackLocation.inThread("C024BE91L", "1.2", "U024BE7LH")
                        .orElseThrow()
                        .threadRoot())
                .contains("1.2");
        assertThat(SlackLocation.ofCommand("C024BE91L", "1.2", "U024BE7LH")
                        .orElseThrow()
                        .threadRoot())
                .isEmpty();
        assertThat(SlackLocation.atTopLevel("D024BE91L", "1.2", "U024BE7LH")
                        .orElseThrow()
                        .isDirect())
                .isTrue();
        assertThat(SlackLocation.atTopLevel("C024BE91L", "1.2", "U024BE7LH")
                        .orElseThrow()
                        .isDirect())
                .isFalse();
    }
}
