package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster of one member, in whole runs on a simulated host.
final class OnlyMemberTest {
    private final TestBot bot = new TestBot(1);
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);

    @AfterEach
    void close() {
        bot.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart member 10.0.1.1", "restart members"})
    void a_restart_saves_a_snapshot_and_the_card_announces_the_outage(String command) throws InterruptedException {
        assertThat(CardView.unabridged(bot.card("alice", command + " because it is time"))
                        .toPlainText())
                .containsPattern("Risk +The cluster is down from step 2 to 4\\.")
                .contains("1 Snapshot from 10.0.1.1");
        bot.approve(bot.newestRun().digest().brief());

        bot.awaits(RunState.DONE);
        assertThat(bot.kinds()).isEqualTo("StopMember UnmaskAndReload Start");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void a_bot_that_is_killed_during_a_restart_finishes_it(int act) throws InterruptedException {
        var reached = new CountDownLatch(1);
        bot.interceptor.beforeAct(act, () -> {
            reached.countDown();
            new CountDownLatch(1).await();
        });
        bot.runs("restart member 10.0.1.1");
        Await.latch("the act", reached);

        bot.dieAndReturn();

        bot.awaits(RunState.DONE);
        assertThat(bot.kinds()).isEqualTo("StopMember UnmaskAndReload Start");
    }

    @Test
    void a_restart_halts_if_etcd_does_not_come_back_and_can_be_retried() throws InterruptedException {
        bot.interceptor.before("UnmaskAndReload", () -> bot.cluster.breakEtcd(1));
        bot.runs("restart member 10.0.1.1");

        assertThat(bot.awaits(RunState.NEEDS_PERSON).text()).contains("retry").doesNotContain("recover cluster");
        bot.cluster.repairEtcd(1);
        bot.says("bob", "retry");

        bot.awaits(RunState.DONE);
    }

    @Test
    void a_member_with_the_default_urls_is_known_by_the_address_at_which_it_answers() throws InterruptedException {
        bot.interceptor.listsAs = member -> Member.of(
                member.id(),
                member.name(),
                List.of(new Url("http", "localhost", 2380)),
                List.of(new Url("http", "localhost", 2379), new Url("http", "localhost", 4001)),
                false);

        assertThat(bot.answer("alice", "diagnose localhost"))
                .contains("Clients cannot reach 10.0.1.1", "restart member 10.0.1.1")
                .doesNotContain("nothing wrong");
        assertThat(bot.answer("alice", "members")).contains("http://localhost:4001");
        assertThat(CardView.unabridged(bot.card("alice", "restart member 10.0.1.1 because it is time"))
                        .toPlainText())
                .doesNotContain("localhost");
        bot.approve(bot.newestRun().digest().brief());

        assertThat(bot.awaits(RunState.DONE).text()).doesNotContain("localhost");
    }

    @Test
    void a_copy_with_every_known_write_starts_as_usual() throws InterruptedException {
        machines.write();
        bot.runs("save snapshot");
        bot.awaits(RunState.DONE);
        bot.clock.advance(Duration.ofMinutes(1));
        machines.write();
        machines.copyDisks();
        putCopyInPlace();

        assertThat(bot.answer("alice", "diagnose"))
                .contains("start member 10.0.1.1")
                .doesNotContain("gone", "recover cluster");
        var plan = bot.card("alice", "start member 10.0.1.1 because it has a new disk")
                .request()
                .plan();
        assertThat(plan.risk()).isEqualTo(Risk.CHANGING);
        assertThat(plan.remarkTexts())
                .anyMatch(remark -> remark.contains("is a copy, and has every write that I know"));
        var told = bot.told();
        bot.approve(StoredJson.digestOfNew(plan).brief());

        bot.awaitsAfter(told, RunState.DONE, RunState.VOID, RunState.NEEDS_PERSON);
        assertThat(bot.newestRun().state()).isEqualTo(RunState.DONE);
        assertThat(bot.answer("alice", "health")).contains("is healthy");
    }

    @Test
    void an_older_copy_is_called_a_copy_and_is_not_started() throws InterruptedException {
        machines.write();
        machines.copyDisks();
        machines.write();
        bot.answer("alice", "health");
        putCopyInPlace();

        assertThat(bot.refusal("alice", "start member 10.0.1.1")).contains("is a copy", "I last saw the cluster at");
        assertThat(bot.answer("alice", "diagnose"))
                .contains("the data on 10.0.1.1 is a copy that may lack writes", "I last saw the cluster at")
                .doesNotContain("gone", "damaged");
    }

    private void putCopyInPlace() {
        bot.clock.advance(Duration.ofMinutes(1));
        machines.putOldDiskBack(1);
    }
}
