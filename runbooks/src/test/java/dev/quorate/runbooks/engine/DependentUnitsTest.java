package dev.quorate.runbooks.engine;

import static dev.quorate.core.cluster.hosts.DependentUnits.State.FAILED;
import static dev.quorate.core.cluster.hosts.DependentUnits.State.RUNNING;
import static dev.quorate.core.cluster.hosts.DependentUnits.State.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.rehearsal.SimulatedUnits;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each host has a unit with `Requires=` on etcd, and one with `BindsTo=`. 10.0.1.2 leads.
class DependentUnitsTest {
    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.5.36");
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);
    private SimulatedUnits requiring;
    private SimulatedUnits bound;

    @BeforeEach
    void begin() {
        machines.useStaticList();
        bot.interceptor.showLogs();
        bot.interceptor.showVitals();
        bot.leads(2);
        bot.cluster.write();
        requiring = new SimulatedUnits(bot.cluster, "patroni.service", false);
        bound = new SimulatedUnits(bot.cluster, "flanneld.service", true);
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_rolling_restart_names_them_and_starts_them_before_the_next_host() throws InterruptedException {
        assertThat(card("restart members"))
                .containsPattern("Risk.*flanneld.service .* will stop with etcd.*patroni.service .* will keep running")
                .doesNotContain("Afterwards");

        runs("restart members", RunState.DONE);

        assertThat(bound.states()).containsOnly(RUNNING);
        assertThat(bot.cluster.acts()).containsSubsequence("StartDependents 10.0.1.1", "StopMember 10.0.1.3");
    }

    @Test
    void a_plan_that_stops_nothing_does_not_mention_them() throws InterruptedException {
        assertThat(card("save snapshot")).doesNotContain("patroni", "flanneld");
    }

    @Test
    void a_unit_that_was_stopped_stays_stopped() throws InterruptedException {
        bound.stop(3);

        assertThat(runs("restart members", RunState.DONE)).contains("Start flanneld.service on 10.0.1.3 yourself");
        assertThat(bound.states()).containsExactly(RUNNING, RUNNING, STOPPED);
    }

    @Test
    void an_abort_starts_those_that_stopped_or_died_under_the_mask() throws InterruptedException {
        stopsAt("StopMember", "restart members");
        requiring.crash(1);
        assertThat(requiring.states()).startsWith(FAILED);
        assertThat(bound.states()).startsWith(STOPPED);
        bot.dieAndReturn();

        orders("abort", RunState.FAILED);

        assertThat(requiring.states()).containsOnly(RUNNING);
        assertThat(bound.states()).containsOnly(RUNNING);
    }

    @Test
    void one_that_fails_halts_a_rolling_restart_until_it_is_mended() throws InterruptedException {
        bound.failsToStart(1, true);
        assertThat(runs("restart members", RunState.NEEDS_PERSON)).contains("flanneld.service failed");
        assertThat(bound.states()).containsExactly(FAILED, RUNNING, RUNNING);

        bound.failsToStart(1, false);
        orders("retry", RunState.DONE);
    }

    @Test
    void none_starts_an_etcd_that_the_gate_has_refused() throws InterruptedException {
        stopsAt("StopMember", "restart members");
        bot.cluster.write();
        bot.cluster.kill(3);
        bot.cluster.wipeMemberData(2);

        orders("resume", RunState.NEEDS_PERSON);
        requiring.crash(1);
        assertThat(machines.served()).isEmpty();

        assertThat(orders("abort", RunState.FAILED))
                .contains("Not running on 10.0.1.1: flanneld.service", "etcd stays locked on 10.0.1.1");
        requiring.crash(1);
        assertThat(machines.served()).isEmpty();
    }

    @Test
    void a_refused_start_stays_locked_through_a_retry() throws InterruptedException {
        stopsAt("StopMember", "restart members");
        bot.cluster.write();
        bot.cluster.kill(3);
        bot.cluster.unreachable(3);
        bot.cluster.wipeMemberData(2);
        orders("resume", RunState.NEEDS_PERSON);

        assertThat(orders("retry", RunState.NEEDS_PERSON)).contains("I did not start etcd on 10.0.1.1");

        requiring.crash(1);
        assertThat(bot.cluster.acts()).containsOnlyOnce("LockStart 10.0.1.1");
        assertThat(machines.served()).isEmpty();
    }

    @Test
    void one_restarts_on_a_retired_host_and_starts_no_etcd() throws InterruptedException {
        assertThat(card("remove member 10.0.1.3")).contains("and stay stopped", "Lock its start");

        runs("remove member 10.0.1.3", RunState.DONE);

        requiring.crash(3);
        assertThat(requiring.states()).containsOnly(RUNNING);
        assertThat(machines.hasData(3)).isFalse();
    }

    @Test
    void a_stop_names_them_and_takes_down_only_the_one_that_is_bound() throws InterruptedException {
        assertThat(card("stop member 10.0.1.3"))
                .containsPattern(
                        "flanneld.service .* will stop with etcd, and stay stopped.*patroni.service .* will keep"
                                + " running");

        runs("stop member 10.0.1.3", RunState.DONE);

        assertThat(requiring.states()).containsOnly(RUNNING);
        assertThat(bound.states()).containsExactly(RUNNING, RUNNING, STOPPED);
    }

    @Test
    void a_stop_that_an_open_run_leaves_to_people_is_printed_with_their_names() throws InterruptedException {
        bot.answer("alice", "health");
        stopsAt("Save", "remove member 10.0.1.3");
        bot.cluster.powerOff(3);
        List.of(1, 2).forEach(machines::emptyDisk);
        List.of(1, 2).forEach(machines::runPlaybook);
        bot.clock.advance(Duration.ofSeconds(10));

        assertThat(bot.answer("alice", "diagnose"))
                .contains(
                        "patroni.service depends on etcd, and will keep running",
                        "\n  systemctl stop --job-mode=ignore-requirements etcd2.service\n",
                        StartLock.FILE_NAME)
                .doesNotContain("stop member");
    }

    @Test
    void one_that_fails_holds_up_no_recovery_and_the_abort_keeps_the_members() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.cluster.kill(2);
        bot.cluster.wipeMemberData(3);
        bot.cluster.kill(3);
        bound.failsToStart(1, true);

        runs("recover cluster from 10.0.1.1", RunState.NEEDS_PERSON);

        assertThat(orders("abort", RunState.FAILED))
                .contains("were made, and stay in effect", "Not running on 10.0.1.1");
        assertThat(bot.cluster.members()).hasSize(3);
        assertThat(machines.served()).hasSize(1);
    }

    @Test
    void an_abort_after_the_point_of_no_return_starts_them_too() throws InterruptedException {
        runs("save snapshot", RunState.DONE);
        bound.failsToStart(1, true);
        runs("restore cluster from latest", RunState.NEEDS_PERSON);

        orders("abort", RunState.FAILED);

        assertThat(bound.states()).containsExactly(FAILED, RUNNING, RUNNING);
    }

    private String card(String ask) throws InterruptedException {
        var reply = bot.reply("alice", "preview " + ask);
        assertThat(reply).as(reply.text()).isInstanceOf(Notice.PlanPreviewed.class);
        return CardView.unabridged(((Notice.PlanPreviewed) reply).card()).toPlainText();
    }

    private void stopsAt(String action, String ask) throws InterruptedException {
        bot.interceptor.before(action, () -> bot.stops("alice"));
        runs(ask, RunState.STOPPED);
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
}
