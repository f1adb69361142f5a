package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.ProbedHosts;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What a later step needs is tried while nothing is lost yet.
final class TrialsTest {
    private static final String REPLACE = "replace member 10.0.1.2 because its disk was wiped";
    private static final Probe.Result DROPPED = new Probe.Result.Unmet("no answer");

    private final TestBot bot = new TestBot(3);
    private final ProbedHosts hosts = ProbedHosts.of(bot);

    @AfterEach
    void end() {
        bot.close();
    }

    private static Predicate<Probe> into(int number) {
        return probe ->
                probe instanceof Probe.Connection(_, var to) && to.host().equals("10.0.1." + number);
    }

    private static Predicate<Probe> outOf(int number) {
        return probe ->
                probe instanceof Probe.Connection(var from, _) && from.equals(new Address("10.0.1." + number));
    }

    @Test
    void the_card_says_in_one_line_what_was_tried() throws Exception {
        bot.cluster.wipeMemberData(2);

        assertThat(bot.answer("alice", REPLACE).lines().filter(line -> line.contains("Ready: ")))
                .containsExactly(
                        "! Ready: The preflight checks passed. They covered directories, disk space, the required"
                                + " programs, my permissions in etcd and the peer port in both directions.");
        assertThat(hosts.asked().stream().filter(Probe.Connection.class::isInstance))
                .hasSize(4);
    }

    @Test
    void no_member_is_removed_whose_successor_the_others_cannot_reach() throws Exception {
        bot.cluster.wipeMemberData(2);
        hosts.answer(into(2), DROPPED);

        assertThat(bot.refusal("alice", REPLACE))
                .contains("10.0.1.1 and 10.0.1.3 cannot connect to peer port 2380 on 10.0.1.2: no answer.")
                .doesNotContain("recover");
        assertThat(bot.journal.runs()).isEmpty();
    }

    @Test
    void nor_one_whose_successor_cannot_reach_the_others() throws Exception {
        bot.cluster.wipeMemberData(2);
        hosts.answer(outOf(2), DROPPED);

        assertThat(bot.refusal("alice", REPLACE)).contains("10.0.1.2 cannot connect to peer port 2380 on 10.0.1.1");
    }

    @Test
    void a_reset_is_a_firewall_only_where_a_process_listens() throws Exception {
        bot.cluster.wipeMemberData(2);
        hosts.answer(into(2), new Probe.Result.Reset());
        assertThat(bot.refusal("alice", REPLACE)).contains("refused although a process listens there");

        hosts.answer(probe -> probe instanceof Probe.Listener, new Probe.Result.Unmet(""));
        assertThat(bot.answer("alice", REPLACE)).contains("the peer port in both directions");
    }

    @Test
    void one_lost_packet_refuses_no_plan() throws Exception {
        bot.cluster.wipeMemberData(2);
        var first = new AtomicBoolean(true);
        hosts.answer(into(2).and(_ -> first.getAndSet(false)), DROPPED);

        assertThat(bot.answer("alice", REPLACE)).contains("Ready: The preflight checks passed");
    }

    @Test
    void a_member_with_its_data_needs_only_one_direction() throws Exception {
        var follower = bot.following();
        hosts.answer(into(follower), DROPPED);
        assertThat(bot.answer("alice", "preview restart member 10.0.1." + follower))
                .contains("and the peer port.");

        hosts.answer(outOf(follower), DROPPED);
        assertThat(bot.refusal("alice", "restart member 10.0.1." + follower)).contains("cannot connect to peer port");
    }

    @Test
    void what_could_not_be_tried_is_on_the_card() throws Exception {
        bot.cluster.wipeMemberData(2);
        hosts.answer(outOf(3), new Probe.Result.Untried("there is no bash"));

        assertThat(bot.answer("alice", REPLACE))
                .contains("I could not check the peer port from 10.0.1.3 to 10.0.1.2.")
                .doesNotContain("both directions");
    }

