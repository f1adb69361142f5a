package dev.quorate.chat.console.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.console.ConsoleProtocol;
import org.junit.jupiter.api.Test;

final class StepStatusLineTest {
    private static final long SECOND = 1_000_000_000L;

    private final StepStatusLine step = new StepStatusLine();

    private void hears(String kind, String state, String text) {
        step.accept(
                new ChatLine(ConsoleProtocol.newObject()
                        .put("kind", kind)
                        .put("run", "r1")
                        .put("step", 8)
                        .put("state", state)
                        .put("text", text)),
                0);
    }

    @Test
    void the_line_says_how_far_a_long_step_has_got() {
        hears("step", "started", "... step 8 of 15: Start etcd2.service");
        hears("card", "running", "plan 7f3a91c2 is running: what the step before has proven");
        assertThat(step.statusText(3 * SECOND)).contains("step 8, 3 s");
        hears("card", "running", "plan 7f3a91c2 is running: 412 MiB of 1.3 GiB have arrived");
        assertThat(step.statusText(9 * SECOND)).contains("step 8, 9 s; 412 MiB of 1.3 GiB have arrived");
        hears("step", "verified", "ok  step 8 of 15: it answers");
        assertThat(step.statusText(9 * SECOND)).isEmpty();
    }
}
