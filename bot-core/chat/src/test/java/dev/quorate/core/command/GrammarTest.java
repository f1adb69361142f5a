package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What typed words mean. The runbooks of this test plan nothing; only their phrases are read.
class GrammarTest {
    private record Named(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new AssertionError("the grammar plans nothing");
        }
    }

    static Grammar grammar() {
        return new Grammar(List.of(
                new Named("replace-member", Phrase.of("replace member X:MEMBER"), "replace a failed member"),
                new Named(
                        "move-member", Phrase.of("move member X:MEMBER to ADDRESS:ADDRESS"), "move it to a new host")));
    }

    static ParsedCommand parse(String line) {
        return grammar().parse(line);
    }

    private static ParsedCommand.PlanRequest replace(String word, Optional<String> reason, boolean preview) {
        return new ParsedCommand.PlanRequest(
                "replace-member", Optional.empty(), Map.of("X", new Ask.ForMember(new Target(word))), reason, preview);
    }

    /// Returns each help line with its slots filled. An optional slot is filled once and omitted once.
    static Stream<String> phrases() {
        return grammar()
                .help("all")
                .lines()
                .filter(line -> line.contains("  "))
                .map(line -> line.substring(0, line.indexOf("  ")))
                .flatMap(usage -> Stream.of(usage, usage.replaceAll(" ?\\[[A-Z]+]", "")))
                .distinct()
                .map(usage -> usage.replace("preview COMMAND", "preview replace member X")
                        .replace("[COMMAND]", "approve")
                        .replace("[step N]", "step 3")
                        .replace("[SINCE]", "30m")
                        .replace("[RUN]", "7f3a91c2")
                        .replace("[PLAN]", "7f3a91c2")
                        .replace("REASON", "I say so")
                        .replace("TIME", "2h")
                        .replace("PLAN", "7f3a91c2")
                        .replace("ADDRESS", "10.0.1.9")
                        .replace("X", "10.0.1.2"));
    }

    @ParameterizedTest(name = "`{0}` is understood, as help promises")
    @MethodSource("phrases")
    void every_phrase_of_help_parses(String line) {
        assertThat(parse(line)).isNotInstanceOf(ParsedCommand.NotUnderstood.class);
        assertThat(parse("  " + line.replace(" ", " \t ") + "  "))
                .as("with blanks")
                .isEqualTo(parse(line.replace("I say so", "I \t say \t so")));
    }

    @Test
    void help_shows_all_commands_and_help_for_one_shows_that_one() {
        assertThat(phrases()
                        .map(line -> line.substring(0, line.indexOf(' ') < 0 ? line.length() : line.indexOf(' ')))
                        .distinct())
                .containsExactlyInAnyOrder(
                        "changes",
                        "setting",
                        "replace",
                        "move",
                        "preview",
                        "approve",
                        "deny",
                        "withdraw",
                        "explain",
                        "recheck",
                        "ack",
                        "stop",
                        "resume",
                        "retry",
                        "abort",
                        "quiet",
                        "diagnose",
                        "health",
                        "members",
                        "status",
                        "brief",
                        "check",
                        "clusters",
                        "whoami",
                        "logs",
                        "snapshots",
                        "size",
                        "space",
                        "certificates",
                        "version",
                        "history",
                        "postmortem",
                        "approvers",
                        "page",
                        "help");
        assertThat(grammar().help("approve").lines())
                .containsExactly("approve PLAN  approve a plan that somebody else asked for");
        assertThat(grammar().help("aprove")).isEqualTo("There is no command `aprove`. Did you mean `approve PLAN`?");
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "check upgrade 3.6",
                "Check upgrade to 3.6.",
                "check upgrade to etcd 3.6",
            })
    void a_version_is_parsed_as_people_say_it(String line) {
        assertThat(parse(line))
                .isEqualTo(new ParsedCommand.BotQuestion(ParsedCommand.QuestionKind.UPGRADE, Optional.empty(), "3.6"));
    }

    @Test
    void a_check_of_an_upgrade_wants_one_version_and_may_name_a_cluster() {
        assertThat(parse("check upgrade v3.6.17 on prod-eu"))
                .isEqualTo(new ParsedCommand.BotQuestion(
                        ParsedCommand.QuestionKind.UPGRADE, Optional.of(new ClusterName("prod-eu")), "v3.6.17"));
        assertThat(parse("check upgrade")).isInstanceOf(ParsedCommand.NotUnderstood.class);
        assertThat(parse("check upgrade 3.5 3.6")).isInstanceOf(ParsedCommand.NotUnderstood.class);
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "replace member 10.0.1.2",
                "REPLACE MEMBER 10.0.1.2",
                "Replace  member\t10.0.1.2  ",
                "  rePlace member   10.0.1.2"
            })
    void case_and_blanks_do_not_matter(String line) {
        assertThat(parse(line)).isEqualTo(replace("10.0.1.2", Optional.empty(), false));
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {"stop!", "Stop.", "\"stop\"", "\u201cstop\u201d", "`stop`", "stop !", "stop \"\"", "stop \""})
    void whoever_shouts_stop_is_handled(String line) {
        assertThat(parse(line))
                .isEqualTo(
                        new ParsedCommand.RunControl(ParsedCommand.RunAction.STOP, Optional.empty(), Optional.empty()));
    }

    /// Hosts are given the way cards, alerts and phones write them.
    @ParameterizedTest(name = "`{0}` is {1}")
    @CsvSource(
            quoteCharacter = '~',
            value = {
                "http://10.0.1.2:2379, 10.0.1.2",
                "HTTPS://etcd2.prod/, etcd2.prod",
                "10.0.1.2:2380., 10.0.1.2",
                "10.0.1.2:12380, 10.0.1.2:12380",
                "`10.0.1.2`, 10.0.1.2",
                "\u201eNode2\u201c, Node2",
                "[fd00::2], fd00::2",
                "http://[fd00::2]:2379, fd00::2",
                "fd00::1:2380, fd00::1:2380",
                "fd00::, fd00::"
            })
    void a_host_is_found_in_what_somebody_has_copied(String word, String host) {
        assertThat(parse("replace member " + word)).isEqualTo(replace(host, Optional.empty(), false));
    }

    @Test
    void the_case_of_a_name_is_kept() {
        assertThat(parse("replace member Node2")).isEqualTo(replace("Node2", Optional.empty(), false));
    }

    @ParameterizedTest(name = "because `{0}`")
    @ValueSource(
            strings = {
                "its disk died", "It  DIED,  twice", "of `rm -rf /`; $(reboot)", "on prod-eu it is slow",
                "the disk died because it was old", "\u00c4rger \ud83d\udd25", "-x", "x\u0130\u0130\u0130y"
            })
    void a_reason_keeps_its_text(String reason) {
        assertThat(parse("replace member node2 because " + reason))
                .isEqualTo(replace("node2", Optional.of(reason), false));
        assertThat(parse("deny 7F3A BECAUSE   " + reason + " ")).isEqualTo(new ParsedCommand.Deny("7f3a", reason));
    }

    /// `\u0130` is two characters long in lower case.
    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130 because",
                "a\u0130 because b",
                "health \u0130 because"
            })
    void letters_that_grow_in_lower_case_do_not_break_the_search_for_because(String line) {
        assertThat(parse(line)).isInstanceOf(ParsedCommand.NotUnderstood.class);
    }

    @Test
    void because_within_a_word_or_in_front_of_all_is_no_clause() {
        assertThat(parse("replace member because1")).isEqualTo(replace("because1", Optional.empty(), false));
        assertThat(parse("because I can")).isInstanceOf(ParsedCommand.NotUnderstood.class);
        assertThat(parse("replace member node2 because")).isEqualTo(replace("node2", Optional.empty(), false));
    }

    @Test
    void on_cluster_says_which_one_wherever_it_fits() {
        var name = Optional.of(new ClusterName("prod-eu"));
        assertThat(parse("health on prod-eu"))
                .isInstanceOfSatisfying(
                        ParsedCommand.ClusterQuestion.class,
                        asked -> assertThat(asked.cluster()).isEqualTo(name));
        assertThat(parse("stop ON prod-eu"))
                .isEqualTo(new ParsedCommand.RunControl(ParsedCommand.RunAction.STOP, Optional.empty(), name));
        assertThat(parse("approve 7f3a on prod-eu because yes"))
                .isEqualTo(new ParsedCommand.Approve("7f3a", Optional.of("yes"), name));
        assertThat(parse("preview replace member node2 on prod-eu"))
                .isEqualTo(new ParsedCommand.PlanRequest(
                        "replace-member",
                        name,
                        Map.of("X", new Ask.ForMember(new Target("node2"))),
                        Optional.empty(),
                        true));
    }

    @Test
    void a_phrase_with_two_slots_and_a_word_between_them_fills_both() {
        assertThat(parse("move member node2 TO 10.0.1.9"))
                .isEqualTo(new ParsedCommand.PlanRequest(
                        "move-member",
                        Optional.empty(),
                        Map.of(
                                "X", new Ask.ForMember(new Target("node2")),
                                "ADDRESS", new Ask.ForAddress(new Address("10.0.1.9"))),
                        Optional.empty(),
                        false));
    }

    @ParameterizedTest(name = "`{0}`: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        replace member              | is not complete
        replace member a b          | extra words after `replace member`
        move member node2           | is not complete
        move member node2 on 10.1   | is not complete
        preview                     | nothing to preview
        preview health              | can be previewed
        approve                     | is not complete
        approve 7f3                 | at least 4
        approve xyz123              | not the id of a plan
        approve 7f3a now            | extra words after `approve`
        deny 7f3a                   | A denial needs a reason
        deny 7f3a because           | A denial needs a reason
        stop 7f3a now               | extra words after `stop`
        stop now                    | not the id of a plan
        health node2                | extra words after `health`
        status a b                  | extra words after `status`
        replace member -oProxy      | Only letters, digits
        replace member a;reboot     | Only letters, digits
        replace member $(id)        | Only letters, digits
        health on -x                | Only letters, digits
        replace member 10.0.1.2/24  | Only letters, digits
        """)
    void a_line_that_is_almost_right_is_told_what_to_say(String line, String words) {
        assertThat(parse(line)).isInstanceOfSatisfying(ParsedCommand.NotUnderstood.class, no -> {
            assertThat(no.refusal().text()).contains(words);
            assertThat(no.refusal().instead()).matches(".*[.?]");
        });
    }

    @ParameterizedTest(name = "`{0}` suggests `{1}`")
    @CsvSource({
        "replce member node2, replace member node2",
        "replace membr node2, replace member node2",
        "replcae member node2, replace member node2",
        "repalce member node2, replace member node2",
        "replace members node2, replace member node2",
        "relpace member node2, replace member node2",
        "move membr node2, move member X to ADDRESS",
        "mvoe member node2 to x, move member node2 to x",
        "aprove 7f3a, approve 7f3a",
        "approv 7f3a, approve 7f3a",
        "apporve 7f3a, approve 7f3a",
        "aprrove 7f3a, approve 7f3a",
        "appove 7f3a, approve 7f3a",
        "approved 7f3a, approve 7f3a",
        "denny 7f3a, deny PLAN because REASON",
        "dney 7f3a, deny PLAN because REASON",
        "withdrow 7f3a, withdraw 7f3a",
        "withdra 7f3a, withdraw 7f3a",
        "stpo, stop",
        "stopp, stop",
        "resum, resume",
        "rety, retry",
        "abrot, abort",
        "helth, health",
        "heatlh, health",
        "member, members",
        "statsu, status",
        "stauts, status",
        "cluster, clusters",
        "whoam, whoami",
        "hlep, help",
        "previw replace member x, preview replace member x"
    })
    void a_near_miss_suggests_the_right_command(String typo, String usage) {
        assertThat(parse(typo))
                .isInstanceOfSatisfying(
                        ParsedCommand.NotUnderstood.class,
                        no -> assertThat(no.refusal().instead()).isEqualTo("Did you mean `" + usage + "`?"));
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "good morning",
                "xyzzy",
                "sudo reboot",
                "db is full",
                "move leader to node3",
                "replace disk",
                "11",
                "the cluster is slow today"
            })
    void a_far_miss_points_at_help_and_guesses_nothing(String line) {
        assertThat(parse(line))
                .isInstanceOfSatisfying(
                        ParsedCommand.NotUnderstood.class,
                        no -> assertThat(no.refusal().instead())
                                .doesNotContain("Did you mean")
                                .contains("`help`"));
    }

    @Test
    void completion_offers_whole_commands_that_begin_so() {
        assertThat(grammar().complete("re")).containsExactly("recheck", "replace member", "resume", "retry");
        assertThat(grammar().complete("REPLACE  mem")).containsExactly("replace member");
        assertThat(grammar().complete("x")).isEmpty();
    }
}
