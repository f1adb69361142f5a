package dev.quorate.core.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LongDeadlinesTest {

    private static final Duration SHORT = Duration.ofMillis(300);

    private final Duration ofField = NetworkDeadline.of(SHORT);

    @Test
    void an_ordinary_test_and_its_fields_get_the_long_deadline() {
        assertThat(NetworkDeadline.of(SHORT)).isEqualTo(ofField).isEqualTo(Await.DEADLINE);
    }

    @Test
    @RealDeadlines
    void a_test_of_a_deadline_and_its_fields_keep_the_short_one() {
        assertThat(NetworkDeadline.of(SHORT)).isEqualTo(ofField).isEqualTo(SHORT);
    }

    @Test
    void one_call_keeps_the_short_one_and_its_failure_leaves_the_long_one() {
        assertThat(LongDeadlines.except(() -> NetworkDeadline.of(SHORT))).isEqualTo(SHORT);
        assertThatThrownBy(() -> LongDeadlines.except(() -> {
                    throw new IOException("timed out");
                }))
                .hasMessage("timed out");
        assertThat(NetworkDeadline.of(SHORT)).isEqualTo(Await.DEADLINE);
    }

    @Test
    void a_longer_deadline_and_one_that_has_passed_stay_as_they_are() {
        assertThat(NetworkDeadline.of(Duration.ofDays(1))).hasDays(1);
        assertThat(NetworkDeadline.of(Duration.ZERO)).isZero();
    }

    @Test
    void outside_the_tests_no_deadline_changes() {
        System.clearProperty(NetworkDeadline.MINIMUM_PROPERTY);

        assertThat(NetworkDeadline.of(SHORT)).isEqualTo(SHORT);
    }
}
