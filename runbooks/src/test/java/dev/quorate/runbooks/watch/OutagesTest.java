package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nothing but `quiet` holds back the call for a lost quorum or lost data, and what only looks like one calls nobody.
@Tag("slow")
final class OutagesTest {
    private static final String NO_QUORUM = "prod is without quorum";
    private static final String LOST = "The cluster has lost data";

    @AutoClose
    private final WatchingBot bot;

    private final SimulatedMachines machines;

    OutagesTest() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
        machines = new SimulatedMachines(bot.cluster(), bot.clock);
    }

    private void kill(int... members) {
        IntStream.of(members).forEach(bot.cluster()::kill);
    }

    private void revive(int... members) {
        IntStream.of(members).forEach(bot.cluster()::revive);
    }

    private void write(int keys) {
        IntStream.range(0, keys).forEach(_ -> bot.cluster().write());
    }

    private void rollBack(int... members) {
        IntStream.of(members).forEach(machines::putOldDiskBack);
        revive(members);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_quorum_that_is_lost_again_soon_after_over_is_called_at_once(boolean restarts) throws InterruptedException {
        kill(2, 3);
        bot.seconds(60);
        revive(2, 3);
        bot.seconds(180);
        assertThat(bot.message().text()).startsWith("Resolved.");
        if (restarts) {
            bot.restarts();
        }
        kill(2, 3);
        bot.seconds(20);

        assertThat(bot.calls()).hasSize(2).allMatch(text -> text.startsWith(NO_QUORUM));
    }

    @Test
    void a_restart_of_the_bot_does_not_hide_a_second_outage_under_an_open_message() throws InterruptedException {
        kill(2, 3);
        bot.seconds(60);
        revive(3);
        bot.seconds(10);
        kill(3);
        bot.restarts();
        bot.seconds(20);

        assertThat(bot.calls()).hasSize(2);
    }

    @Test
    void a_full_disk_holds_nothing_back_and_what_was_told_is_stored_later() throws InterruptedException {
        bot.disk.breakDown();
        kill(2, 3);
        bot.seconds(60);
        assertThat(bot.calls()).singleElement().asString().startsWith(NO_QUORUM);

        bot.disk.repair();
        bot.seconds(10);
        bot.restarts();
        bot.seconds(60);
        assertThat(bot.calls()).hasSize(1);
    }

    @Test
    void each_loss_of_data_is_called_once_while_a_member_is_down() throws InterruptedException {
        machines.copyDisks();
        write(50);
        kill(3);
        bot.seconds(60);
        rollBack(1, 2);
        bot.seconds(10);
        assertThat(bot.calls()).hasSize(2).last().asString().contains(LOST, "recover cluster from 10.0.1.3");

        write(5);
        bot.restarts();
        bot.seconds(600);
        assertThat(bot.calls()).hasSize(2);
        rollBack(1, 2);
        bot.seconds(10);
        assertThat(bot.calls()).hasSize(3);
    }

    @Test
    void a_loss_of_the_writes_since_the_last_stored_look_is_called_though_clients_cover_it_up()
            throws InterruptedException {
        machines.copyDisks();
        bot.restarts();
        bot.seconds(10);
        write(3);
        bot.seconds(10);
        rollBack(1, 2, 3);
        bot.site().etcd().onCloserLook = () -> write(5);
        bot.seconds(10);

        assertThat(bot.calls()).singleElement().asString().contains(LOST).doesNotContain("is healthy");
    }

    @Test
    void a_loss_that_only_the_stopped_members_disk_shows_is_called() throws InterruptedException {
        machines.copyDisks();
        write(5);
        kill(3);
        bot.seconds(60);
        rollBack(1, 2);
        write(20);
        bot.seconds(20);

        assertThat(bot.calls()).hasSize(2).last().asString().contains("10.0.1.3 has data that the cluster lacks");
    }

    @Test
    void deleted_keys_are_called_while_a_member_is_down() throws InterruptedException {
        kill(3);
        bot.seconds(60);
        bot.cluster().databases().deleteKeys(3);
        bot.seconds(30);

        assertThat(bot.calls()).hasSize(2).last().asString().contains("37 of 40 keys were deleted");
    }

    @Test
    void a_second_mass_deletion_is_not_hidden_by_the_message_on_the_first() throws InterruptedException {
        write(200);
        bot.seconds(60);
        bot.cluster().databases().deleteKeys(50);
        bot.seconds(300);
        assertThat(bot.calls()).hasSize(1);

        bot.cluster().databases().deleteKeys(0);
        bot.seconds(30);
        assertThat(bot.calls()).hasSize(2);
    }

    @Test
    void a_running_plan_does_not_excuse_the_quorum_that_a_second_fault_takes() throws InterruptedException {
        bot.site().hosts().before("Start", () -> {
            kill(3);
            bot.seconds(20);
            revive(3);
        });
        bot.runs("restart member 10.0.1.2");

        assertThat(bot.calls()).singleElement().asString().startsWith(NO_QUORUM);
    }

    @Test
    void a_running_plan_does_not_excuse_a_member_that_it_has_not_stopped() throws InterruptedException {
        bot.site().hosts().beforeAct(1, () -> {
            kill(3);
            bot.seconds(20);
            revive(3);
        });
        bot.runs("restart member 10.0.1.2");

        assertThat(bot.calls()).singleElement().asString().startsWith("prod is degraded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore cluster from latest", "restart members", "remove member 10.0.1.2"})
    void a_plan_that_takes_minutes_for_each_step_calls_nobody(String ask) throws InterruptedException {
        bot.runs("save snapshot");
        write(5);
        IntStream.range(1, 60).forEach(act -> bot.site().hosts().beforeAct(act, () -> bot.seconds(130)));
        bot.runs(ask);
        bot.seconds(60);

        assertThat(bot.calls()).isEmpty();
    }

    @Test
    void a_recovery_does_not_call_again_for_the_writes_that_its_card_gave_up() throws InterruptedException {
        machines.copyDisks();
        write(50);
        bot.seconds(60);
        bot.cluster().wipeMemberData(2);
        bot.cluster().wipeMemberData(3);
        rollBack(1);
        bot.seconds(20);
        IntStream.range(1, 60).forEach(act -> bot.site().hosts().beforeAct(act, () -> bot.seconds(30)));
        bot.runs("recover cluster from 10.0.1.1");
        bot.seconds(60);

        assertThat(bot.calls()).hasSize(1);
        assertThat(bot.message().text()).startsWith("Resolved.");
    }

    @Test
    void a_stopped_plan_excuses_its_member_but_not_the_data_that_only_this_member_has() throws InterruptedException {
        machines.copyDisks();
        write(5);
        bot.site().hosts().before("StopMember", () -> bot.reply("alice", "stop"));
        bot.runsUntil("restart member 10.0.1.3", RunState.STOPPED);
        bot.seconds(60);
        assertThat(bot.told()).isEmpty();

        rollBack(1, 2);
        write(20);
        bot.seconds(600);
        assertThat(bot.calls()).singleElement().asString().contains("10.0.1.3 has data that the cluster lacks");
    }

    @Test
    void a_restore_that_is_stopped_no_longer_excuses_its_outage() throws InterruptedException {
        bot.runs("save snapshot");
        bot.site().hosts().before("SetAside", () -> bot.reply("alice", "stop"));
        bot.runsUntil("restore cluster from latest", RunState.STOPPED);
        bot.seconds(20);

        assertThat(bot.calls()).singleElement().asString().startsWith(NO_QUORUM).contains("was stopped");
    }

    @Test
    void many_elections_are_no_outage() throws InterruptedException {
        for (var election = 0; election < 8; election++) {
            bot.site().etcd().lateReads.set(1000);
            bot.seconds(10);
            bot.site().etcd().lateReads.set(0);
            bot.seconds(10);
        }

        assertThat(bot.told()).isEmpty();
    }

    @Test
    void a_look_at_the_hosts_that_fails_does_not_hold_back_the_call() throws InterruptedException {
        bot.site().etcd().onCloserLook = () -> {
            throw new IllegalStateException("a fault of the bot's own");
        };
        kill(2, 3);
        bot.seconds(20);
        assertThat(bot.calls()).singleElement().asString().startsWith(NO_QUORUM).endsWith("diagnose");

        bot.site().etcd().onCloserLook = () -> {};
        bot.seconds(10);
        assertThat(bot.message().text()).contains("on 10.0.1.2 is stopped");
    }

    @Test
    void a_quiet_holds_the_call_back_until_it_ends() throws InterruptedException {
        bot.reply("alice", "quiet 1h");
        kill(2, 3);
        bot.passes(Duration.ofMinutes(59));
        assertThat(bot.told()).isEmpty();

        bot.seconds(70);
        assertThat(bot.calls()).singleElement().asString().startsWith(NO_QUORUM);
    }

    @Test
    void a_halted_plan_excuses_its_member_for_five_minutes_and_then_pages() throws InterruptedException {
        bot.site().hosts().before("Start", () -> bot.cluster().breakEtcd(2));
        bot.runsUntil("restart member 10.0.1.2", RunState.NEEDS_PERSON);
        bot.seconds(300);
        assertThat(bot.told()).isEmpty();

        bot.seconds(20);
        assertThat(bot.calls())
                .singleElement()
                .asString()
                .startsWith("prod is degraded")
                .contains("halted");
        assertThat(bot.pager.firing())
                .singleElement()
                .matches(alert -> "critical".equals(alert.labels().get("severity")));
    }

    @Test
    void a_repair_that_halts_calls_again_although_the_incident_was_acknowledged() throws InterruptedException {
        kill(2);
        bot.seconds(20);
        bot.reply("alice", "ack");
        bot.site().hosts().before("Start", () -> bot.cluster().breakEtcd(2));
        bot.runsUntil("start member 10.0.1.2", RunState.NEEDS_PERSON);
        bot.seconds(320);
        assertThat(bot.calls()).hasSize(2).last().asString().contains("halted");
    }
}
