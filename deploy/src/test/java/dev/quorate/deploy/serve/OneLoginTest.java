package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.notice.RunSummary;
import dev.quorate.core.run.RunState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody who can use `sudo -u` or `su` is still one person.
final class OneLoginTest {
    private static final String TWO = "{changing: {approvals: 2}}";
    private static final String ASK = "restart member 10.0.1.2";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"alice", "alice2", "carol", "dave"})
    void nobody_votes_asks_or_resumes_as_somebody_else(String login) throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, "{}")) {
            var plan = bot.plan("alice", ASK);

            for (var text : List.of("approve " + plan, "deny " + plan + " because no", ASK, "resume", "retry")) {
                assertThat(bot.reply("bob, logged in as " + login, text).text())
                        .contains("You are logged in as " + login, "I go by the original login");
            }
            assertThat(bot.newestRun().votes()).isEmpty();
        }
    }

    @Test
    void a_login_that_is_nobodys_speaks_for_one_person_of_a_plan_and_is_on_record() throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, TWO)) {
            var plan = bot.plan("alice, logged in as ubuntu", ASK);

            assertThat(bot.reply("bob, logged in as ubuntu", "approve " + plan).text())
                    .contains("The login unix:ubuntu has already acted as alice");
            assertThat(bot.reply("bob, logged in as core", "approve " + plan).text())
                    .contains("counts");
            assertThat(bot.reply("carol, logged in as core", "approve " + plan).text())
                    .contains("The login unix:core has already acted as bob");
            assertThat(new RunSummary(bot.newestRun()).approvers()).isEqualTo("bob (logged in as core)");

            var run = bot.newestRun();
            assertThat(ApprovalEligibility.refuseSharedLogin(
                            run.request(), run.votes(), run.support(), "carol", "unix:carol, logged in as ubuntu"))
                    .isPresent();
        }
    }

    @Test
    void two_logins_of_one_person_are_one_vote() throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, TWO)) {
            var plan = bot.plan("bob", ASK);

            assertThat(bot.reply("alice2, logged in as alice", "approve " + plan)
                            .text())
                    .contains("counts");
            assertThat(bot.reply("alice", "approve " + plan).text()).contains("alice has voted already");
        }
    }

    @Test
    void a_plan_waits_under_the_rule_of_its_cluster_and_is_void_when_that_changes() throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, TWO)) {
            assertThat(bot.card("alice", ASK).request().rule().approvals()).isEqualTo(2);

            ConfiguredBot.restart(bot, folder, TWO);
            assertThat(bot.newestRun().state()).isEqualTo(RunState.WAITING);
            ConfiguredBot.restart(bot, folder, "{}");
            assertThat(bot.newestRun().state()).isEqualTo(RunState.VOID);
        }
    }
}