    @Test
    void a_need_that_is_lost_while_the_plan_waits_voids_it_before_any_change() throws Exception {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan(REPLACE);
        hosts.answer(
                probe -> probe instanceof Probe.MovableData, new Probe.Result.Unmet("/var/lib/etcd2 is read-only"));

        bot.approve(plan);

        assertThat(bot.awaits(RunState.VOID).text())
                .contains("Nothing was changed", "On 10.0.1.2, /var/lib/etcd2 is read-only.");
        assertThat(bot.kinds()).doesNotContain("Fence", "Remove");
    }

    @Test
    void a_need_that_is_lost_in_mid_run_halts_it_before_the_point_of_no_return() throws Exception {
        bot.cluster.wipeMemberData(2);
        bot.interceptor.before("Fence", () -> {
            hosts.answer(into(2), DROPPED);
            bot.clock.pause(Duration.ofSeconds(4));
        });

        bot.approve(bot.plan(REPLACE));

        assertThat(bot.awaits(RunState.NEEDS_PERSON).text()).contains("cannot connect to peer port 2380 on 10.0.1.2");
        assertThat(bot.kinds()).contains("Fence").doesNotContain("Remove");

        hosts.answer(into(2), new Probe.Result.Met());
        bot.says("alice", "retry");
        assertThat(bot.awaits(RunState.DONE).text()).contains("3 of 3 members");
    }

    @Test
    void a_recovery_is_tried_between_the_survivor_and_all_who_rejoin() throws Exception {
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        hosts.answer(outOf(2).and(into(3)), DROPPED);

        assertThat(bot.refusal("alice", "recover cluster from 10.0.1.1 because two disks are gone"))
                .contains("10.0.1.2 cannot connect to peer port 2380 on 10.0.1.3");
    }

    @Test
    void nothing_is_stopped_for_a_snapshot_that_has_rotted() throws Exception {
        bot.runs("save snapshot");
        bot.awaits(RunState.DONE);
        IntStream.rangeClosed(1, 3).forEach(bot.cluster::wipeMemberData);
        bot.interceptor.snapshotsIntact = false;

        assertThat(bot.refusal("alice", "restore cluster from latest because all disks are gone"))
                .contains("is damaged: it does not match its checksum.");
        assertThat(bot.interceptor.snapshotsRead).hasValue(1);
    }

    @Test
    void only_what_failed_is_tried_again() throws Exception {
        bot.cluster.wipeMemberData(2);
        hosts.answer(
                Probe.UnusedData.class::isInstance,
                new Probe.Result.Unmet("process 7 (bash) holds files in /var/lib/etcd2"));

        assertThat(bot.refusal("alice", REPLACE)).contains("process 7 (bash)", "Stop that process on 10.0.1.2");
        assertThat(hosts.asked()).filteredOn(Probe.UnusedData.class::isInstance).hasSize(2);
        assertThat(hosts.asked())
                .filteredOn(Probe.MovableData.class::isInstance)
                .hasSize(1);
    }

    @Test
    void rights_that_etcd_did_not_confirm_are_not_claimed() throws Exception {
        bot.cluster.wipeMemberData(2);
        bot.interceptor.rights = new Probe.Result.Untried("it did not answer");

        assertThat(bot.answer("alice", REPLACE))
                .contains("I could not check my permissions in etcd: it did not answer.")
                .containsOnlyOnce("my permissions")
                .doesNotContain("The preflight checks passed");
    }

    /// The first step of this plan is skipped, because the member does not lead.
    @Test
    void a_restart_is_tried_again_before_the_stop() throws Exception {
        var plan = bot.plan("restart member 10.0.1." + bot.following() + " because it was patched");
        hosts.answer(Probe.Program.class::isInstance, new Probe.Result.Unmet("the program is missing"));

        bot.approve(plan);

        assertThat(bot.awaits(RunState.VOID).text()).contains("the program is missing");
        assertThat(bot.cluster.acts()).isEmpty();
    }

    @Test
    void health_names_the_blocked_port_of_a_member_that_runs_and_does_not_take_part() throws Exception {
        hosts.answer(into(2), DROPPED);
        assertThat(bot.answer("alice", "health")).doesNotContain("2380");
        assertThat(hosts.asked()).isEmpty();

        bot.cluster.freeze(2);

        assertThat(bot.answer("alice", "health"))
                .contains("10.0.1.1 and 10.0.1.3 cannot connect to peer port 2380 on 10.0.1.2");
    }
}
