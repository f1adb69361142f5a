package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.KnownNames;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.OutboxBot;
import dev.quorate.runbooks.stage.TestBot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What the bot offers when it is not sure, or is asked for help. The data of 10.0.1.2 is gone.
final class OffersTest {
    @AutoClose
    private final OutboxBot room = new OutboxBot();

    private record Unlisted(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new AssertionError("informal words plan nothing");
        }
    }

    private Notice.Offered offer(String who, String words) throws InterruptedException {
        return (Notice.Offered) room.reply(who, words);
    }

    private static List<String> listedCommands(Notice notice) {
        return notice.text()
                .lines()
                .filter(line -> line.startsWith("`"))
                .map(line -> line.split("`", -1)[1])
                .toList();
    }

    @Test
    void unknown_words_get_the_state_and_three_commands_as_lines_and_as_buttons() throws InterruptedException {
        var offered = offer("bob", "xyzzy plugh");

        assertThat(offered.text()).startsWith("prod-eu is degraded").hasLineCount(5);
        assertThat(offered.commands())
                .containsExactly("diagnose", "replace member 10.0.1.2", "explain clients")
                .isEqualTo(listedCommands(offered));
        assertThat(room.journal.runs()).isEmpty();
    }

    @Test
    void the_words_rank_before_the_situation() throws InterruptedException {
        assertThat(offer("bob", "need cause and duration for the postmortem doc")
                        .commands())
                .hasSize(3)
                .containsExactlyInAnyOrder("postmortem", "explain time", "explain cause");
    }

    @Test
    void a_message_that_names_a_key_is_offered_its_changes_also_beside_a_diagnosis() throws InterruptedException {
        assertThat(offer("bob", "who touched /app/config?").commands()).startsWith("changes /app/config");
        assertThat(room.reply("bob", "etcd is down, patroni cannot read /service/pg/leader")
                        .text())
                .contains("because its data is gone", "`changes /service/pg/leader`");
    }

    @Test
    void a_plan_that_would_be_refused_is_not_offered_and_the_warning_comes_first() throws InterruptedException {
        var words = "xyzzy plugh frobnicate quux defrag 10.0.1.3";
        var offered = offer("bob", words);

        assertThat(offered.text()).startsWith("Do not reboot, restart or stop ");
        assertThat(offered.commands()).hasSize(3).noneMatch(command -> command.startsWith("defragment"));
        try (var healthy = new TestBot(3)) {
            assertThat(healthy.refusal("bob", "xyzzy plugh frobnicate quux restart 10.0.1.3"))
                    .startsWith("prod-eu is healthy")
                    .contains("`restart member 10.0.1.3`");
        }
    }

    @Test
    void a_request_for_quiet_does_not_hide_the_warning_against_a_reboot() throws InterruptedException {
        assertThat(room.reply("bob", "mute alerts for two hours, we're rebooting the hosts")
                        .text())
                .startsWith("Do not reboot, restart or stop ")
                .contains("`quiet 2h`");
    }

    @Test
    void a_recovery_is_never_offered_without_its_diagnosis() throws InterruptedException {
        room.cluster.wipeMemberData(3);

        assertThat(room.reply("bob", "diagnose").text()).contains("recover cluster from");
        assertThat(room.reply("bob", "explain resources").text())
                .containsSubsequence("The quorum cannot return by itself", "will be lost", "recover cluster from");
        for (var words : List.of("xyzzy", "help")) {
            assertThat(room.reply("bob", words).text()).contains("`diagnose`").doesNotContain("recover cluster from");
        }
    }

    @Test
    void help_has_eight_commands_that_follow_the_situation_and_the_person() throws InterruptedException {
        assertThat(listedCommands(offer("bob", "help"))).hasSize(8).contains("replace member 10.0.1.2", "ack");
        var plan = room.plan();
        assertThat(listedCommands(offer("bob", "help")))
                .hasSize(8)
                .contains("approve " + plan)
                .doesNotContain("replace member 10.0.1.2");
        assertThat(listedCommands(offer("alice", "help")))
                .contains("withdraw " + plan)
                .doesNotContain("approve " + plan);
        assertThat(room.reply("mallory", "help", Addressing.PRIVATE).text()).doesNotContain(plan, "10.0.1.");

        var running = new CompletableFuture<Notice.Offered>();
        room.interceptor.before("Fence", () -> running.complete(offer("carol", "help")));
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.DONE);
        assertThat(listedCommands(running.resultNow())).hasSize(8).contains("stop " + plan);
        assertThat(running.resultNow().commands()).doesNotContain("stop " + plan);
        assertThat(listedCommands(offer("bob", "help"))).hasSize(8).contains("postmortem");
    }

    @Test
    void only_those_whose_vote_would_count_are_named_as_approvers() throws InterruptedException {
        room.groups.put("dave", Set.of("web"));
        room.rule = TestBot.approvals(2);
        room.dies();
        room.returns();
        var plan = room.plan();

        var named = room.reply("dave", "approvers");
        assertThat(named.text()).contains(": bob, carol can approve this plan");
        assertThat(named.audience()).isEqualTo(Notice.Audience.CONFIDENTIAL);
        assertThat(room.reply("dave", "who can approve this?").text())
                .contains("`approvers`")
                .doesNotContain("carol");
        room.reply("bob", "approve " + plan);
        assertThat(room.reply("dave", "approvers").text()).contains(": carol can approve this plan", "1 more approval");
        assertThat(room.reply("mallory", "approvers").text())
                .contains("etcd-oncall")
                .doesNotContain("carol");
    }

    @Test
    void a_remark_that_may_object_is_not_taken_for_a_question() throws InterruptedException {
        var plan = room.plan();

        assertThat(room.reply("bob", "the risk is unacceptable").text()).contains("`deny " + plan);
    }

    @Test
    void a_new_command_is_found_by_its_help_alone() {
        var added = new Unlisted("revoke", Phrase.of("revoke leases"), "end the sessions of vanished consumers");
        var grammar = new Grammar(
                Stream.concat(Runbooks.all().stream(), Stream.of(added)).toList());
        var parser = new FreeTextParser(grammar, new KnownNames(List.of(), List.of(), () -> false));
        var words = "something about old consumer sessions perhaps";

        assertThat(parser.interpret(grammar.parse(words), words))
                .isInstanceOfSatisfying(
                        ParsedCommand.Unsure.class,
                        unsure -> assertThat(unsure.candidates()).contains("revoke leases"));
        assertThat(grammar.help("all")).contains("Other:\nrevoke leases");
    }

    @Test
    void each_line_of_examples_belongs_to_a_command_and_each_command_has_a_subject() throws IOException {
        var grammar = new Grammar(Runbooks.all());
        try (var file = Objects.requireNonNull(Grammar.class.getResourceAsStream("examples.txt"))) {
            var names = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("[a-z].*"))
                    .map(line -> line.split(":", 2)[0]);
            assertThat(names)
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(
                                    (grammar.help("all") + "\n" + grammar.help(name.split(" ", 2)[0])).lines())
                            .anyMatch(line -> line.startsWith(name + " ")));
        }
        assertThat(grammar.help("all")).doesNotContain("Other:");
    }
}
