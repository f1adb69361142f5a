package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The messages of a run say only what applies to its state.
class RunMessagesTest {
    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void abort_is_not_said_to_start_a_member_that_the_run_has_started() throws InterruptedException {
        assertThat(stopAt("Start", "restart member 10.0.1.2"))
                .contains("`abort` will check that etcd runs on 10.0.1.2, and start it only if it is down");
    }

    @Test
    void abort_is_said_to_start_a_member_that_the_run_has_stopped() throws InterruptedException {
        assertThat(stopAt("StopMember", "restart member 10.0.1.2")).contains("`abort` will start etcd on 10.0.1.2");
    }

    @Test
    void advice_during_a_rollback_does_not_offer_to_continue_the_plan() throws InterruptedException {
        var _ = stopAt("StopMember", "restart member 10.0.1.2");
        bot.cluster.powerOff(2);
        bot.says("bob", "abort");
        bot.awaits(RunState.NEEDS_PERSON);

        assertThat(bot.answer("alice", "diagnose"))
                .contains(
                        "was aborted, and its rollback has halted",
                        "Then continue the rollback.",
                        "Abort again to skip")
                .doesNotContain("continue the plan", "Abort the plan");
    }

    private String stopAt(String action, String command) throws InterruptedException {
        var plan = bot.plan(command);
        bot.interceptor.before(action, () -> bot.stops("bob"));
        bot.approve(plan);
        return bot.awaits(RunState.STOPPED).text();
    }
}
