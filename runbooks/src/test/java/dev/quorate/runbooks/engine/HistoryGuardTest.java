package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A run ends as done only if the cluster still has the data that it had, or that its source had.
class HistoryGuardTest {
    private static final String RESTART = "restart member 10.0.1.1";

    @Test
    void a_lone_member_that_starts_empty_halts_the_run_which_says_where_the_data_was() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = machinesOf(bot);
            bot.interceptor.before("Start", () -> machines.emptyDisk(1));
            bot.runs(RESTART);

            assertThat(awaitMissingData(bot, 0))
                    .contains(
                            "the cluster is at revision 1,",
                            "the data was in /var/lib/etcd2 on 10.0.1.1",
                            "The snapshot prod-eu-");
            bot.says("alice", "abort");
            assertThat(bot.awaits(RunState.FAILED).text()).contains("Data is missing");
        }
    }

    @Test
    void clients_cannot_write_and_compact_a_loss_away() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = machinesOf(bot);
            bot.interceptor.before("Start", () -> {
                machines.emptyDisk(1);
                bot.interceptor.afterLooks(1, () -> writeAndCompact(bot, machines));
            });
            bot.runs(RESTART);

            assertThat(awaitMissingData(bot, 0)).doesNotContain("the cluster is at revision");
        }
    }

    @Test
    void writes_and_a_compaction_alone_are_no_loss() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = machinesOf(bot);
            bot.interceptor.before("Start", () -> bot.interceptor.afterLooks(1, () -> writeAndCompact(bot, machines)));
            bot.runs(RESTART);
            bot.awaits(RunState.DONE);

            assertThat(bot.newestRun().historyAtEnd()).containsInstanceOf(Verdict.Holds.class);
        }
    }

    @Test
    void old_keys_say_how_much_is_proven_when_the_last_writes_are_gone() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = machinesOf(bot);
            machines.compactAfterDeletion();
            bot.interceptor.before("Start", () -> bot.interceptor.afterLooks(1, () -> writeAndCompact(bot, machines)));
            bot.runs(RESTART);

            assertThat(bot.awaits(RunState.DONE).text())
                    .contains("Old keys are unchanged", "I could not check that the latest writes were kept");
            assertThat(bot.newestRun().historyAtEnd()).containsInstanceOf(Verdict.Unchecked.class);
        }
    }

    @Test
    void the_evidence_outlives_the_bot_and_retry_works_only_once_the_data_is_back() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = machinesOf(bot);
            machines.copyDisks();
            bot.interceptor.before("Start", () -> machines.emptyDisk(1));
            bot.runs(RESTART);
            awaitMissingData(bot, 0);

            bot.dieAndReturn();
            bot.awaits(RunState.NEEDS_PERSON);
            var told = bot.told();
            bot.says("alice", "retry");
            awaitMissingData(bot, told);

            machines.putOldDiskBack(1);
            bot.cluster.revive(1);
            bot.says("alice", "retry");
            bot.awaits(RunState.DONE);
        }
    }

    @Test
    void a_survivor_that_starts_from_an_older_disk_costs_no_other_member_its_data() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            machines.copyDisks();
            bot.cluster.write();
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            bot.interceptor.before("StartAlone", () -> machines.putOldDiskBack(1));
            bot.runs("recover cluster from 10.0.1.1");

            assertThat(awaitMissingData(bot, 0)).contains("I copied that data to /var/lib/etcd2/member.");
            assertThat(bot.kinds()).endsWith("StartAlone");
            bot.says("alice", "abort");
            assertThat(bot.awaits(RunState.FAILED).text()).contains("Data is missing");
        }
    }

    @Test
    void writes_that_clients_make_during_a_recovery_must_survive_its_next_restart() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            bot.interceptor.before("Reload", () -> {
                machines.copyDisks();
                bot.cluster.write();
            });
            bot.interceptor.before("UnmaskAndStart", () -> machines.putOldDiskBack(1));
            bot.runs("recover cluster from 10.0.1.1");

            awaitMissingData(bot, 0);
            assertThat(bot.kinds()).endsWith("UnmaskAndStart");
            bot.says("alice", "abort");
            bot.awaits(RunState.FAILED);
            assertThat(bot.answer("alice", "diagnose")).contains("lost data");
        }
    }

    @Test
    void a_joint_start_does_not_go_on_after_a_member_has_started_empty() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            haltJointStart(bot, machinesOf(bot));
            var told = bot.told();
            bot.says("alice", "retry");
            awaitMissingData(bot, told);
            assertThat(bot.kinds()).containsOnlyOnce("Start");
        }
    }

    @Test
    void a_start_that_ends_an_outage_is_proven_although_the_furthest_member_runs() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            machinesOf(bot);
            bot.cluster.kill(3);
            bot.cluster.write();
            bot.cluster.kill(2);

            bot.runs("start member 10.0.1.3");

            bot.awaits(RunState.DONE);
            assertThat(bot.newestRun().historyAtEnd()).containsInstanceOf(Verdict.Holds.class);
        }
    }

    @Test
    void a_loss_whose_signs_are_gone_still_halts_a_retry() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            machines.useStaticList();
            bot.interceptor.before("Start", () -> machines.emptyDisk(1));
            bot.runs(RESTART);
            awaitMissingData(bot, 0);

            bot.cluster.kill(1);
            bot.cluster.revive(1);
            writeAndCompact(bot, machines);
            var told = bot.told();
            bot.says("alice", "retry");

            assertThat(awaitMissingData(bot, told)).contains("cannot prove that it is back");
        }
    }

    @Test
    void data_that_is_back_ends_the_halt_although_an_earlier_comparison_was_not_made() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var outdated = new SimulatedMachines(bot.cluster, bot.clock);
            var current = new SimulatedMachines(bot.cluster, bot.clock);
            current.useStaticList();
            IntStream.of(2, 3).forEach(current::emptyDisk);
            bot.interceptor.before("Reload", () -> {
                outdated.copyDisks();
                bot.cluster.write();
            });
            bot.interceptor.before("UnmaskAndStart", () -> {
                current.copyDisks();
                outdated.putOldDiskBack(1);
            });
            bot.runs("recover cluster from 10.0.1.1");
            awaitMissingData(bot, 0);

            current.putOldDiskBack(1);
            bot.cluster.revive(1);
            var told = bot.told();
            bot.says("alice", "retry");

            assertThat(bot.outcomeAfter(told).text()).contains("not compared with those before the run");
            bot.awaits(RunState.DONE);
        }
    }

    @Test
    void a_start_without_data_is_remembered_when_empty_members_serve() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            machines.useStaticList();
            haltJointStart(bot, machines);

            IntStream.of(1, 3).forEach(machines::emptyDisk);
            IntStream.of(1, 3).forEach(bot.cluster::revive);
            writeAndCompact(bot, machines);
            var told = bot.told();
            bot.says("alice", "retry");

            assertThat(awaitMissingData(bot, told)).contains("cannot prove that it is back");
        }
    }

    @Test
    void a_joint_start_goes_on_once_the_disk_is_back() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var machines = machinesOf(bot);
            machines.copyDisks();
            haltJointStart(bot, machines);

            machines.putOldDiskBack(2);
            bot.says("alice", "retry");

            bot.awaits(RunState.DONE);
            assertThat(bot.newestRun().historyAtEnd()).containsInstanceOf(Verdict.Holds.class);
        }
    }

    /// Clients of the v2 API leave the revision at 1.
    @Test
    void a_lone_member_without_keys_to_compare_is_told_from_an_emptied_one_by_its_term() throws InterruptedException {
        try (var bot = new TestBot(1)) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            machines.useStaticList();
            bot.interceptor.before("Start", () -> machines.emptyDisk(1));
            bot.runs(RESTART);
            assertThat(awaitMissingData(bot, 0)).contains("another Raft log");
            bot.says("alice", "abort");
            bot.awaits(RunState.FAILED);

            bot.runs("restart members");
            assertThat(bot.awaits(RunState.DONE).text()).contains("not compared with those before the run");
            assertThat(bot.newestRun().historyAtEnd()).containsInstanceOf(Verdict.Unchecked.class);
        }
    }

    private static void haltJointStart(TestBot bot, SimulatedMachines machines) throws InterruptedException {
        IntStream.of(1, 2, 3).forEach(bot.cluster::kill);
        bot.interceptor.before("Start", () -> {
            bot.clock.advance(Duration.ofSeconds(2));
            machines.emptyDisk(2);
        });

        bot.runs("recover cluster from 10.0.1.1");

        assertThat(awaitMissingData(bot, 0)).contains("etcd on 10.0.1.2 has started without its data");
    }

    private static SimulatedMachines machinesOf(TestBot bot) {
        var machines = new SimulatedMachines(bot.cluster, bot.clock);
        machines.useStaticList();
        IntStream.range(0, 20).forEach(_ -> bot.cluster.write());
        return machines;
    }

    private static void writeAndCompact(TestBot bot, SimulatedMachines machines) {
        IntStream.range(0, 500).forEach(_ -> bot.cluster.write());
        machines.compact();
    }

    private static String awaitMissingData(TestBot bot, int told) throws InterruptedException {
        var outcome = (Notice.RunChanged) bot.outcomeAfter(told);
        assertThat(outcome.halt()).as(outcome.text()).contains(HaltCode.DATA_MISSING);
        return outcome.text();
    }
}
