package dev.quorate.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AnsiSequencesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u001b[1;31m",
                "\u009b2J",
                "\u001b]0;title\u0007",
                "\u001bPdata\u001b\\",
                "\u009d8;;link\u009c",
                "\u001b(B"
            })
    void a_whole_sequence_is_removed(String sequence) {
        assertThat(AnsiSequences.removeFrom("a" + sequence + "b")).isEqualTo("ab");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u001b", "\u001b[1;31", "\u001b]0;the rest of the line", "\u009dthe rest of the line"})
    void an_unterminated_sequence_hides_nothing(String text) {
        assertThat(AnsiSequences.removeFrom(text)).isEqualTo(text);
    }

    @Test
    void a_control_string_with_another_opener_in_it_does_not_split_a_secret() {
        assertThat(AnsiSequences.removeFrom("s3c\u001b]a\u009db\u0007ret")).isEqualTo("s3cret");
    }

    @Test
    void a_sequence_after_an_unterminated_one_is_removed() {
        assertThat(AnsiSequences.removeFrom("\u009d$1s3c\u009b0mr\u001b[0met")).isEqualTo("\u009d$1s3cret");
    }

    @Test
    void a_long_sequence_overflows_no_stack() {
        var digits = "1".repeat(200_000);
        assertThat(AnsiSequences.removeFrom("\u001b[" + digits + "m\u001b]" + digits + "\u0007"))
                .isEmpty();
    }
}
