package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Text that starts like a command but is not one is answered as a command. Other text is conversation among the
/// people in a room. Also tests where a command ends: at its clauses and at the maximum line length.
final class AlmostCommandsTest {
    private record Named(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new AssertionError("the grammar plans nothing");
        }
    }

    private static final Grammar GRAMMAR = new Grammar(List.of(
            new Named("replace-member", Phrase.of("replace member X:MEMBER"), "replace a failed member"),
            new Named("add-member", Phrase.of("add member NAME:NAME at ADDRESS:ADDRESS"), "add one"),
            new Named("recover", Phrase.of("recover cluster from X:MEMBER [lost Y,Z:MEMBERS]"), "after a disaster")));

    private static ParsedCommand.NotUnderstood refused(String line) {
        return (ParsedCommand.NotUnderstood) GRAMMAR.parse(line);
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "approve",
                "approve 7f3a now",
                "approve 7f3a?",
                "approve xyz1",
                "deny 7f3a",
                "stop now",
                "stpo",
                "abrot!",
                "health node2",
                "preview",
                "preview health",
                "replace member",
                "replace member a b",
                "replace member $(id)",
                "add member node4 to 10.0.1.4"
            })
    void what_begins_as_a_command_does_is_one_that_went_wrong(String line) {
        assertThat(refused(line).command()).isTrue();
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "",
                "  ",
                "good morning",
                "good morning; all is well!",
                "replacement",
                "aprove 7f3a",
                "helth",
                "stpo it",
                "abort?",
                "resume?"
            })
    void what_does_not_is_talk(String line) {
        assertThat(refused(line).command()).isFalse();
    }

    @Test
    void neither_nothing_nor_a_cluster_alone_is_understood() {
        assertThat(refused(" ").refusal().why()).isEqualTo("I did not understand that.");
        assertThat(refused("on prod-eu").refusal().why()).isEqualTo("I did not understand that.");
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "recover cluster from node1 lost",
                "recover cluster from node1 without node2",
                "add member node4",
                "add member node4 at",
                "add member node4 to 10.0.1.4"
            })
    void half_a_command_is_shown_whole(String line) {
        var refusal = refused(line).refusal();
        assertThat(refusal.why()).endsWith("is not complete.");
        assertThat(refusal.instead())
                .isIn("Say `recover cluster from X [lost Y,Z]`.", "Say `add member NAME at ADDRESS`.");
    }

    @Test
    void a_clause_takes_all_words_after_it_and_may_be_left_out() {
        assertThat(GRAMMAR.parse("recover cluster from node1 LOST node2, node3 because it burns"))
                .isEqualTo(recovery(
                        Map.of(
                                "X",
                                member("node1"),
                                "Y,Z",
                                new Ask.ForMembers(List.of(new Target("node2"), new Target("node3")))),
                        Optional.of("it burns")));
        assertThat(GRAMMAR.parse("recover cluster from node1"))
                .isEqualTo(recovery(Map.of("X", member("node1")), Optional.empty()));
    }

    private static ParsedCommand recovery(Map<String, Ask.Argument> slots, Optional<String> reason) {
        return new ParsedCommand.PlanRequest("recover", Optional.empty(), slots, reason, false);
    }

    private static Ask.Argument member(String word) {
        return new Ask.ForMember(new Target(word));
    }

    @Test
    void a_digest_may_have_zeros_and_four_characters_are_enough() {
        assertThat(GRAMMAR.parse("approve 0a00"))
                .isEqualTo(new ParsedCommand.Approve("0a00", Optional.empty(), Optional.empty()));
        assertThat(refused("approve 0a0").refusal().instead()).contains("at least 4");
    }

    @Test
    void help_is_asked_about_a_command_of_several_words() {
        assertThat(GRAMMAR.parse("help replace member"))
                .isEqualTo(new ParsedCommand.BotQuestion(
                        ParsedCommand.QuestionKind.HELP, Optional.empty(), "replace member"));
    }

    @Test
    void help_says_what_x_is_where_a_command_asks_for_a_plan_and_lines_the_summaries_up() {
        assertThat(GRAMMAR.help("re").lines())
                .containsSequence(
                        "replace member X                   replace a failed member",
                        "recover cluster from X [lost Y,Z]  after a disaster")
                .endsWith("Add `on CLUSTER` to choose a cluster, and `because REASON` to say" + " why.");
        assertThat(GRAMMAR.help("replace").lines()).contains("X is a member's address, host name, name or hex id.");
        assertThat(GRAMMAR.help("all").lines()).contains("X is a member's address, host name, name or hex id.");
        assertThat(GRAMMAR.help("health").lines()).hasSize(1);
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(strings = {"x", "go", "zz", "it", "tspo"})
    void neither_a_letter_or_two_nor_a_short_word_with_two_mistakes_is_a_near_miss(String line) {
        assertThat(refused(line).refusal().instead())
                .doesNotContain("Did you mean")
                .contains("`help`");
    }

    @Test
    void a_line_is_taken_whole_or_refused() {
        var start = "deny 7f3a because ";
        var most = "x".repeat(2_000 - start.length());
        assertThat(reason(start + most)).isEqualTo(most);
        assertThat(GRAMMAR.parse(start + most + "x"))
                .isInstanceOf(ParsedCommand.NotUnderstood.class)
                .asString()
                .contains("longer than 2000");
    }

    private static String reason(String line) {
        return ((ParsedCommand.Deny) GRAMMAR.parse(line)).reason();
    }
}
