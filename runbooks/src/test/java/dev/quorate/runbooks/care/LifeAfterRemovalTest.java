package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What people meet after a plan has taken a host out: other plans, false alarms, and a second accident.
@Tag("slow")
final class LifeAfterRemovalTest {
    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 1), "3.6.7");
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);

    @BeforeEach
    void seeTheHosts() throws InterruptedException {
        machines.listOnlyItself(1);
        machines.listOnlyItself(3);
        write(20);
        assertThat(diagnose()).contains("healthy");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_stopped_host_joins_again_and_is_stopped_again_after_its_next_removal() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        assertThat(tick()).contains("stopped and locked");

        carryOut("move member 10.0.1.4 to 10.0.1.1");
        assertThat(tick()).isEmpty();
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(1, 2, 3);

        bot.cluster.powerOff(1);
        assertThat(carryOut("remove member 10.0.1.1")).contains("If 10.0.1.1 comes back");
        bot.cluster.powerOn(1);
        assertThat(tick()).contains("stopped and locked");
    }

    @Test
    void a_restore_leaves_out_a_removed_host_and_keeps_its_stop_owed() throws InterruptedException {
        replaceFirstHost();
        carryOut("save snapshot");
        carryOut("restore cluster from latest");
        returnEmpty(1);

        assertThat(tick()).contains("stopped and locked");
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(2, 3, 4);
    }

    @Test
    void a_stopped_host_with_more_writes_does_not_make_the_cluster_look_ill() throws InterruptedException {
        replaceFirstHost();
        returnEmpty(1);
        List.of(2, 3, 4).forEach(bot.cluster::freeze);
        write(50);
        List.of(2, 3, 4).forEach(bot.cluster::thaw);
        assertThat(tick()).contains("took 50 writes");

        assertThat(diagnose()).contains("healthy").doesNotContain("recover cluster", "stop member");
        carryOut("restart members");
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(2, 3, 4);
    }

    @Test
    void a_hidden_follower_stays_until_people_stop_it_as_the_refusal_says() throws InterruptedException {
        bot.leads(1);
        bot.interceptor.hidden.add("10.0.1.2");

        assertThat(diagnose()).doesNotContain("remove member", "replace member");
        assertThat(bot.refusal("alice", "replace member 10.0.1.2 with 10.0.1.4"))
                .contains("stop member 10.0.1.2");
        carryOut("stop member 10.0.1.2");
        carryOut("replace member 10.0.1.2 with 10.0.1.4");
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(1, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"killed", "frozen", "off", "empty"})
    void the_successor_can_be_removed_when_it_fails_while_the_bot_is_down(String fault) throws InterruptedException {
        replaceFirstHost();
        switch (fault) {
            case "killed" -> bot.cluster.kill(4);
            case "frozen" -> bot.cluster.freeze(4);
            case "off" -> bot.cluster.powerOff(4);
            default -> machines.emptyDisk(4);
        }
        bot.dieAndReturn();

        carryOut("remove member 10.0.1.4");
        assertThat(machines.hostsIfAllServe()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void a_stopped_host_with_the_last_copy_can_be_the_source() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        assertThat(tick()).contains("stopped and locked");
        var writes = bot.cluster.writesOn(1);
        List.of(2, 3, 4).forEach(machines::emptyDisk);

        assertThat(diagnose()).doesNotContain("recover cluster");
        carryOut("recover cluster from 10.0.1.1");
        assertThat(bot.cluster.writesOn(1)).containsAll(writes);
        assertThat(tick()).isEmpty();
        assertThat(machines.hostsIfAllServe()).contains(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_old_majority_is_not_stopped_for_a_cluster_that_has_lost_its_data(boolean isNoticed)
            throws InterruptedException {
        recoverOnThirdHost();
        bot.cluster.powerOff(3);
        returnEmpty(3);
        if (isNoticed) {
            diagnose();
        }
        List.of(1, 2).forEach(bot.cluster::powerOn);

        assertThat(tick()).isEmpty();
        assertThat(diagnose()).contains("recover cluster from 10.0.1.2").doesNotContain("stop member 10.0.1.1");
        var writes = bot.cluster.writesOn(2);
        carryOut("recover cluster from 10.0.1.2");
        assertThat(bot.cluster.writesOn(3)).containsAll(writes);
    }

    @Test
    void the_old_majority_is_a_way_out_when_the_survivor_is_gone() throws InterruptedException {
        recoverOnThirdHost();
        bot.cluster.powerOff(3);
        List.of(1, 2).forEach(bot.cluster::powerOn);
        assertThat(tick()).isEmpty();

        assertThat(diagnose()).contains("accept data loss");
        bot.cluster.powerOn(3);
        assertThat(diagnose()).doesNotContain("stop member 10.0.1.3", "recover cluster from 10.0.1.1");
        assertThat(tick()).contains("10.0.1.1 answers again", "10.0.1.2 answers again");
    }

    @Test
    void the_old_majority_stays_retired_when_it_is_seen_alone_with_more_writes() throws InterruptedException {
        recoverOnThirdHost();
        bot.cluster.powerOff(3);
        List.of(1, 2).forEach(bot.cluster::powerOn);
        bot.clock.advance(Duration.ofSeconds(10));
        write(50);
        diagnose();
        bot.cluster.powerOn(3);

        assertThat(diagnose()).doesNotContain("recover cluster from 10.0.1.1", "recover cluster from 10.0.1.2");
        assertThat(tick()).contains("10.0.1.1 answers again", "10.0.1.2 answers again");
        assertThat(diagnose()).doesNotContain("recover cluster from 10.0.1.1", "recover cluster from 10.0.1.2");
        carryOut("add member new at 10.0.1.4");
    }

    @Test
    void the_old_majority_stays_running_once_people_have_accepted_its_data() throws InterruptedException {
        recoverOnThirdHost();
        bot.cluster.powerOff(3);
        List.of(1, 2).forEach(bot.cluster::powerOn);
        bot.clock.advance(Duration.ofSeconds(10));
        diagnose();
        carryOut("accept data loss");
        write(10);
        diagnose();
        bot.cluster.powerOn(3);

        assertThat(tick()).isEmpty();
    }

    @Test
    void a_stopped_majority_is_a_source_when_the_survivor_loses_its_disk() throws InterruptedException {
        recoverOnThirdHost();
        List.of(1, 2).forEach(bot.cluster::powerOn);
        assertThat(tick()).contains("10.0.1.1 answers again", "10.0.1.2 answers again");
        var writes = bot.cluster.writesOn(1);
        machines.emptyDisk(3);

        assertThat(diagnose()).contains("10.0.1.1 has revision");
        carryOut("recover cluster from 10.0.1.1");
        assertThat(bot.cluster.writesOn(1)).containsAll(writes);
        assertThat(tick()).isEmpty();
        assertThat(machines.hostsIfAllServe()).contains(1);
    }

    @Test
    void the_writes_of_a_stopped_majority_are_set_aside_and_not_recovered() throws InterruptedException {
        recoverOnThirdHost();
        bot.cluster.freeze(3);
        List.of(1, 2).forEach(bot.cluster::powerOn);
        bot.clock.advance(Duration.ofSeconds(10));
        write(50);
        bot.cluster.thaw(3);
        assertThat(tick()).contains("may have writes");

        assertThat(diagnose()).contains("member.removed").doesNotContain("recover cluster", "I did not plan");
    }

    /// A bot with another store stands for work by hand while this one is down.
    @Test
    void a_host_that_has_joined_again_unseen_is_the_advised_source() throws InterruptedException {
        replaceFirstHost();
        bot.cluster.powerOn(1);
        machines.emptyDisk(1);
        bot.configuration.store(new MemoryAuditRecord().toStore());
        bot.dieAndReturn();
        var told = bot.told();
        bot.runs("add member again at 10.0.1.1");
        bot.awaitsAfter(told, RunState.DONE);
        write(5);
        List.of(2, 3, 4).forEach(machines::emptyDisk);
        bot.configuration.store(bot.journal.toStore());
        bot.dieAndReturn();

        assertThat(diagnose()).contains("recover cluster from 10.0.1.1");
    }

    @Test
    void a_removed_host_with_data_that_the_cluster_has_lost_is_the_advised_source() throws InterruptedException {
        bot.cluster.powerOff(1);
        carryOut("remove member 10.0.1.1");
        diagnose();
        bot.cluster.foundAgainOn(List.of(2, 3));
        diagnose();
        bot.cluster.powerOn(1);
        bot.cluster.kill(1);

        assertThat(diagnose()).contains("recover cluster from 10.0.1.1");
    }

    @Test
    void a_returned_host_is_stopped_only_after_the_run_that_is_under_way() throws InterruptedException {
        replaceFirstHost();
        var saidDuringRun = new AtomicReference<>("the run has not got that far");
        bot.interceptor.before("MoveLeader", () -> {
            bot.cluster.powerOn(1);
            saidDuringRun.set(tick());
        });
        var told = bot.told();
        bot.runs("move leader to 10.0.1.4");
        bot.outcomeAfter(told);

        assertThat(saidDuringRun).hasValue("");
        assertThat(tick()).contains("stopped and locked");
    }

    private void replaceFirstHost() throws InterruptedException {
        bot.cluster.powerOff(1);
        carryOut("replace member 10.0.1.1 with 10.0.1.4");
    }

    private void recoverOnThirdHost() throws InterruptedException {
        List.of(1, 2).forEach(bot.cluster::powerOff);
        carryOut("recover cluster from 10.0.1.3 lost 10.0.1.1,10.0.1.2");
        write(2);
        diagnose();
    }

    private void returnEmpty(int number) {
        machines.emptyDisk(number);
        bot.cluster.powerOn(number);
        bot.clock.advance(Duration.ofSeconds(10));
    }

    private void write(int keys) {
        IntStream.range(0, keys).forEach(_ -> machines.write());
    }

    private String diagnose() throws InterruptedException {
        return bot.answer("alice", "diagnose");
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
}
