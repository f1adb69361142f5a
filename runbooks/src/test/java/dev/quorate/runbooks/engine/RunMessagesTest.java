package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The messages of a run say only what applies to its state.
class RunMessagesTest {
    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void abort_is_not_said_to_start_a_member_that_the_run_has_started() throws InterruptedException {
        assertThat(stopAt("Start", "restart member 10.0.1.2"))
                .contains("`abort` will check that etcd runs on 10.0.1.2, and start it only if it is down");
    }

    @Test
    void abort_is_said_to_start_a_member_that_the_run_has_stopped() throws InterruptedException {
        assertThat(stopAt("StopMember", "restart member 10.0.1.2")).contains("`abort` will start etcd on 10.0.1.2");
    }

    @Test
    void advice_during_a_rollback_does_not_offer_to_continue_the_plan() throws InterruptedException {
        var _ = stopAt("StopMember", "restart member 10.0.1.2");
        bot.cluster.powerOff(2);
        bot.says("bob", "abort");
        bot.awaits(RunState.NEEDS_PERSON);

        assertThat(bot.answer("alice", "diagnose"))
                .contains(
                        "was aborted, and its rollback has halted",
                        "Then continue the rollback.",
                        "Abort again to skip")
                .doesNotContain("continue the plan", "Abort the plan");
    }

    @Test
    void a_repair_that_leaves_another_member_down_ends_with_the_next_step() throws InterruptedException {
        try (var five = new TestBot(5)) {
            five.cluster.kill(2);
            five.cluster.kill(3);
            five.runs("start member 10.0.1.2");
            assertThat(five.awaits(RunState.DONE).text())
                    .endsWith("1 member is still down. Ask `diagnose` for the next step.");
            var told = five.told();
            five.runs("start member 10.0.1.3");
            assertThat(five.awaitsAfter(told, RunState.DONE).text()).doesNotContain("diagnose");
        }
    }

    @Test
    void a_host_that_the_run_needs_comes_before_the_settings_of_a_member_that_serves() throws InterruptedException {
        var machines = new SimulatedMachines(bot.cluster, bot.clock);
        var _ = stopAt("StopMember", "restart member 10.0.1.2");
        machines.setQuota(1, 1000);
        bot.cluster.powerOff(2);
        assertThat(bot.answer("alice", "diagnose"))
                .contains("A restart of etcd on 10.0.1.1 would stop all writes", "Can 10.0.1.2 be brought back")
                .doesNotContain("abort it first");
    }

    @Test
    void the_planned_stop_of_the_only_member_is_called_expected() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        bot.runs("recover cluster from 10.0.1.1");
        bot.awaits(RunState.DONE);
        assertThat(bot.told("console"))
                .map(posted -> posted.notice().text())
                .anyMatch(text -> text.contains("which is expected at this step"))
                .noneMatch(text -> text.startsWith("health: The cluster has no quorum now"));
    }

    @Test
    void the_death_of_the_only_member_while_another_host_is_stopped_is_not_called_expected()
            throws InterruptedException {
        try (var lone = new TestBot(new SimulatedCluster.Size(1, 0, 1))) {
            var plan = lone.plan("add member node2 at 10.0.1.2");
            lone.interceptor.before("Fence", () -> lone.cluster.kill(1));
            lone.approve(plan);
            lone.awaits(RunState.NEEDS_PERSON);
            assertThat(lone.told("console"))
                    .map(posted -> posted.notice().text())
                    .anyMatch(text -> text.startsWith("health: The cluster has no quorum now"))
                    .noneMatch(text -> text.contains("which is expected"));
        }
    }

    @Test
    void an_abort_that_has_nothing_to_undo_does_not_claim_to_have_undone_a_change() throws InterruptedException {
        bot.leads(2);
        var _ = stopAt("MoveLeader", "restart member 10.0.1.2");
        bot.says("bob", "abort");

        assertThat(bot.awaits(RunState.FAILED).text()).startsWith("aborted: The completed steps stay in effect");
    }

    private String stopAt(String action, String command) throws InterruptedException {
        var plan = bot.plan(command);
        bot.interceptor.before(action, () -> bot.stops("bob"));
        bot.approve(plan);
        return bot.awaits(RunState.STOPPED).text();
    }
}
