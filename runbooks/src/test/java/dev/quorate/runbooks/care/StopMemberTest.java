package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `stop member`, and the lock that keeps a stopped or retired host from starting. Whole runs on simulated hosts.
final class StopMemberTest {
    private TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 1));

    @AfterEach
    void close() {
        bot.close();
    }

    private SimulatedMachines machines() {
        return new SimulatedMachines(bot.cluster, bot.clock);
    }

    private HostView.UnitFacts unitOn(int number) {
        return bot.cluster
                .observe(new Address("10.0.1." + number), Optional.empty(), Duration.ZERO)
                .unit()
                .orElseThrow();
    }

    private String carryOut(String command) throws InterruptedException {
        var told = bot.told();
        bot.runs(command);
        var end = bot.outcomeAfter(told).text();
        assertThat(bot.newestRun().state()).as(end).isEqualTo(RunState.DONE);
        bot.clock.advance(Duration.ofMinutes(1));
        return end;
    }

    private Plan planOf(String command) throws InterruptedException {
        return bot.card("alice", command + " because it is time").request().plan();
    }

    @Test
    void the_leader_stays_stopped_through_a_playbook_and_a_reboot_until_it_is_started() throws InterruptedException {
        var leader = bot.leading();
        var host = "10.0.1." + leader;

        assertThat(carryOut("stop member " + host)).contains("stays locked", "`start member " + host + "`");
        machines().runPlaybook(leader);
        bot.cluster.reboot(leader);

        assertThat(bot.kinds()).startsWith("MoveLeader StopMember LockStart UnmaskAndReload");
        assertThat(unitOn(leader).running()).isFalse();
        assertThat(bot.answer("alice", "diagnose")).contains("because alice asked for that", "start member " + host);
        assertThat(bot.refusal("alice", "stop member " + host)).contains("stopped already");

        carryOut("start member " + host);
        bot.cluster.reboot(leader);
        assertThat(unitOn(leader).isStartLocked()).isFalse();
        assertThat(machines().hostsIfAllServe()).hasSize(3);
    }

    @Test
    void the_card_says_what_is_left_of_the_quorum() throws InterruptedException {
        var plan = planOf("stop member node2");

        assertThat(plan.risk()).isEqualTo(Risk.CHANGING);
        assertThat(plan.remarkTexts())
                .anyMatch(remark -> remark.contains("2 of 3 members are up, and one more failure stops it"));
    }

    @Test
    void a_member_that_the_quorum_needs_is_not_stopped() throws InterruptedException {
        bot.cluster.kill(3);

        assertThat(bot.refusal("alice", "stop member 10.0.1.2")).contains("The cluster would lose quorum");
    }

    @Test
    void a_member_that_dies_after_the_approval_keeps_the_other_from_being_stopped() throws InterruptedException {
        var plan = bot.plan("stop member 10.0.1." + bot.following() + " because it is time");
        var asked = bot.following();
        bot.cluster.kill(3);
        bot.approve(plan);

        bot.awaits(RunState.VOID);
        assertThat(unitOn(asked).running()).isTrue();
    }

    @Test
    void an_empty_majority_is_stopped_although_it_serves_and_the_data_comes_back() throws InterruptedException {
        machines().useStaticList();
        bot.cluster.write();
        bot.answer("alice", "health");
        bot.cluster.powerOff(3);
        for (var host : List.of(1, 2)) {
            machines().emptyDisk(host);
        }
        machines().runPlaybook(1);
        machines().runPlaybook(2);
        bot.clock.advance(Duration.ofSeconds(10));

        assertThat(bot.answer("alice", "diagnose"))
                .contains("stop member 10.0.1.1", "stop member 10.0.1.2")
                .doesNotContain("systemctl stop");
        carryOut("stop member 10.0.1.1");
        assertThat(bot.newestRun().plan().risk()).isEqualTo(Risk.DISASTER);
        assertThat(bot.answer("alice", "diagnose")).contains("stop member 10.0.1.2");
        carryOut("stop member 10.0.1.2");
        bot.cluster.powerOn(3);
        List.of(1, 2).forEach(machines()::runPlaybook);

        assertThat(unitOn(1).running()).isFalse();
        assertThat(bot.answer("alice", "diagnose")).contains("recover cluster from 10.0.1.3");
        carryOut("recover cluster from 10.0.1.3");
        assertThat(machines().hostsIfAllServe()).hasSize(3);
    }

    @Test
    void the_leader_of_an_emptied_cluster_is_stopped_beside_a_founder_that_never_started() throws InterruptedException {
        bot.close();
        bot = new TestBot(5);
        machines().useStaticList();
        bot.cluster.write();
        bot.answer("alice", "health");
        bot.cluster.powerOff(5);
        var emptied = List.of(1, 2, 3, 4);
        emptied.forEach(machines()::emptyDisk);
        emptied.forEach(machines()::runPlaybook);
        bot.clock.advance(Duration.ofSeconds(10));

        assertThat(bot.answer("alice", "diagnose")).contains("Can 10.0.1.5 be brought back");
        for (var host : emptied) {
            assertThat(planOf("stop member 10.0.1." + host).risk()).isEqualTo(Risk.DISASTER);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove member 10.0.1.1", "move member 10.0.1.1 to 10.0.1.4"})
    void a_retired_founder_does_not_start_until_it_is_added_again(String command) throws InterruptedException {
        machines().listOnlyItself(1);

        assertThat(carryOut(command)).contains("etcd on 10.0.1.1 stays locked", StartLock.FILE_NAME);
        machines().runPlaybook(1);
        bot.cluster.reboot(1);

        assertThat(machines().hasData(1)).isFalse();
        carryOut("add member node1 at 10.0.1.1");
        bot.cluster.reboot(1);
        assertThat(machines().hostsIfAllServe()).contains(1);
    }

    @Test
    void a_stop_is_the_whole_cure_for_a_retired_host_whose_lock_was_deleted() throws InterruptedException {
        machines().listOnlyItself(1);
        carryOut("move member 10.0.1.1 to 10.0.1.4");
        machines().deleteLock(1);
        machines().runPlaybook(1);
        bot.clock.advance(Duration.ofSeconds(10));
        machines().write();

        assertThat(bot.answer("alice", "diagnose"))
                .contains("etcd on 10.0.1.1 is no member", "stop member 10.0.1.1")
                .doesNotContain("recover cluster");
        carryOut("stop member 10.0.1.1");
        assertThat(bot.newestRun().plan().risk()).isEqualTo(Risk.CHANGING);

        assertThat(machines().hostsIfAllServe()).containsExactlyInAnyOrder(2, 3, 4);
        assertThat(bot.answer("alice", "diagnose"))
                .startsWith("prod-eu is healthy")
                .doesNotContain("recover cluster");
    }

    @Test
    void a_host_that_was_off_when_it_was_retired_is_locked_before_its_data_is_moved() throws InterruptedException {
        machines().listOnlyItself(1);
        bot.cluster.powerOff(1);

        assertThat(carryOut("replace member 10.0.1.1 with 10.0.1.4"))
                .contains("I have never seen that machine", "`stop member 10.0.1.1`");

        bot.cluster.powerOn(1);
        bot.cluster.kill(1);
        assertThat(bot.answer("alice", "diagnose")).containsSubsequence("First lock", "stop member 10.0.1.1", "mv -nT");
        carryOut("stop member 10.0.1.1");
        assertThat(bot.answer("alice", "diagnose")).doesNotContain("stop member");
        machines().emptyDisk(1);
        machines().runPlaybook(1);
        assertThat(unitOn(1).running()).isFalse();
    }

    @Test
    void a_member_that_failed_is_started_before_one_that_was_stopped_on_purpose() throws InterruptedException {
        carryOut("stop member 10.0.1.2");
        bot.cluster.kill(3);

        assertThat(bot.answer("alice", "diagnose")).endsWith("start member 10.0.1.3");
    }

    @Test
    void the_host_of_an_aborted_replacement_stays_stopped() throws InterruptedException {
        machines().listOnlyItself(2);
        machines().emptyDisk(2);
        bot.cluster.breakEtcd(2);
        bot.runs("replace member 10.0.1.2");
        bot.awaits(RunState.NEEDS_PERSON);
        bot.cluster.repairEtcd(2);
        bot.cluster.kill(2);

        bot.says("bob", "abort");

        assertThat(bot.awaits(RunState.FAILED).text()).contains("etcd stays locked on 10.0.1.2");
        machines().runPlaybook(2);
        assertThat(unitOn(2).running()).isFalse();
    }

    @Test
    void either_of_two_members_is_restarted() throws InterruptedException {
        bot.close();
        bot = new TestBot(2);

        carryOut("restart member 10.0.1.1");
        carryOut("restart member 10.0.1.2");

        assertThat(machines().hostsIfAllServe()).hasSize(2);
    }

    @Test
    void a_lone_member_is_stopped_under_the_rule_for_disasters_and_started_again() throws InterruptedException {
        bot.close();
        bot = new TestBot(1);

        carryOut("stop member 10.0.1.1");
        assertThat(bot.newestRun().plan().risk()).isEqualTo(Risk.DISASTER);
        carryOut("start member 10.0.1.1");

        assertThat(machines().hostsIfAllServe()).containsExactly(1);
    }
}
