package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `restart members` on a whole bot with a simulated cluster, which 10.0.1.2 leads.
@Tag("slow")
class RestartMembersTest {
    private static final String ONE = "StopMember UnmaskAndReload Start";
    private static final String ALL = ONE + " " + ONE + " MoveLeader " + ONE;

    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.5.36");
    private final int before = begin(bot);

    /// Returns how many acts that took.
    private static int begin(TestBot bot) {
        bot.interceptor.showLogs();
        bot.leads(2);
        return bot.cluster.acts().size();
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private String kinds() {
        return Arrays.stream(bot.kinds().split(" ")).skip(before).collect(Collectors.joining(" "));
    }

    private List<String> stopped() {
        return bot.cluster.acts().stream()
                .filter(act -> act.startsWith("StopMember "))
                .map(act -> act.substring("StopMember ".length()))
                .toList();
    }

    private String runs(String ask, RunState end) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return ends(told, end);
    }

    private String orders(String order, RunState end) throws InterruptedException {
        var told = bot.told();
        bot.says("alice", order);
        return ends(told, end);
    }

    private String ends(int told, RunState end) throws InterruptedException {
        var outcome = bot.outcomeAfter(told);
        assertThat(((Notice.RunChanged) outcome).state()).as(outcome.text()).isEqualTo(end);
        return outcome.text();
    }

    private void install(String version, int... hosts) {
        Arrays.stream(hosts)
                .forEach(
                        host -> bot.cluster.install(host, Version.parse(version).orElseThrow()));
    }

    /// Only trials see this.
    private void blocks(String from, String to) {
        bot.interceptor.answers.put(
                new Probe.Connection(new Address(from), new Url("http", to, 2380)),
                new Probe.Result.Unmet("it timed out"));
    }

    private Plan plan(String ask) throws InterruptedException {
        return ((Notice.PlanPreviewed) bot.reply("alice", "preview " + ask))
                .card()
                .request()
                .plan();
    }

    @Test
    void one_member_at_a_time_the_leader_last_and_the_lead_moves_once_to_one_that_is_done()
            throws InterruptedException {
        runs("restart members", RunState.DONE);

        assertThat(kinds()).isEqualTo(ALL);
        assertThat(stopped()).containsExactly("10.0.1.1", "10.0.1.3", "10.0.1.2");
        assertThat(bot.leading()).isEqualTo(1);
        assertThat(bot.cluster.leastTolerance()).isZero();
    }

    @Test
    void a_follower_that_was_elected_meanwhile_hands_over_first() throws InterruptedException {
        bot.interceptor.before("Start", () -> bot.leads(3));

        runs("restart members", RunState.DONE);

        assertThat(kinds()).endsWith("Start MoveLeader " + ONE + " " + ONE);
    }

    @Test
    void a_member_that_does_not_come_back_is_the_last_one_stopped() throws InterruptedException {
        bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(1));

        assertThat(runs("restart members", RunState.NEEDS_PERSON)).contains("10.0.1.1 does not answer");
        assertThat(stopped()).containsExactly("10.0.1.1");

