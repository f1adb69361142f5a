package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.DataLossText;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.notice.RunSummary;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the bot says that a recovery or a restore has lost. The cluster begins at revision 41.
@Tag("slow")
final class StatedLossTest {
    private static final String RECOVER = "recover cluster from 10.0.1.1";
    private static final String RESTORE = "restore cluster from latest";
    private static final String NOTHING = "No write that I had seen is missing.";
    private static final String AFTER_A_TIME = "Writes after 2026-11-22 [\\d:]+ UTC may be missing\\..*";
    private static final List<Integer> ALL = List.of(1, 2, 3);

    @AutoClose
    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.6.7");

    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);

    @Test
    void a_member_with_every_write_loses_nothing_also_if_it_has_more_than_was_seen() throws InterruptedException {
        look();
        write(3);
        wipe(2, 3);

        assertThat(lossOf(RECOVER)).startsWith(NOTHING);
    }

    @Test
    void a_member_that_was_behind_lacks_the_later_revisions() throws InterruptedException {
        bot.cluster.kill(1);
        write(10);
        look();
        wipe(2, 3);

        assertThat(lossOf(RECOVER)).startsWith("Revisions 42 to 51 are missing.");
    }

    @Test
    void a_bot_that_has_never_seen_the_cluster_assures_nothing() throws InterruptedException {
        wipe(2, 3);

        assertThat(lossOf(RECOVER)).isEqualTo("Writes that never reached 10.0.1.1 may be missing.");
    }

    @Test
    void a_bot_that_was_off_names_its_last_check() throws InterruptedException {
        look();
        bot.cluster.kill(1);
        write(10);
        wipe(2, 3);
        bot.dieAndReturn();

        assertThat(lossOf(RECOVER)).matches(AFTER_A_TIME);
    }

    @Test
    void a_backup_with_every_write_loses_nothing() throws InterruptedException {
        bot.cluster.kill(1);
        write(10);
        look();
        bot.cluster.kill(2);
        wipe(3);
        var suffix = "quorate-20261122T020000Z";
        var _ = bot.cluster.execute(
                new Action.SetAside(new Address("10.0.1.2"), "/var/lib/etcd2", suffix), Duration.ZERO);

        assertThat(lossOf("recover cluster from 10.0.1.2 backup member." + suffix))
                .startsWith(NOTHING);
    }

    @Test
    void one_side_of_a_split_may_lack_writes_although_it_has_all_that_was_seen() throws InterruptedException {
        look();
        machines.foundAlone(3, 100);

        assertThat(lossOf(RECOVER)).matches(AFTER_A_TIME).contains("only on 10.0.1.3 may be missing");
    }

    @Test
    void a_snapshot_with_every_write_loses_nothing() throws InterruptedException {
        run("save snapshot");
        ALL.forEach(bot.cluster::kill);

        assertThat(lossOf(RESTORE)).startsWith(NOTHING);
    }

    @Test
    void the_raised_revision_of_a_restore_hides_no_loss() throws InterruptedException {
        run("save snapshot");
        write(5);
        ALL.forEach(bot.cluster::kill);

        assertThat(lossOf(RESTORE)).startsWith("Revisions 42 to 46 are missing.");
    }

    @Test
    void writes_between_the_card_and_the_restore_count() throws InterruptedException {
        run("save snapshot");
        bot.interceptor.before("Fence", () -> write(1));

        assertThat(lossOf(RESTORE)).startsWith("Revision 42 is missing.");
    }

    @Test
    void the_revisions_of_an_earlier_cluster_are_not_compared() throws InterruptedException {
        run("save snapshot");
        ALL.forEach(bot.cluster::kill);
        run(RESTORE);
        write(5);
        look();
        ALL.forEach(bot.cluster::kill);

        assertThat(lossOf(RESTORE)).matches(AFTER_A_TIME);
    }

    @Test
    void an_emptied_cluster_is_compared_with_the_data_that_it_had() throws InterruptedException {
        machines.useStaticList();
        write(40);
        run("save snapshot");
        write(5);
        look();
        ALL.forEach(machines::emptyDisk);
        ALL.forEach(bot.cluster::revive);
        look();

        assertThat(lossOf(RESTORE)).startsWith("Revisions 42 to 46 are missing.");
    }

    @Test
    void a_run_that_is_aborted_after_the_lone_start_gives_no_assurance() throws InterruptedException {
        assertThat(lossAfterAbortBefore("RemoveDropIn"))
                .hasValueSatisfying(loss -> assertThat(loss).matches(AFTER_A_TIME));
    }

    @Test
    void a_run_that_is_aborted_before_the_lone_start_has_lost_nothing() throws InterruptedException {
        assertThat(lossAfterAbortBefore("CopyData")).isEmpty();
    }

    @Test
    void a_run_of_an_earlier_release_has_measured_nothing() throws InterruptedException {
        look();
        wipe(2, 3);
        run(RECOVER);

        var entries = bot.journal.entries(bot.newestRun().run()).stream()
                .map(StatedLossTest::withoutChecks)
                .toList();

        assertThat(findEverywhere(entries)).isEqualTo("Writes that never reached 10.0.1.1 may be missing.");
    }

    private static RunEntry withoutChecks(RunEntry entry) {
        if (!(entry.event() instanceof RunEvent.Verified done)) {
            return entry;
        }
        var old = new RunEvent.Verified(
                done.mark(),
                done.proof(),
                done.evidence(),
                done.seen(),
                done.quorum(),
                done.already(),
                Optional.empty());
        return new RunEntry(entry.run(), entry.sequence(), entry.at(), old);
    }

    private Optional<String> lossAfterAbortBefore(String action) throws InterruptedException {
        look();
        wipe(2, 3);
        bot.interceptor.before(action, () -> bot.stops("bob"));
        bot.runs(RECOVER);
        bot.awaits(RunState.STOPPED);
        bot.says("alice", "abort");
        bot.awaits(RunState.FAILED);
        return DataLossText.describeResult(bot.newestRun());
    }

    private String lossOf(String command) throws InterruptedException {
        var end = run(command);
        var loss = findEverywhere(bot.journal.entries(bot.newestRun().run()));
        assertThat(end).contains(loss);
        return loss;
    }

    private static String findEverywhere(List<RunEntry> entries) {
        var run = RunProgress.of(entries);
        var loss = DataLossText.describeResult(run).orElseThrow();
        assertThat(List.of(
                        String.join(" ", RunRecap.of(entries).recap().data()),
                        new RunSummary(run).facts().getOrDefault("Result", ""),
                        CardView.unabridged(Card.of(run, new Url("http", "10.0.1.1", 2379)))
                                .toPlainText()))
                .allSatisfy(text -> assertThat(text).contains(loss).doesNotContain("are lost"));
        return loss;
    }

    private String run(String command) throws InterruptedException {
        bot.clock.pause(Duration.ofMinutes(1));
        var told = bot.told();
        bot.runs(command);
        var end = bot.outcomeAfter(told).text();
        assertThat(end).startsWith("done: ");
        bot.clock.pause(Duration.ofMinutes(1));
        return end;
    }

    private void look() throws InterruptedException {
        bot.answer("alice", "health");
        bot.clock.pause(Duration.ofMinutes(1));
    }

    private void write(int count) {
        IntStream.range(0, count).forEach(_ -> bot.cluster.write());
    }

    private void wipe(int... members) {
        IntStream.of(members).forEach(bot.cluster::wipeMemberData);
    }
}
