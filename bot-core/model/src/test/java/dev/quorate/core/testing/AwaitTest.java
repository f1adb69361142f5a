package dev.quorate.core.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class AwaitTest {
    @Test
    void a_wait_ends_with_the_first_poll_that_succeeds() {
        var polls = new AtomicInteger();
        Await.until("the third poll", () -> polls.incrementAndGet() >= 3);
        assertThat(polls).hasValue(3);
    }

    @Test
    void what_never_happens_fails_with_its_name() {
        var brief = Duration.ofMillis(10);
        assertThatThrownBy(() -> Await.poll("a leader", brief, brief, Optional::empty))
                .isInstanceOf(AssertionError.class)
                .hasMessage("did not see within 0 s: a leader");
    }

    @Test
    void a_poll_that_throws_is_not_repeated() {
        var polls = new AtomicInteger();
        assertThatThrownBy(() -> Await.until("a file", () -> {
                    throw new IOException("poll " + polls.incrementAndGet());
                }))
                .hasRootCauseMessage("poll 1");
    }

    @Test
    void an_interrupt_ends_the_wait() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Await.until("a leader", () -> false)).hasMessageStartingWith("interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }
}
