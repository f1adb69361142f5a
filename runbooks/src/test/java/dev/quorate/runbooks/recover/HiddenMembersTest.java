package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Members that are well and that only the bot cannot reach, while clients write.
class HiddenMembersTest {
    private static final String WHY = " because it does not answer";

    private static TestBot busy(String... hidden) {
        var bot = new TestBot(3);
        bot.interceptor.hidden.addAll(List.of(hidden));
        bot.interceptor.beforeReading = bot.cluster::write;
        return bot;
    }

    @Test
    void files_that_are_read_after_the_cluster_hold_nothing_that_it_lacks() throws InterruptedException {
        for (var host : List.of("10.0.1.1", "10.0.1.2", "10.0.1.3")) {
            try (var bot = busy(host)) {
                assertThat(bot.answer("bob", "health")).doesNotContain("lacks", "recover cluster");
                assertThat(bot.answer("bob", "restart member " + host + WHY)).doesNotContain("cluster lacks:");
                assertThat(bot.refusal("bob", "recover cluster from " + host + WHY))
                        .contains("has not lost its quorum");
            }
        }
    }

    @Test
    void a_busy_cluster_that_is_hidden_as_a_whole_is_left_alone() throws InterruptedException {
        try (var bot = busy("10.0.1.1", "10.0.1.2", "10.0.1.3")) {
            assertThat(bot.answer("bob", "health")).contains("has a quorum").doesNotContain("recover cluster");
            for (var host : bot.interceptor.hidden) {
                assertThat(bot.refusal("bob", "recover cluster from " + host + WHY))
                        .contains("but I cannot reach it", "Do not stop any member.");
            }
        }
    }

    @Test
    void of_a_quiet_one_the_refusal_asks_first_whether_it_is_only_hidden() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.interceptor.hidden.addAll(List.of("10.0.1.1", "10.0.1.2", "10.0.1.3"));

            assertThat(bot.refusal("bob", "recover cluster from 10.0.1.2" + WHY))
                    .contains("First run `etcdctl endpoint health` on 10.0.1.1.");
        }
    }
}
