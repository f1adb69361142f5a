package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A run loses the quorum that it needs.
class BlockedRunTest {
    private static final Duration WHOLE_WAIT = Duration.ofMinutes(5);

    private final TestBot bot = new TestBot(5);

    @AfterEach
    void close() {
        bot.close();
    }

    /// Returns how long the run has taken to halt.
    private Duration replaceWhile(PortInterceptor.Interference fault) throws InterruptedException {
        bot.leads(1);
        bot.cluster.wipeMemberData(5);
        bot.interceptor.before("WriteDropIn", fault);
        var began = bot.clock.elapsed();
        bot.runs("replace member 10.0.1.5");
        bot.awaits(RunState.NEEDS_PERSON);
        return bot.clock.elapsed().minus(began);
    }

    @Test
    void it_does_not_wait_for_members_that_have_lost_their_data() throws InterruptedException {
        assertThat(replaceWhile(() -> List.of(2, 3).forEach(bot.cluster::wipeMemberData)))
                .isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void it_gives_stopped_members_half_a_minute_and_its_abort_names_the_repair() throws InterruptedException {
        assertThat(replaceWhile(() -> List.of(2, 3).forEach(bot.cluster::kill)))
                .isBetween(Duration.ofSeconds(30), Duration.ofMinutes(1));
        assertThat(bot.answer("alice", "diagnose")).contains("abort it first");

        // No learner can be removed without a quorum, so the rollback has to skip that.
        var told = bot.told();
        bot.says("alice", "abort");
        assertThat(bot.outcomeAfter(told).text()).contains("Abort again");
        bot.says("alice", "abort");

        assertThat(bot.awaits(RunState.FAILED).text()).contains("`start member 10.0.1.");
    }

    @Test
    void it_waits_for_hosts_that_may_be_rebooting() throws InterruptedException {
        assertThat(replaceWhile(() -> List.of(2, 3).forEach(bot.cluster::powerOff)))
                .isGreaterThan(WHOLE_WAIT);
    }
}
