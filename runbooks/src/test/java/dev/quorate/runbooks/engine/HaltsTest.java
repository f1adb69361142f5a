package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

/// A halted run says why, and offers what can work.
class HaltsTest {
    private static final String REPLACE = "replace member 10.0.1.2";

    private static String after(TestBot bot, String order) throws InterruptedException {
        var told = bot.told();
        bot.says("bob", order);
        return bot.outcomeAfter(told).text();
    }

    @Test
    void a_start_that_fails_is_explained_by_the_log_and_retry_starts_a_unit_that_has_ended()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(2));
            bot.runs(REPLACE);
            assertThat(bot.outcome().text())
                    .contains("The log on 10.0.1.2 says: \"etcd2.service: Main process exited, code=exited, status=1")
                    .endsWith("\nWhen you have fixed the cause, say `retry`.");

            bot.cluster.kill(2);
            bot.cluster.repairEtcd(2);

            assertThat(after(bot, "retry")).startsWith("done");
        }
    }

    @Test
    void retry_is_not_offered_where_it_cannot_work_and_says_why_if_typed() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Promote", () -> bot.cluster.corrupt(3));
            bot.runs(REPLACE);
            var halt = bot.outcome().text();
            assertThat(halt)
                    .contains("Retrying will not help")
                    .doesNotContain("`retry`")
                    .endsWith("\nSay `abort`.");

            assertThat(after(bot, "retry")).isEqualTo(halt);
        }
    }
}
