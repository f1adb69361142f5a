package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.Story;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A later plan gets past whatever an earlier one has left on a host.
class LeftoversTest {
    private static final String REPLACE = "replace member 10.0.1.2";
    private static final String ADD = "add member node2 at 10.0.1.2";

    private static String run(TestBot bot, String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return bot.outcomeAfter(told).text();
    }

    private static String abort(TestBot bot) throws InterruptedException {
        var told = bot.told();
        bot.says("bob", "abort");
        return bot.outcomeAfter(told).text();
    }

    private static String abortedAfter(String action, TestBot bot, String ask) throws InterruptedException {
        bot.interceptor.before(action, () -> bot.stops("bob"));
        assertThat(run(bot, ask)).startsWith("stopped");
        return abort(bot);
    }

    @Test
    void a_removed_member_can_be_added_again() throws InterruptedException {
        try (var bot = new TestBot(4)) {
            assertThat(run(bot, "remove member 10.0.1.2")).startsWith("done");
            assertThat(run(bot, ADD)).startsWith("done: add member").contains("4 of 4 members");
        }
    }

    @Test
    void a_member_moves_there_and_back() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 1))) {
            assertThat(run(bot, "move member 10.0.1.2 to 10.0.1.4")).startsWith("done");
            bot.clock.pause(Duration.ofSeconds(5));
            assertThat(run(bot, "move member 10.0.1.4 to 10.0.1.2")).startsWith("done: move member");
        }
    }

    @Test
    void an_aborted_replacement_is_finished_by_the_command_that_it_names() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            var aborted = abortedAfter("Start", bot, REPLACE);
            assertThat(aborted).contains("10.0.1.2 is no longer a member", "ask `add member ");
            var named = aborted.replaceFirst("(?s).*ask `(add member [^`]+)`.*", "$1");
            assertThat(run(bot, named)).startsWith("done: add member 10.0.1.2 in prod-eu. Now 3 of 3 members");
        }
    }

    @Test
    void a_mask_and_the_log_of_the_removed_member_are_cleared_by_visible_steps() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            assertThat(abortedAfter("Remove", bot, REPLACE)).startsWith("aborted");
            assertThat(run(bot, ADD))
                    .startsWith("done: clean up after an unfinished plan on 10.0.1.2")
                    .contains("say `ask again ");
            assertThat(run(bot, ADD))
                    .startsWith("done: add member")
                    .contains("The old data of 10.0.1.2 is kept as a backup in");
        }
    }

    @Test
    void a_recovery_gets_past_the_masks_of_an_earlier_one() throws InterruptedException {
        try (var bot = Story.RECOVER_LONE_SURVIVOR.begin()) {
            var ask = "recover cluster from 10.0.1.1";
            assertThat(abortedAfter("Add", bot, ask)).startsWith("aborted");
            bot.cluster.kill(1);
            assertThat(run(bot, ask)).startsWith("done: clean up after an unfinished plan on 10.0.1.2, 10.0.1.3");
            assertThat(run(bot, ask)).startsWith("done: ").doesNotContain("clean up after");
        }
    }

    @Test
    void a_learner_that_an_abort_has_left_is_promoted_and_its_drop_in_is_cleared_later() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Start", () -> bot.stops("bob"));
            assertThat(run(bot, REPLACE)).startsWith("stopped");
            bot.cluster.freeze(1);
            bot.cluster.unreachable(2);
            var end = abort(bot);
            while (end.startsWith("needs a person")) {
                end = abort(bot);
            }
            bot.cluster.thaw(1);
            bot.cluster.powerOn(2);
            bot.cluster.leave(2, "/run/systemd/system/etcd2.service.d/zz-quorate-1.conf", "[Service]\n");

            assertThat(run(bot, REPLACE)).startsWith("done: promote member 10.0.1.2");
            assertThat(run(bot, "restart member 10.0.1.2")).startsWith("done: clean up after an unfinished plan");
            assertThat(run(bot, "restart member 10.0.1.2")).startsWith("done: restart member");
        }
    }
}
