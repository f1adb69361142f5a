package dev.quorate.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AmountsTest {
    @ParameterizedTest
    @CsvSource({
        "PT0S, 0 s, less than a second, 0 seconds",
        "PT0.34S, 340 ms, less than a second, 0 seconds",
        "PT1S, 1 s, 1 second, 1 second",
        "PT10.24S, 10.2 s, 10 seconds, 10 seconds",
        "PT1M59S, 1 min 59 s, 119 seconds, 1 minute 59 seconds",
        "PT1H30M, 1 h 30 min, 90 minutes, 1 hour 30 minutes",
        "PT47H, 47 h 0 min, 47 hours, 1 day 23 hours",
        "P10D, 240 h 0 min, 10 days, 10 days"
    })
    void a_time_is_written_as_measured_roughly_or_exactly(Duration time, String measured, String rough, String exact) {
        assertThat(List.of(Amounts.duration(time), Amounts.roughly(time), Amounts.inWords(time)))
                .containsExactly(measured, rough, exact);
    }

    @Test
    void a_clock_that_was_set_back_gives_no_negative_time() {
        assertThat(Amounts.duration(Duration.ofMillis(-1500))).isEqualTo("0 s");
    }

    @ParameterizedTest
    @CsvSource({"20480, 20 KiB", "1048576, 1 MiB", "2147483648, 2.0 GiB"})
    void a_size_has_the_largest_unit_that_fits(long bytes, String text) {
        assertThat(Amounts.bytes(bytes)).isEqualTo(text);
    }

    @Test
    void only_one_is_singular() {
        assertThat(List.of(Amounts.count(0, "key"), Amounts.count(1, "key"), Amounts.count(2, "copy", "copies")))
                .containsExactly("0 keys", "1 key", "2 copies");
    }

    @Test
    void the_last_item_of_a_list_follows_an_and() {
        assertThat(Amounts.list(List.of("a"))).isEqualTo("a");
        assertThat(Amounts.list(List.of("a", "b", "c"))).isEqualTo("a, b and c");
    }
}
