package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.chat.Backoff;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BackoffTest {
    @Test
    void the_pause_doubles_and_then_stays_at_the_longest_however_long_the_outage() {
        var backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));
        assertThat(Stream.of(1, 2, 4, 5, 65, Integer.MAX_VALUE).map(backoff::pauseAfter))
                .map(Duration::toSeconds)
                .containsExactly(1L, 2L, 8L, 15L, 15L, 15L);
    }
}
