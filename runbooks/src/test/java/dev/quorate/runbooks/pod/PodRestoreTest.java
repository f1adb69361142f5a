package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.rehearsal.SimulatedPods;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.PodBot;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// `restore cluster` in a StatefulSet.
class PodRestoreTest {

    private static final String RESTORE = "restore cluster from latest";

    private final RebuildStage stage = new RebuildStage(3);
    private final PodBot bot = stage.bot;
    private final SimulatedPods pods = stage.pods;

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void one_pod_restores_and_the_others_join() throws InterruptedException {
        stage.saveSnapshot();
        stage.wipe(0, 1, 2);

        stage.run(RESTORE, RunState.DONE);

        stage.assertServesAllWrites(3);
        assertThat(bot.newestRun().plan().founders()).hasSize(1);
        Golden.matches("restore-pods", PlanText.of(bot.newestRun().plan()));
        assertThat(stage.machines.servedRevisions()).allMatch(revision -> revision > 1_000_000_000);
        assertThat(bot.answer("alice", "health")).startsWith("prod-eu is healthy");
    }

    @Test
    void a_restored_cluster_is_recovered_after_its_next_loss() throws InterruptedException {
        stage.saveSnapshot();
        stage.run(RESTORE, RunState.DONE);
        stage.write();
        pods.useProbesThatNeedQuorum();
        stage.wipe(0, 1);

        stage.run("recover cluster from etcd-2", RunState.DONE);

        stage.assertServesAllWrites(3);
    }

    @Test
    void a_lone_member_is_restored() throws InterruptedException {
        try (var lone = new RebuildStage(1)) {
            lone.saveSnapshot();
            lone.pods.damageDatabase(0);
            lone.bot.waitAWhile();

            lone.run(RESTORE, RunState.DONE);

            lone.assertServesAllWrites(1);
            assertThat(lone.pods.membersWithData(0)).hasSize(2);
        }
    }

    @Test
    void an_unread_volume_beside_an_empty_cluster_is_not_given_up() throws InterruptedException {
        pods.useProbesThatNeedQuorum();
        stage.saveSnapshot();
        stage.write();
        stage.wipe(1, 2);

        assertThat(stage.run(RESTORE, RunState.NEEDS_PERSON)).contains("while etcd-0 has revision 51", "`diagnose`");

        stage.assertNoDataMoved();
        stage.say("abort", RunState.FAILED);
        assertThat(pods.isHeld(0)).isTrue();
        stage.run("recover cluster from etcd-0", RunState.DONE);
        stage.assertServesAllWrites(3);
    }

    @Test
    void newer_data_on_an_unread_volume_is_given_up_only_by_a_card_that_names_it() throws InterruptedException {
        stage.saveSnapshot();
        stage.machines.write();
        IntStream.range(0, 3).forEach(pods::hold);
        stage.wipe(0, 1);

        assertThat(stage.run(RESTORE, RunState.NEEDS_PERSON))
                .contains("etcd-2 has revision", "The card did not say so");
        stage.assertNoDataMoved();
        stage.say("abort", RunState.FAILED);

        stage.run(RESTORE, RunState.DONE);
        assertThat(stage.remarks()).anyMatch(words -> words.contains("That data may be newer than the snapshot"));
    }

    @Test
    void a_missing_tool_costs_a_serving_cluster_no_outage() throws InterruptedException {
        stage.saveSnapshot();
        pods.removeRestoreTool();

        stage.run(RESTORE, RunState.NEEDS_PERSON);
        stage.say("abort", RunState.FAILED);

        assertThat(bot.kinds()).contains("DiscardSnapshot").doesNotContain("HoldPod");
        stage.assertServesAllWrites(3);
    }

    @Test
    void a_missing_tool_is_found_before_any_data_is_moved() throws InterruptedException {
        stage.saveSnapshot();
        stage.wipe(1, 2);
        pods.removeRestoreTool();

        stage.run(RESTORE, RunState.NEEDS_PERSON);

        assertThat(bot.kinds()).contains("RunRestoreTool");
        stage.assertNoDataMoved();
    }

    @Test
    void a_small_volume_is_found_before_the_snapshot_is_sent() throws InterruptedException {
        stage.saveSnapshot();
        pods.setFreeBytes(1, 1 << 20);

        assertThat(stage.run(RESTORE, RunState.NEEDS_PERSON)).contains("the volume of etcd-1 has 1");

        assertThat(bot.kinds()).doesNotContain("SendSnapshot", "HoldPod");
    }

    @Test
    void an_abort_brings_back_the_cluster_that_served() throws InterruptedException {
        stage.saveSnapshot();
        stage.write();
        pods.logNoElections();
        bot.interceptor.before("RestoreData", () -> bot.stops("alice"));
        stage.run(RESTORE, RunState.STOPPED);

        assertThat(stage.say("abort", RunState.FAILED)).contains("All changes were undone");

        stage.assertServesAllWrites(3);
    }

    @Test
    void a_snapshot_that_locks_the_bot_out_leaves_the_others_held() throws InterruptedException {
        bot.interceptor.snapshotLogin = new SnapshotLogin.Fails(SnapshotLogin.Cause.OTHER_PASSWORD, "root");
        stage.saveSnapshot();

        assertThat(stage.run(RESTORE, RunState.DONE)).contains("replace member etcd-1");

        stage.assertServesAllWrites(1);
        stage.run("replace member etcd-1", RunState.DONE);
        stage.assertServesAllWrites(2);
    }
}
