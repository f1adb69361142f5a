package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A host that was off when a plan took it out comes back. Whole runs on simulated hosts.
@Tag("slow")
final class ReturnedHostTest {
    private static final String REPLACE = "replace member 10.0.1.1 with 10.0.1.4";
    private static final String PROMISE = "If 10.0.1.1 comes back within 30 days, I stop etcd there";

    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 1));
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);

    @BeforeEach
    void seeTheHosts() throws InterruptedException {
        machines.listOnlyItself(1);
        write(3);
        assertThat(bot.answer("alice", "diagnose")).contains("healthy");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_replaced_host_that_returns_empty_is_stopped_once_and_its_writes_are_counted() throws InterruptedException {
        replaceFirstHost();
        assertThat(tick()).isEmpty();
        returnEmpty();
        write(7);

        assertThat(tick()).contains("10.0.1.1 answers again", "stopped and locked", "took 7 writes that prod-eu");
        assertThat(bot.newestRun().plan().title()).startsWith("stop member 10.0.1.1");
        assertThat(bot.newestRun().state()).isEqualTo(RunState.DONE);
        bot.cluster.reboot(1);
        assertThat(unitOn(1).running()).isFalse();
        assertThat(machines.hasData(1)).isTrue();
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(2, 3, 4);

        machines.deleteLock(1);
        machines.runPlaybook(1);
        assertThat(tick()).isEmpty();
        assertThat(unitOn(1).running()).isTrue();
    }

    @Test
    void a_log_that_cannot_be_read_is_not_reported_as_no_writes() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        var unread =
                HostView.DataDirectory.of("/var/lib/etcd2", true, "700", "etcd", List.of("member"), Optional.empty());
        bot.interceptor.viewsAs = view -> view instanceof HostView.Reached(var host, var evidence, var facts)
                        && host.value().equals("10.0.1.1")
                ? new HostView.Reached(host, evidence, facts.withDataDirectory(unread))
                : view;

        assertThat(tick()).contains("stopped and locked", "I do not know whether it took writes");
    }

    @Test
    void the_stop_is_still_owed_after_a_restart_of_the_bot() throws InterruptedException {
        replaceFirstHost();
        bot.dieAndReturn();
        bot.cluster.powerOn(1);

        assertThat(tick()).contains("stopped and locked");
        assertThat(unitOn(1).isStartLocked()).isTrue();
    }

    @Test
    void a_stop_that_the_end_of_the_bot_interrupts_stays_owed() throws InterruptedException {
        replaceFirstHost();
        returnEmpty();
        bot.interceptor.before("LockStart", () -> {
            throw new IllegalStateException("the bot dies here");
        });
        assertThat(tick()).isEmpty();
        bot.dieAndReturn();

        assertThat(bot.newestRun().state()).isEqualTo(RunState.FAILED);
        assertThat(tickWithoutActions()).isEmpty();
        assertThat(unitOn(1).running()).isFalse();
        bot.cluster.reboot(1);
        assertThat(tick()).contains("stopped and locked");
    }

    @Test
    void a_host_that_refuses_the_stop_is_reported_and_tried_again() throws InterruptedException {
        replaceFirstHost();
        returnEmpty();
        bot.interceptor.refusesOnce.add("10.0.1.1");

        assertThat(tick()).contains("I could not stop", "`stop member 10.0.1.1`");
        assertThat(tick()).contains("stopped and locked");
    }

    @Test
    void nothing_is_stopped_once_the_approver_has_left_the_configuration() throws InterruptedException {
        replaceFirstHost();
        bot.configuration.people(TestBot.roster(List.of("unix"), "alice", "carol"));
        bot.dieAndReturn();
        returnEmpty();

        assertThat(tickWithoutActions()).contains("I could not stop", "bob");
        assertThat(tickWithoutActions()).isEmpty();
    }

    @Test
    void a_host_that_was_listed_again_by_hand_is_no_longer_retired() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.addExternally(Url.parse("http://10.0.1.1:2380").orElseThrow());
        bot.clock.advance(Duration.ofSeconds(10));
        assertThat(bot.answer("alice", "health")).contains("10.0.1.1");
        List.of(2, 3, 4).forEach(bot.cluster::powerOff);
        returnEmpty();

        assertThat(tickWithoutActions()).isEmpty();
    }

    @Test
    void a_returned_host_is_never_the_advised_source_however_many_writes_it_has() throws InterruptedException {
        replaceFirstHost();
        returnEmpty();
        List.of(2, 3, 4).forEach(bot.cluster::freeze);
        write(50);
        List.of(2, 3, 4).forEach(bot.cluster::thaw);

        assertThat(bot.answer("alice", "diagnose"))
                .contains("stop member 10.0.1.1")
                .doesNotContain("recover cluster");

        List.of(2, 3).forEach(machines::emptyDisk);
        assertThat(bot.answer("alice", "diagnose")).doesNotContain("recover cluster from 10.0.1.1");
        assertThat(tick()).contains("stopped and locked");
        assertThat(bot.answer("alice", "diagnose"))
                .contains("recover cluster from 10.0.1.4")
                .doesNotContain("recover cluster from 10.0.1.1");
    }

    @Test
    void a_host_that_fails_right_after_it_has_joined_is_known() throws InterruptedException {
        carryOut("add member new at 10.0.1.4");
        bot.cluster.powerOff(4);

        assertThat(carryOut("remove member 10.0.1.4")).contains("If 10.0.1.4 comes back within 30 days");
    }

    @Test
    void a_new_machine_at_the_old_address_is_not_touched() throws InterruptedException {
        replaceFirstHost();
        machines.changeMachineId(1);
        returnEmpty();

        assertThat(tickWithoutActions()).contains("I leave it alone, because it is another machine");
        assertThat(tickWithoutActions()).isEmpty();
    }

    @Test
    void an_etcd_with_other_settings_is_not_touched() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.leave(
                1,
                "/etc/systemd/system/etcd2.service.d/50-staging.conf",
                "[Service]\nEnvironment=\"ETCD_INITIAL_CLUSTER_TOKEN=staging\"\n");
        returnEmpty();

        assertThat(tickWithoutActions()).contains("I leave it alone, because its etcd has been set up anew");
    }

    @Test
    void data_that_somebody_has_put_there_is_not_touched() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        machines.foundAlone(1, 5);

        assertThat(tickWithoutActions()).contains("I leave it alone, because its etcd has been set up anew");
    }

    @Test
    void a_restore_by_hand_with_the_old_settings_is_not_touched() throws InterruptedException {
        replaceFirstHost();
        returnEmpty();
        bot.interceptor.answersAs = view ->
                view instanceof EndpointView.Answered(var url, var evidence, var was, var reading)
                                && url.host().equals("10.0.1.1")
                        ? new EndpointView.Answered(
                                url,
                                evidence,
                                was.withTerm(2)
                                        .withRaftIndex(4)
                                        .withAppliedIndex(4)
                                        .withLearner(false)
                                        .withRevision(500)
                                        .withV2(V2Store.OFF),
                                reading)
                        : view;

        assertThat(tickWithoutActions()).contains("I leave it alone, because its etcd has been set up anew");
    }

    @Test
    void a_host_that_is_being_added_by_hand_is_not_touched() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        machines.emptyDisk(1);
        bot.cluster.addExternally(Url.parse("http://10.0.1.1:2380").orElseThrow());

        assertThat(tickWithoutActions()).isEmpty();
    }

    @Test
    void a_host_that_has_joined_again_by_a_plan_is_not_touched() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        machines.emptyDisk(1);
        carryOut("add member again at 10.0.1.1");

        assertThat(tickWithoutActions()).isEmpty();
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(1, 2, 3, 4);
    }

    @Test
    void the_approval_ends_after_the_time_on_the_card() throws InterruptedException {
        replaceFirstHost();
        bot.clock.advance(DataTrail.Retirement.STOP_TIME);
        returnEmpty();

        assertThat(tickWithoutActions()).isEmpty();
        assertThat(bot.answer("alice", "diagnose")).contains("stop member 10.0.1.1");
    }

    @Test
    void a_plan_that_nobody_has_approved_owes_nothing() throws InterruptedException {
        bot.cluster.powerOff(1);
        bot.plan("alice", REPLACE + " because it is off");
        bot.cluster.powerOn(1);

        assertThat(tickWithoutActions()).isEmpty();
    }

    @Test
    void the_old_majority_is_stopped_when_it_returns_after_a_restore() throws InterruptedException {
        carryOut("save snapshot");
        List.of(1, 2).forEach(bot.cluster::powerOff);
        assertThat(carryOut("restore cluster from latest lost 10.0.1.1,10.0.1.2"))
                .contains(PROMISE);
        List.of(1, 2).forEach(bot.cluster::powerOn);
        bot.clock.advance(Duration.ofSeconds(10));
        assertThat(machines.write()).hasSize(2);

        assertThat(bot.answer("alice", "diagnose"))
                .contains("stop member 10.0.1.1")
                .doesNotContain("recover cluster");
        assertThat(tick()).contains("10.0.1.1 answers again", "10.0.1.2 answers again", "may have writes");
        assertThat(machines.hostsIfAllServe()).containsExactly(3);
    }

    @Test
    void old_data_is_left_running_while_the_cluster_is_down() throws InterruptedException {
        List.of(1, 2).forEach(bot.cluster::powerOff);
        carryOut("recover cluster from 10.0.1.3 lost 10.0.1.1,10.0.1.2");
        bot.cluster.powerOff(3);
        List.of(1, 2).forEach(bot.cluster::powerOn);
        bot.clock.advance(Duration.ofSeconds(10));

        assertThat(tickWithoutActions()).isEmpty();

        bot.cluster.powerOn(3);
        assertThat(tick()).contains("10.0.1.1 answers again", "10.0.1.2 answers again");
    }

    private void replaceFirstHost() throws InterruptedException {
        bot.cluster.powerOff(1);
        assertThat(carryOut(REPLACE)).contains(PROMISE);
    }

    private void returnEmpty() {
        machines.emptyDisk(1);
        bot.cluster.powerOn(1);
        bot.clock.advance(Duration.ofSeconds(10));
    }

    private void write(int keys) {
        IntStream.range(0, keys).forEach(_ -> machines.write());
    }

    private String carryOut(String command) throws InterruptedException {
        var told = bot.told();
        bot.runs(command);
        var end = bot.outcomeAfter(told).text();
        assertThat(bot.newestRun().state()).as(end).isEqualTo(RunState.DONE);
        return end;
    }

    /// Lets a minute pass, and returns what the bot has then said of returned hosts.
    private String tick() {
        var told = bot.told();
        bot.clock.advance(Duration.ofMinutes(1));
        bot.tick();
        return bot.chat.told().stream()
                .skip(told)
                .map(one -> one.notice().text())
                .filter(text -> text.contains("answers again"))
                .collect(Collectors.joining("\n"));
    }

    private String tickWithoutActions() {
        var before = bot.cluster.acts();
        var said = tick();
        assertThat(bot.cluster.acts()).as(said).isEqualTo(before);
        return said;
    }

    private HostView.UnitFacts unitOn(int number) {
        return bot.cluster
                .observe(new Address("10.0.1." + number), Optional.empty(), Duration.ZERO)
                .unit()
                .orElseThrow();
    }
}
