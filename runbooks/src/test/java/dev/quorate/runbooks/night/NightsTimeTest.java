package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NightsTimeTest {
    @ParameterizedTest
    @CsvSource({"0, 0, true", "1, 300, true", "1, 301, false", "1, 900, false", "99, 594, true", "99, 595, false"})
    void another_night_begins_if_an_average_one_fits_into_ten_minutes(int played, int seconds, boolean begins) {
        var nights = Nights.of(new String[] {"folder", "1", "1000", "10", "no"});
        assertThat(nights.hasTimeAfter(played, Duration.ofSeconds(seconds))).isEqualTo(begins);
    }
}
