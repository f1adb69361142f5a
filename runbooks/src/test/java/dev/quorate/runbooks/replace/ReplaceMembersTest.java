package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.Refused;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplaceMembersTest {

    private static Scene gone(int voters) {
        return SceneFactory.OLD
                .withSpare(voters)
                .silent(2)
                .host(
                        2,
                        host -> host.unreached = Optional.of(new HostView.Unreached(
                                host.address,
                                new Evidence(Scene.AT, "ssh", Duration.ZERO),
                                HostView.Obstacle.UNREACHABLE,
                                "no route",
                                "Bring it up.")));
    }

    private static void finishes(TestBot bot, String ask) throws InterruptedException {
        bot.runs(ask);
        var outcome = bot.outcome();
        assertThat(((Notice.RunChanged) outcome).state()).as(outcome.text()).isEqualTo(RunState.DONE);
    }

    private static List<String> hosts(TestBot bot) {
        return bot.cluster.members().stream()
                .filter(Member::voter)
                .map(Member::where)
                .sorted()
                .toList();
    }

    @Test
    void a_host_that_is_gone_gets_a_successor() throws InterruptedException {
        Golden.matches(
                "replace-with",
                PlanText.of(new RunbookCall(new ReplaceMembers(), "replace members 10.0.1.2 with 10.0.1.4", gone(3))
                        .plan()));
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1))) {
            bot.cluster.powerOff(2);

            finishes(bot, "replace member 10.0.1.2 with 10.0.1.4");

            assertThat(hosts(bot)).containsExactly("10.0.1.1", "10.0.1.3", "10.0.1.4");
            assertThat(bot.cluster.leastTolerance()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " with 10.0.1.6,10.0.1.7", " with 10.0.1.6, 10.0.1.2"})
    void two_dead_members_of_five_leave_before_anybody_joins(String with) throws InterruptedException {
        try (var bot = new TestBot(new SimulatedCluster.Size(5, 0, 2))) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(4);

            finishes(bot, "replace member 10.0.1.2,10.0.1.4" + with);

            assertThat(bot.kinds())
                    .containsPattern("RemoveMember.*RemoveMember.*AddLearner.*Promote.*AddLearner.*Promote");
            assertThat(hosts(bot)).hasSize(5);
            assertThat(bot.cluster.leastTolerance()).isZero();
        }
    }

    @Test
    void abort_during_the_second_joining_keeps_the_first_new_member() throws InterruptedException {
        try (var bot = new TestBot(new SimulatedCluster.Size(5, 0, 0))) {
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(4);
            bot.cluster.breakEtcd(4);
            bot.runs("replace member 10.0.1.2,10.0.1.4");
            bot.awaits(RunState.NEEDS_PERSON);

            bot.says("alice", "abort");
            bot.awaits(RunState.FAILED);

            assertThat(bot.cluster.members())
                    .extracting(Member::where)
                    .containsExactlyInAnyOrder("10.0.1.1", "10.0.1.2", "10.0.1.3", "10.0.1.5");
        }
    }

    @Test
    void only_a_comma_or_with_makes_it_the_plan_for_several() {
        var grammar = new Grammar(Runbooks.all());

        assertThat(Stream.of(
                                "replace member a with b",
                                "Replace member a, b on prod",
                                "preview replace member a,b because x")
                        .map(grammar::parse))
                .allMatch(parsed -> parsed instanceof ParsedCommand.PlanRequest planRequest
                        && planRequest.runbook().equals("replace-members"));
        assertThat(Stream.of("replace member a", "replace member a, because b,c with d")
                        .map(grammar::parse))
                .allMatch(parsed -> parsed instanceof ParsedCommand.PlanRequest planRequest
                        && planRequest.runbook().equals("replace-member"));
        assertThat(grammar.parse("replace member a, disk is dead")).isNotInstanceOf(ParsedCommand.PlanRequest.class);
    }

    static Stream<Refused> cases() {
        return Stream.of(
                no("the new host is not configured", "10.0.1.2 with 10.0.1.9", gone(3), "--add-host 10.0.1.9"),
                no("the new host is a member", "10.0.1.2 with 10.0.1.3", gone(3), "10.0.1.3"),
                no(
                        "the new host is full",
                        "10.0.1.2 with 10.0.1.4",
                        gone(3).host(4, host -> host.freeBytes = 1),
                        "free"),
                no(
                        "it is alive",
                        "10.0.1.2 with 10.0.1.4",
                        SceneFactory.OLD.withSpare(3),
                        "`move member 10.0.1.2 to 10.0.1.4`"),
                no("it leads behind a firewall", "10.0.1.2 with 10.0.1.4", gone(3).leads(2), "their leader"),
                no("another one is down", "10.0.1.2 with 10.0.1.6", gone(5).silent(3), "10.0.1.3 is down too"),
                no("one is named twice", "10.0.1.2,node2", gone(5), "twice"),
                no("a host is missing", "10.0.1.2,10.0.1.3 with 10.0.1.6", gone(5).silent(3), "exactly one host"),
                no("its own host is gone", "10.0.1.2", gone(3), "`replace member 10.0.1.2 with 10.0.1.4`"),
                no(
                        "it has more data than the cluster",
                        "10.0.1.2 with 10.0.1.4",
                        SceneFactory.OLD
                                .withSpare(3)
                                .silent(2)
                                .host(2, Flavor::idle)
                                .host(2, host -> host.holds(90, 99, Shared.NO)),
                        "`recover cluster from 10.0.1.2`"));
    }

    private static Refused no(String name, String line, Scene scene, String key) {
        return Refused.no(name, new ReplaceMembers(), "replace members " + line, scene, key);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void what_is_refused_says_why_and_what_to_do(Refused refused) {
        refused.isRefusedInThreeSentences();
    }
}
