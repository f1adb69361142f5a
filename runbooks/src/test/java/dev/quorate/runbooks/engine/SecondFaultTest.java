package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A second fault meets a start of etcd, on a whole bot. 10.0.1.2 leads, and the members have a static list.
@Tag("slow")
class SecondFaultTest {
    private static final Version NEW = new Version(3, 6, 17);

    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.5.36");
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);
    private final List<Integer> acknowledged = new ArrayList<>();

    @BeforeEach
    void begin() {
        machines.useStaticList();
        bot.interceptor.showLogs();
        bot.interceptor.showVitals();
        bot.leads(2);
        write();
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private void write() {
        for (var key = 0; key < 50; key++) {
            acknowledged.addAll(machines.write());
        }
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

    private Plan preview(String ask) throws InterruptedException {
        var reply = bot.reply("alice", "preview " + ask);
        assertThat(reply).as(reply.text()).isInstanceOf(Notice.PlanPreviewed.class);
        return ((Notice.PlanPreviewed) reply).card().request().plan();
    }

    private void stopsWithOneDown(String ask) throws InterruptedException {
        bot.interceptor.before("StopMember", () -> bot.stops("alice"));
        runs(ask, RunState.STOPPED);
    }

    /// Stops a rolling restart at 10.0.1.1. Clients write on. Then 10.0.1.3 dies, and 10.0.1.2 comes back empty.
    private void staleBesideEmpty() throws InterruptedException {
        stopsWithOneDown("restart members");
        write();
        bot.cluster.kill(3);
        bot.cluster.wipeMemberData(2);
    }

    private void upgrade(int... hosts) {
        IntStream.rangeClosed(1, 3).forEach(host -> bot.cluster.install(host, NEW));
        for (var host : hosts) {
            bot.cluster.reboot(host);
        }
    }

    private void servesAllWrites() {
        assertThat(machines.served())
                .singleElement()
                .satisfies(writes -> assertThat(Arrays.stream(writes).boxed()).containsAll(acknowledged));
    }

    private Optional<String> clusterVersion() {
        return machines.clusterVersion().map(VersionStep::line);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_abort_does_not_start_a_stale_member_beside_an_empty_one(boolean afterCrash) throws InterruptedException {
        staleBesideEmpty();
        if (afterCrash) {
            bot.dieAndReturn();
        }

        assertThat(orders("abort", RunState.FAILED))
                .contains("etcd stays stopped on 10.0.1.1", "`recover cluster from 10.0.1.3`")
                .doesNotContain("All changes were undone");
        assertThat(machines.served()).isEmpty();

        runs("recover cluster from 10.0.1.3", RunState.DONE);
        servesAllWrites();
    }

    @Test
    void neither_does_a_resume_or_a_retry() throws InterruptedException {
        staleBesideEmpty();

        assertThat(orders("resume", RunState.NEEDS_PERSON)).contains("I did not start etcd on 10.0.1.1", "`abort ");
        assertThat(orders("retry", RunState.NEEDS_PERSON)).contains("I did not start etcd on 10.0.1.1");
        assertThat(machines.served()).isEmpty();
    }

    @Test
    void a_quota_below_the_database_is_found_and_no_member_is_restarted_with_it() throws InterruptedException {
        machines.setQuota(3, 1000);

        assertThat(bot.answer("alice", "diagnose")).contains("A restart of etcd on 10.0.1.3 would stop all writes");
        assertThat(bot.refusal("alice", "restart members")).contains("raise quota-backend-bytes");
        bot.cluster.wipeMemberData(3);
        assertThat(bot.refusal("alice", "replace member 10.0.1.3 because it is wiped"))
                .contains("raise quota-backend-bytes");
    }

    @Test
    void a_quota_that_shrinks_while_a_member_is_down_keeps_it_down() throws InterruptedException {
        stopsWithOneDown("restart members");
        machines.setQuota(1, 1000);

        assertThat(orders("abort", RunState.FAILED)).contains("raise quota-backend-bytes", "`start member 10.0.1.1`");
        write();
        assertThat(machines.hasAlarm()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start member 10.0.1.3", "restart member 10.0.1.3"})
    void the_start_that_ends_an_upgrade_says_so_and_saves_a_snapshot(String ask) throws InterruptedException {
        upgrade(1, 2);
        bot.cluster.kill(3);
        assertThat(bot.answer("alice", "diagnose")).contains("makes the upgrade to 3.6 final");

        var plan = preview(ask);

        assertThat(plan.risk()).isEqualTo(Risk.DESTRUCTIVE);
        assertThat(plan.step(1).action()).isInstanceOf(Action.SaveSnapshot.class);
        assertThat(plan.steps().getLast().pointOfNoReturn()).isTrue();
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.startsWith("WARNING: This plan ends an upgrade. "));
        runs(ask, RunState.DONE);
        assertThat(clusterVersion()).contains("3.6");
    }

    @Test
    void a_version_that_is_installed_after_the_approval_ends_no_upgrade() throws InterruptedException {
        upgrade(2, 3);
        bot.cluster.install(1, new Version(3, 5, 36));
        stopsWithOneDown("restart member 10.0.1.1");
        bot.cluster.install(1, NEW);

        assertThat(orders("resume", RunState.NEEDS_PERSON)).contains("The approved plan did not mention that");
        assertThat(orders("abort", RunState.FAILED)).contains("etcd stays stopped on 10.0.1.1", "install etcd 3.5");
        assertThat(clusterVersion()).contains("3.5");
    }

    @Test
    void a_member_is_replaced_in_the_middle_of_an_upgrade_which_then_goes_on() throws InterruptedException {
        upgrade(1);
        bot.cluster.wipeMemberData(3);
        assertThat(preview("replace member 10.0.1.3").finishesUpgrade()).isFalse();

        runs("replace member 10.0.1.3", RunState.DONE);
        assertThat(clusterVersion()).contains("3.5");
        runs("restart members", RunState.DONE);

        assertThat(clusterVersion()).contains("3.6");
        servesAllWrites();
    }

    @Test
    void replacing_the_last_old_member_announces_the_end_of_the_upgrade() throws InterruptedException {
        upgrade(1, 2);
        bot.cluster.wipeMemberData(3);

        assertThat(preview("replace member 10.0.1.3").remarkTexts())
                .anyMatch(remark -> remark.contains("The removal of 10.0.1.3 makes the upgrade to 3.6 final"));
    }

    @Test
    void an_abort_does_not_roll_back_a_restore_that_has_served() throws InterruptedException {
        runs("save snapshot", RunState.DONE);
        IntStream.rangeClosed(1, 3).forEach(machines::emptyDisk);
        bot.interceptor.before("Start", () -> bot.interceptor.before("Start", () -> bot.stops("alice")));
        runs("restore cluster from latest", RunState.STOPPED);
        write();

        assertThat(orders("abort", RunState.NEEDS_PERSON)).contains("clients may have written to it");
        orders("abort", RunState.FAILED);

        assertThat(acknowledged).hasSize(100);
        servesAllWrites();
    }

    @Test
    void a_survivor_whose_data_went_back_after_its_backup_does_not_start_alone() throws InterruptedException {
        machines.copyDisks();
        write();
        leaveOnlyTheFirst();
        bot.interceptor.before("WriteDropIn", () -> machines.putOldDiskBack(1));

        assertThat(runs("recover cluster from 10.0.1.1", RunState.NEEDS_PERSON))
                .containsPattern("Ask me:\n`abort \\w+`$")
                .contains("is older than it was");
        orders("abort", RunState.FAILED);
        runs("recover cluster from 10.0.1.1", RunState.DONE);

        servesAllWrites();
    }

    private void leaveOnlyTheFirst() {
        bot.cluster.kill(1);
        machines.emptyDisk(2);
        machines.emptyDisk(3);
    }

    /// In the member list of the emptied host, 10.0.1.3 is still a voter.
    @Test
    void a_new_member_does_not_take_its_id_from_a_peer_that_came_back_empty() throws InterruptedException {
        leaveOnlyTheFirst();
        bot.interceptor.before("Add", () -> bot.interceptor.before("Add", () -> bot.stops("alice")));
        runs("recover cluster from 10.0.1.1", RunState.STOPPED);
        bot.cluster.kill(2);
        bot.cluster.breakEtcd(2);
        bot.cluster.wipeMemberData(1);

        assertThat(orders("resume", RunState.NEEDS_PERSON))
                .contains("It could start under the id of an earlier member");

        assertThat(machines.served()).isEmpty();
    }

    @Test
    void a_lone_member_ends_an_upgrade_whatever_other_endpoints_are_configured() throws InterruptedException {
        runs("remove member 10.0.1.3", RunState.DONE);
        runs("remove member 10.0.1.2", RunState.DONE);
        bot.cluster.kill(1);
        bot.cluster.install(1, NEW);

        assertThat(preview("start member 10.0.1.1").finishesUpgrade()).isTrue();
    }
}
