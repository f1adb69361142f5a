package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.RunEvent;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each test does what the bot says, so that an offer that it would refuse fails the test.
class NextStepTest {
    private static final String WHY = " because it is down";

    private static String lastLine(String answer) {
        return answer.lines().toList().getLast().strip().replace("`", "");
    }

    private static String follows(TestBot bot, String command) throws InterruptedException {
        var told = bot.told();
        bot.runs(command);
        return bot.outcomeAfter(told).text();
    }

    @Test
    void two_wiped_members_of_five_are_replaced_in_one_plan() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(4);

            var step = lastLine(bot.answer("alice", "diagnose"));

            assertThat(step).isEqualTo("replace members 10.0.1.2,10.0.1.4");
            assertThat(follows(bot, step)).startsWith("done: ").contains("5 of 5 members");
        }
    }

    @Test
    void a_removal_that_leaves_two_members_has_a_note_that_says_how_the_third_returns() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            follows(bot, "remove member 10.0.1.3");

            var answer = bot.answer("alice", "diagnose");

            assertThat(answer).contains("Losing either one stops the cluster.");
            var add = answer.lines().map(String::strip).filter(line -> line.startsWith("add member"));
            assertThat(follows(bot, add.findFirst().orElseThrow()))
                    .startsWith("done: ")
                    .contains("3 of 3 members");
        }
    }

    @Test
    void the_member_that_only_needs_a_start_comes_before_a_replacement_that_it_would_block()
            throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.kill(4);

            var answer = bot.answer("alice", "diagnose");

            assertThat(lastLine(answer)).isEqualTo("start member 10.0.1.4");
            assertThat(answer).doesNotContain("replace member");
            assertThat(follows(bot, lastLine(answer))).startsWith("done: ");
            assertThat(lastLine(bot.answer("alice", "diagnose"))).isEqualTo("replace member 10.0.1.2");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"diagnose", "health", "recover cluster", "remove member 10.0.1.2" + WHY, "restart members" + WHY
            })
    void every_answer_about_a_lost_quorum_has_the_same_step(String words) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);

            assertThat(bot.answer("alice", words))
                    .contains("recover cluster from 10.0.1.1")
                    .doesNotContain("Ask `diagnose`");
        }
    }

    @Test
    void members_that_began_anew_have_no_data_although_they_are_only_stopped() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.comeBackAt(1, List.of(2, 3));
            List.of(2, 3).forEach(bot.cluster::kill);

            var answer = bot.answer("alice", "diagnose");

            assertThat(answer)
                    .contains("the data on 10.0.1.2 and 10.0.1.3 is gone")
                    .doesNotContain("start member");
            assertThat(lastLine(answer)).isEqualTo("recover cluster from 10.0.1.1");
            assertThat(follows(bot, lastLine(answer))).startsWith("done: ").contains("3 of 3 members");
        }
    }

    @Test
    void a_majority_that_is_away_gets_a_question_and_a_recovery_that_is_accepted() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            List.of(2, 3).forEach(bot.cluster::powerOff);

            var answer = bot.answer("alice", "diagnose");

            assertThat(answer)
                    .containsSubsequence(
                            "Can at least one of 10.0.1.2 and 10.0.1.3 be brought back online?",
                            "If so: Check the power",
                            "If not: ");
            assertThat(lastLine(answer)).isEqualTo("recover cluster from 10.0.1.1 lost 10.0.1.2,10.0.1.3");
            assertThat(follows(bot, lastLine(answer))).startsWith("done: ");
        }
    }

    @Test
    void a_restore_without_a_source_gets_the_whole_command() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.refusal("alice", "restore cluster")).contains("I have no snapshot of this cluster.");
            follows(bot, "save snapshot");

            assertThat(bot.refusal("alice", "restore cluster")).containsPattern("`restore cluster from \\S+\\.db`");
            assertThat(bot.refusal("alice", "recover cluster"))
                    .contains("has not lost its quorum")
                    .doesNotContain("`recover cluster from 10.");
        }
    }

    @Test
    void what_a_refusal_needs_comes_before_the_cure() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.install(2, new Version(3, 7, 4));

            assertThat(bot.answer("alice", "diagnose"))
                    .containsSubsequence(
                            "etcd 3.7.4 is installed on 10.0.1.2",
                            "Install 3.",
                            "When that is done",
                            "replace member 10.0.1.2");
        }
    }

    @Test
    void a_refusal_does_not_name_a_command_that_would_be_refused_too() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.powerOff(4);

            assertThat(bot.refusal("alice", "replace member 10.0.1.2" + WHY))
                    .doesNotContain("10.0.1.2,10.0.1.4")
                    .contains("Can 10.0.1.4 be brought back online?", "`remove member 10.0.1.4`");
        }
    }

    @Test
    void a_run_that_halts_for_a_host_asks_whether_it_comes_back_and_leaves_its_undo_out_at_once()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Start", () -> bot.cluster.powerOff(2));

            assertThat(follows(bot, "replace member 10.0.1.2"))
                    .containsSubsequence("Can 10.0.1.2 be brought back online?", "`retry ", "If not: ", "`abort ");
            for (var aborts = 0; aborts < 2; aborts++) {
                var told = bot.told();
                bot.says("bob", "abort");
                bot.outcomeAfter(told);
            }

            assertThat(bot.record())
                    .hasAtLeastOneElementOfType(RunEvent.Skipped.class)
                    .last()
                    .isInstanceOf(RunEvent.Closed.class);
            assertThat(bot.answer("alice", "diagnose"))
                    .contains("10.0.1.2 is missing from the cluster, because an earlier plan");
        }
    }

    @Test
    void a_survivor_that_dies_in_a_recovery_is_started_again_by_the_retry_that_is_advised()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            List.of(2, 3).forEach(bot.cluster::wipeMemberData);
            bot.interceptor.before("Add", () -> bot.cluster.kill(1));

            assertThat(follows(bot, "recover cluster from 10.0.1.1")).startsWith("needs a person: ");
            assertThat(bot.answer("alice", "diagnose"))
                    .containsSubsequence("It starts etcd on 10.0.1.1 again.", "retry ");

            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3 members");
        }
    }

    @Test
    void a_survivor_that_loses_its_data_in_a_recovery_is_not_started_again() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            List.of(2, 3).forEach(bot.cluster::wipeMemberData);
            bot.interceptor.before("Add", () -> {
                bot.cluster.wipeMemberData(1);
                bot.cluster.kill(1);
            });

            assertThat(follows(bot, "recover cluster from 10.0.1.1"))
                    .contains("etcd is down on 10.0.1.1 because its data is gone. I cannot plan a repair for that while"
                            + " plan ");

            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("needs a person: ");
            assertThat(bot.record()).noneMatch(RunEvent.Repeated.class::isInstance);
        }
    }

    @Test
    void two_members_that_still_have_data_are_replaced_in_one_plan() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            List.of(2, 4).forEach(bot.cluster::kill);

            assertThat(follows(bot, "replace member 10.0.1.2,10.0.1.4")).startsWith("done: ");
        }
    }

    @Test
    void a_recovery_from_the_lesser_copy_is_answered_with_the_whole_command_for_the_better_one()
            throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.kill(1);
            bot.cluster.write();
            List.of(3, 4, 5).forEach(bot.cluster::powerOff);
            bot.cluster.kill(2);

            assertThat(bot.refusal("alice", "recover cluster from 10.0.1.1 lost 10.0.1.3,10.0.1.4,10.0.1.5" + WHY))
                    .contains(
                            "10.0.1.2 has newer data than 10.0.1.1",
                            "Ask `recover cluster from 10.0.1.2 lost 10.0.1.3,10.0.1.4,10.0.1.5`.");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OTHER")
    void the_grammar_understands_each_command_that_can_be_advised(BotCommand.Verb verb) {
        var grammar = new Grammar(Runbooks.all());

        assertThat(Stream.of(
                        new BotCommand(verb, "", ""),
                        new BotCommand(verb, "abcdef12", ""),
                        new BotCommand(verb, "node4", "10.0.1.4")))
                .map(command -> grammar.parse(command.typed()))
                .anyMatch(parsed -> !(parsed instanceof ParsedCommand.NotUnderstood));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "free space",
                "start member a",
                "replace member a",
                "replace member a with b",
                "replace members a,b with c,d",
                "add member a at b",
                "add members a,b",
                "move member a to b",
                "recover cluster from a lost b,c",
                "restore cluster from latest"
            })
    void an_advised_command_is_planned_as_the_typed_one(String typed) {
        var planRequest = (ParsedCommand.PlanRequest) new Grammar(Runbooks.all()).parse(typed);
        var command = BotCommand.parse(typed);

        assertThat(command.typed()).isEqualTo(typed);
        assertThat(Runbooks.all())
                .filteredOn(runbook -> runbook.phrase().head().equals(command.phraseStart()))
                .singleElement()
                .satisfies(runbook -> {
                    assertThat(runbook.name()).isEqualTo(planRequest.runbook());
                    assertThat(Grammar.fillSlots(runbook.phrase(), command)).isEqualTo(planRequest.slots());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"diagnose", "health"})
    void beside_a_halted_run_an_answer_says_why_it_halted(String question) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Start", () -> bot.cluster.powerOff(2));
            var cause = follows(bot, "replace member 10.0.1.2")
                    .lines()
                    .findFirst()
                    .orElseThrow()
                    .replace("needs a person: ", "");

            assertThat(cause).contains("10.0.1.2");
            assertThat(bot.answer("alice", question))
                    .containsSubsequence("has halted", cause, "Can 10.0.1.2 be brought back online?");
        }
    }
}
