package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests commands to the engine and its replies: all kinds of votes, two plans for one cluster, and questions.
class EngineTest {
    private static final String ASK = "replace member 10.0.1.2 because it is dead";

    private static TestBot broken(int size) {
        var bot = new TestBot(size);
        bot.cluster.wipeMemberData(2);
        return bot;
    }

    private static void nothingWasDone(TestBot bot) {
        assertThat(bot.cluster.acts()).isEmpty();
    }

    @Test
    void while_one_run_holds_the_cluster_another_plan_is_neither_approved_nor_made() throws InterruptedException {
        try (var bot = broken(3)) {
            var first = bot.plan(ASK);
            bot.clock.advance(Duration.ofSeconds(1));
            var second = bot.plan("save snapshot");
            bot.interceptor.before("Fence", () -> bot.stops("bob"));
            bot.says("bob", "approve " + first);
            bot.awaits(RunState.STOPPED);
            assertThat(bot.refusal("bob", "approve " + second)).contains("is over: void");
            assertThat(bot.refusal("alice", ASK))
                    .contains("Plan " + first + " has not ended yet (stopped), and only one plan can run");
            assertThat(bot.kinds()).isEqualTo("Fence");
        }
    }

    @Test
    void a_plan_that_nobody_decides_expires_by_the_clock_and_can_not_be_approved_any_more()
            throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            bot.tick();
            assertThat(bot.answer("bob", "status")).contains(plan, "waiting");
            bot.clock.advance(Duration.ofMinutes(15));
            bot.tick();
            assertThat(bot.awaits(RunState.EXPIRED).text()).startsWith("expired: Nobody voted before ");
            assertThat(bot.refusal("bob", "approve " + plan)).contains("is over: expired");
            nothingWasDone(bot);
        }
    }

    @Test
    void a_vote_that_comes_too_late_finds_the_plan_expired_without_a_tick() throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            bot.clock.advance(Duration.ofMinutes(15));
            bot.says("bob", "approve " + plan);
            bot.awaits(RunState.EXPIRED);
            nothingWasDone(bot);
        }
    }

    @Test
    void an_account_that_nobody_is_known_by_decides_nothing_and_is_recorded_once() throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            assertThat(bot.refusal("mallory", "approve " + plan))
                    .contains("I do not know who unix:mallory is", "I do not know who");
            assertThat(bot.refusal("mallory", ASK)).contains("unix:mallory");
            assertThat(bot.record())
                    .filteredOn(RunEvent.VoteRefused.class::isInstance)
                    .hasSize(1)
                    .first()
                    .isInstanceOfSatisfying(RunEvent.VoteRefused.class, refused -> {
                        assertThat(refused.person()).isEmpty();
                        assertThat(refused.account()).isEqualTo("unix:mallory");
                    });
            assertThat(bot.answer("bob", "status")).contains("waiting");
            nothingWasDone(bot);
        }
    }

    @Test
    void the_asker_does_not_approve_from_another_account_either() throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            var told = bot.told();
            bot.says(Account.ofId("slack", "U1"), "approve " + plan);
            bot.chat.await(_ -> bot.told() > told, Await.DEADLINE);
            assertThat(bot.chat.told().get(told).notice().text()).contains("approve their own plan");
            assertThat(bot.refusal("dave", "approve " + plan)).contains("dave is not in etcd-oncall.");
            nothingWasDone(bot);
        }
    }

    @Test
    void a_plan_is_withdrawn_by_who_asked_for_it_and_by_nobody_else() throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            assertThat(bot.refusal("bob", "withdraw " + plan))
                    .contains("Only alice, who asked for the plan, can withdraw it.", "deny " + plan + " because");
            bot.says("alice", "withdraw " + plan);
            assertThat(bot.awaits(RunState.DENIED).text())
                    .isEqualTo("withdrawn: alice canceled the request. Nothing was changed.");
            assertThat(bot.answer("bob", "status")).isEqualTo("Nothing is open in this room.");
            nothingWasDone(bot);
        }
    }

    @Test
    void a_denial_with_its_reason_ends_a_plan() throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            assertThat(bot.refusal("bob", "deny " + plan)).contains("A denial needs a reason.");
            bot.says("bob", "deny " + plan + " because the disk is being swapped");
            assertThat(bot.awaits(RunState.DENIED).text())
                    .isEqualTo("denied: bob voted against the plan: the disk is being swapped.");
            assertThat(bot.refusal("bob", "approve " + plan)).contains("is over: denied");
            nothingWasDone(bot);
        }
    }

    @Test
    void a_preview_shows_every_command_and_asks_nobody() throws InterruptedException {
        try (var bot = broken(3)) {
            var text = bot.answer("dave", "preview replace member node2");
            assertThat(text)
                    .contains("POINT OF NO RETURN", "run etcdctl --endpoints=http://10.0.1.1:2379 member remove")
                    .contains("Environment=\"ETCD_INITIAL_CLUSTER_STATE=existing\"");
            assertThat(bot.journal.runs()).isEmpty();
        }
    }

    @Test
    void health_says_who_is_down_and_why() throws InterruptedException {
        try (var bot = broken(3)) {
            assertThat(bot.answer("dave", "health"))
                    .startsWith("prod-eu is degraded: 2 of 3 members are up. One more failure stops it.")
                    .contains("its data is gone", "DOWN  10.0.1.2  connection refused");
        }
    }

    @Test
    void members_lists_ids_roles_and_addresses() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.answer("dave", "members").lines())
                    .hasSize(4)
                    .anyMatch(line -> line.contains(bot.cluster.leader() + " ") && line.contains("leader"));
        }
    }

    @Test
    void whoami_tells_the_person_and_what_they_may() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.answer("bob", "whoami")).isEqualTo("unix:bob is bob, a member of etcd-oncall");
            assertThat(bot.answer("dave", "whoami"))
                    .isEqualTo("unix:dave is dave, in no group. You can ask for plans, but not approve them.");
            assertThat(bot.answer("eve", "whoami")).contains("I do not know who unix:eve is");
        }
    }

    @Test
    void clusters_help_and_status_answer_strangers_too() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.answer("eve", "clusters")).startsWith("prod-eu: http://10.0.1.1:2379, ");
            assertThat(bot.answer("eve", "help")).contains("replace member X", "approve PLAN");
            assertThat(bot.answer("eve", "status")).isEqualTo("Nothing is open in this room.");
            assertThat(bot.answer("eve", "status 7f3a91c2"))
                    .startsWith("I know no plan or run `7f3a91c2` in this room.");
        }
    }

    @Test
    void status_of_a_run_that_is_over_is_found_by_its_digest() throws InterruptedException {
        try (var bot = broken(3)) {
            var plan = bot.plan(ASK);
            bot.says("bob", "approve " + plan);
            bot.awaits(RunState.DONE);
            assertThat(bot.answer("dave", "status " + plan)).contains(plan, "done");
        }
    }

    @Test
    void a_cluster_that_is_not_of_this_room_does_not_exist_here() throws InterruptedException {
        try (var bot = broken(3)) {
            assertThat(bot.refusal("alice", "replace member node2 on prod-us"))
                    .contains("There is no cluster `prod-us` in this room.", "Here are prod-eu.");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "O=etcd, etcd remove-member ID, --recover-from=SNAPSHOT",
        "CN=etcd-server-ca@1700000000, kubectl delete node, --cluster-reset-restore-path",
        "CN=etcd-signer, Replacing an unhealthy etcd member, cluster-restore.sh"
    })
    void the_members_of_a_distribution_are_left_alone(String authority, String ownWay, String restore)
            throws InterruptedException {
        try (var bot = broken(3)) {
            bot.manager = Distribution.signing(authority);
            bot.dieAndReturn();
            assertThat(bot.refusal("alice", ASK)).contains(ownWay);
            assertThat(bot.refusal("alice", "remove member 10.0.1.2")).contains(ownWay);
            assertThat(bot.refusal("alice", "restore cluster from latest")
                            .lines()
                            .findFirst()
                            .orElseThrow())
                    .contains(restore)
                    .doesNotContain(ownWay);
            assertThat(bot.refusal("alice", "restart member 10.0.1.2")
                            .lines()
                            .findFirst()
                            .orElseThrow())
                    .doesNotContain(ownWay);
            assertThat(bot.reply("alice", "save snapshot")).isInstanceOf(Notice.CardShown.class);
        }
    }
}
