package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.text.Amounts;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationParserTest {
    @ParameterizedTest
    @CsvSource({
        "1d,P1D",
        "6 hours,PT6H",
        "1h30m,PT90M",
        "1.5h,PT90M",
        "1w,P7D",
        "6H,PT6H",
        "30M,PT30M",
        "5M,PT5M",
        "1H1M,PT61M",
        "1 Min,PT1M"
    })
    void a_duration_is_read_and_said_back(String text, Duration meant) {
        assertThat(DurationParser.parse(text)).contains(meant);
        assertThat(DurationParser.parse(Amounts.inWords(meant))).contains(meant);
        assertThat(QuietParser.parse(CommandWords.of("prod for " + text))).isInstanceOf(ParsedCommand.Quiet.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "15", "1h30", "-1h", "500ms", "1 month", "1,5h", "99999999999999999999d"})
    void nothing_is_guessed(String text) {
        assertThat(DurationParser.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1M", "3 M", "prod 12M"})
    void what_may_be_months_is_refused(String text) {
        assertThat(QuietParser.parse(CommandWords.of(text)).toString()).contains("minutes or months");
    }
}