        bot.cluster.repairEtcd(1);
        orders("retry", RunState.DONE);
    }

    @Test
    void a_member_that_dies_seconds_after_its_start_has_not_caught_up() throws InterruptedException {
        bot.interceptor.before("Start", () -> bot.interceptor.afterLooks(30, () -> bot.cluster.kill(1)));

        assertThat(runs("restart members", RunState.NEEDS_PERSON)).contains("10.0.1.1 has not caught up");
        assertThat(stopped()).containsExactly("10.0.1.1");
    }

    @ParameterizedTest
    @CsvSource({
        "restart members, StopMember, 2",
        "restart members, UnmaskAndReload, 3",
        "restart members, Start, 2",
        "restart member 10.0.1.1, UnmaskAndReload, 2"
    })
    void the_stopped_member_is_started_without_a_person_when_the_death_of_another_costs_the_quorum(
            String ask, String act, int dying) throws InterruptedException {
        bot.interceptor.before(act, () -> bot.cluster.kill(dying));

        assertThat(runs(ask, RunState.NEEDS_PERSON)).contains("10.0.1." + dying);

        assertThat(kinds()).isEqualTo(ONE);
        assertThat(bot.record().toString()).contains("for 10.0.1." + dying + " to come back");
        assertThat(bot.answer("alice", "health")).contains("2 of 3 members are up");
    }

    @Test
    void the_last_member_of_an_upgrade_is_started_too_when_another_dies() throws InterruptedException {
        install("3.6.17", 1, 2, 3);
        bot.interceptor.before(
                "MoveLeader", () -> bot.interceptor.before("UnmaskAndReload", () -> bot.cluster.kill(3)));

        runs("restart members", RunState.NEEDS_PERSON);

        assertThat(kinds()).endsWith(ALL);
        assertThat(bot.answer("alice", "health")).contains("2 of 3 members are up");
    }

    @Test
    void no_trial_keeps_the_last_member_of_an_upgrade_stopped() throws InterruptedException {
        install("3.6.17", 1, 2, 3);
        bot.interceptor.before(
                "MoveLeader",
                () -> bot.interceptor.before("UnmaskAndReload", () -> {
                    blocks("10.0.1.2", "10.0.1.3");
                    blocks("10.0.1.3", "10.0.1.2");
                }));

        runs("restart members", RunState.DONE);

        assertThat(kinds()).endsWith(ALL);
    }

    @Test
    void five_members_do_not_go_on_when_one_that_is_done_has_died() throws InterruptedException {
        try (var five = new TestBot(5)) {
            five.leads(5);
            five.interceptor.beforeAct(6, () -> five.cluster.kill(1));
            five.runs("restart members");

            assertThat(five.outcome().text()).contains("10.0.1.1 is down");
            assertThat(five.cluster.acts()).doesNotContain("StopMember 10.0.1.3");
        }
    }

    @Test
    void a_disk_that_fills_in_the_middle_keeps_its_member_running() throws InterruptedException {
        bot.interceptor.before("Start", () -> bot.cluster.leaveFree(3, 0));

        assertThat(runs("restart members", RunState.NEEDS_PERSON)).contains("I did not stop 10.0.1.3.", "almost full");
        assertThat(stopped()).containsExactly("10.0.1.1");

        bot.cluster.leaveFree(3, 1L << 30);
        orders("retry", RunState.DONE);
    }

    @Test
    void a_program_that_goes_in_the_middle_keeps_its_member_running() throws InterruptedException {
        var program = new Probe.Program(new Address("10.0.1.3"), "etcd2.service", "/usr/bin/etcd");
        bot.interceptor.before(
                "Start", () -> bot.interceptor.answers.put(program, new Probe.Result.Unmet("it is gone")));

        assertThat(runs("restart members", RunState.NEEDS_PERSON))
                .contains("etcd on 10.0.1.3 would not come back from a restart: it is gone.");
        assertThat(stopped()).containsExactly("10.0.1.1");
    }

    @Test
    void a_version_that_is_installed_after_the_approval_is_not_started() throws InterruptedException {
        bot.interceptor.before("Start", () -> install("3.6.17", 3));

        assertThat(runs("restart members", RunState.NEEDS_PERSON))
                .contains("the plan is for etcd 3.5.36, and 10.0.1.3 now has 3.6.17");
        assertThat(stopped()).containsExactly("10.0.1.1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7, 8, 10})
    void a_bot_that_is_killed_at_an_act_finishes_after_its_return_and_repeats_nothing(int act)
            throws InterruptedException {
        var reached = new CountDownLatch(1);
        bot.interceptor.beforeAct(act, () -> {
            reached.countDown();
            new CountDownLatch(1).await();
        });
        bot.runs("restart members");
        Await.latch("the act", reached);

        bot.dieAndReturn();

        bot.awaits(RunState.DONE);
        assertThat(kinds()).isEqualTo(ALL);
    }

    @Test
    void a_newer_minor_version_makes_the_plan_the_upgrade() throws InterruptedException {
        install("3.6.17", 1, 2, 3);

        var plan = plan("restart members");
        runs("restart members", RunState.DONE);

        assertThat(plan.title()).isEqualTo("restart the members of prod-eu and upgrade to etcd 3.6.17");
        assertThat(plan.step(1).action()).isInstanceOf(Action.SaveSnapshot.class);
        assertThat(plan.steps())
                .filteredOn(Step::pointOfNoReturn)
                .extracting(Step::title)
                .containsExactly("Start etcd2.service on 10.0.1.2");
        assertThat(String.join("\n", plan.remarkTexts()))
                .contains("The upgrade becomes final with the restart of 10.0.1.2,", "no v2 API");
        assertThat(bot.answer("alice", "version")).contains("3.6.17").doesNotContain("3.5.36");
    }

    @Test
    void an_upgrade_that_is_half_done_can_go_back_or_go_on() throws InterruptedException {
        install("3.6.17", 1, 3);
        runs("restart member 10.0.1.1", RunState.DONE);
        runs("restart member 10.0.1.3", RunState.DONE);

        install("3.5.36", 1);
        assertThat(plan("restart member 10.0.1.1").remarkTexts())
                .anyMatch(words -> words.contains("downgrades from 3.6.17"));
        install("3.6.17", 2);
        assertThat(plan("restart member 10.0.1.2").risk()).isEqualTo(Risk.DESTRUCTIVE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.4.37 | would not come back from a restart: etcd 3.4.37 is installed, and the cluster runs 3.5
        3.7.4  | one minor version at a time
        3.6.17 | 10.0.1.1 has 3.5.36, 10.0.1.2 has 3.5.36, 10.0.1.3 has 3.6.17
        """)
    void a_version_that_does_not_fit_is_refused(String version, String words) throws InterruptedException {
        install(version, 3);

        assertThat(bot.refusal("alice", "restart members")).contains(words);
    }

    @Test
    void a_database_that_3_6_would_misread_is_refused() throws InterruptedException {
        try (var old = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.5.16")) {
            old.interceptor.showLogs();
            old.cluster.wipeMemberData(3);
            old.runs("replace member 10.0.1.3");
            old.awaits(RunState.DONE);
            List.of(1, 2, 3).forEach(host -> old.cluster.install(host, new Version(3, 6, 17)));

            assertThat(old.refusal("alice", "restart members")).contains("still lists 10.0.1.3 as a learner");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.1.1", "10.0.1.2"})
    void a_foreign_learner_prevents_the_restart_of_the_leader_as_of_a_follower(String host)
            throws InterruptedException {
        bot.cluster.addExternally(new Url("http", "10.0.1.9", 2380));

        assertThat(bot.refusal("alice", "restart member " + host)).contains("a learner that this plan did not add");
    }

    @Test
    void one_member_is_asked_too_and_diagnose_says_the_same() throws InterruptedException {
        install("3.4.37", 3);
        var words = "etcd on 10.0.1.3 would not come back from a restart";

        assertThat(bot.refusal("alice", "restart member 10.0.1.3")).contains(words);
        assertThat(bot.answer("alice", "diagnose")).contains(words);
    }

    @Test
    void a_host_that_was_too_slow_for_the_first_diagnosis_is_tried_for_the_second() throws InterruptedException {
        var program = new Probe.Program(new Address("10.0.1.3"), "etcd2.service", "/usr/bin/etcd");
        bot.interceptor.answers.put(program, new Probe.Result.Unmet("it is gone"));
        bot.interceptor.firstAnswers.put(program, new Probe.Result.Unreached("it is slow"));

        assertThat(bot.answer("alice", "diagnose")).contains("is healthy");
        bot.chat.await(
                notice -> notice.text().contains("would not come back from a restart: it is gone"), Await.DEADLINE);
    }

    @Test
    void a_member_that_is_down_comes_first() throws InterruptedException {
        bot.cluster.kill(3);

        assertThat(bot.refusal("alice", "restart members")).contains("10.0.1.3 is down", "`start member 10.0.1.3`");
    }

    @Test
    void two_members_cannot_spare_one() throws InterruptedException {
        try (var two = new TestBot(2)) {
            assertThat(two.refusal("alice", "restart members")).contains("That would cause an outage");
        }
    }
}
