package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedStatefulSet;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.PodBot;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// No advice passes over a volume that the bot has not read.
class UnreadVolumeAdviceTest {
    private static final String RECOVER = "recover cluster from etcd-0";
    private static final String RESTORE = "restore cluster from";

    private final PodBot bot = new PodBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_survivor_that_a_probe_has_killed_is_the_source_and_is_not_called_slow() throws InterruptedException {
        saveAndWrite();
        foundEmptyCluster();
        bot.clock.advance(Duration.ofMinutes(6));

        assertThat(diagnose())
                .contains("look at the volume of etcd-0", "for its startup probe")
                .doesNotContain("Give the probe", "remove member", "replace member", RESTORE);
        assertThat(nextStep()).containsSubsequence("Hold etcd-0 down now", PodTemplate.HELD_IMAGE, RECOVER);
    }

    @Test
    void the_incident_offers_that_recovery() throws InterruptedException {
        var onCall = Map.of(new ClusterName("prod-eu"), Set.of("etcd-oncall"));
        bot.configuration.watch(WatchSettings.of(onCall, true, WatchSettings.DEFAULT_INTERVAL));
        bot.dieAndReturn();
        saveAndWrite();
        watch();
        foundEmptyCluster();
        watch();

        var buttons = bot.told("console").stream()
                .flatMap(told -> told.notice() instanceof Notice.Incident incident
                        ? incident.report().buttons().stream()
                        : Stream.empty());
        assertThat(buttons)
                .anyMatch(text -> text.startsWith(RECOVER))
                .noneMatch(text -> text.matches("(restore|replace|remove|accept) .*"));
    }

    @Test
    void a_bot_that_never_saw_the_old_cluster_suspects_the_loss() throws InterruptedException {
        foundEmptyCluster();

        assertThat(diagnose())
                .contains("etcd-0 may have data that the cluster lacks")
                .doesNotContain("remove member");
        assertThat(nextStep()).contains(RECOVER);
    }

    @Test
    void a_member_that_was_added_by_hand_is_no_sign_of_a_loss() throws InterruptedException {
        bot.pods.removeMember(0);
        bot.cluster.addExternally(
                new Url("http", SimulatedStatefulSet.addressOf(0).value(), 2380));
        bot.waitAWhile();

        assertThat(diagnose()).contains("has never started").doesNotContain("cluster lacks", RECOVER);
    }

    @Test
    void a_survivor_on_a_lost_node_is_asked_for_before_a_restore() throws InterruptedException {
        saveAndWrite();
        bot.pods.loseNode(0);
        wipe(1, 2);

        assertThat(nextStep())
                .containsSubsequence(
                        "Can etcd-0 get its volume back",
                        "If so:",
                        "Hold etcd-1",
                        "Hold etcd-2",
                        "kubelet of node-0-1",
                        "If not:",
                        RESTORE,
                        "lost etcd-0");
    }

    @Test
    void without_a_quorum_a_lost_node_is_asked_for_before_a_recovery() throws InterruptedException {
        saveAndWrite();
        bot.pods.loseNode(2);
        wipe(1);

        assertThat(nextStep())
                .containsSubsequence(
                        "Can etcd-2 get its volume back", "Hold etcd-1", "If not:", RECOVER + " lost etcd-2");
    }

    @Test
    void pods_that_have_served_since_the_loss_are_no_source_once_they_are_held() throws InterruptedException {
        saveAndWrite();
        bot.pods.loseNode(2);
        wipe(0, 1);
        diagnose();
        bot.pods.hold(0);
        bot.pods.hold(1);
        bot.waitAWhile();
        bot.pods.bringNodeBack(2);
        bot.waitAWhile();

        assertThat(diagnose()).doesNotContain("delete pod");
        assertThat(nextStep()).contains("recover cluster from etcd-2");
    }

    @Test
    void a_restore_is_advised_when_no_volume_is_left() throws InterruptedException {
        saveAndWrite();
        wipe(0, 1, 2);

        assertThat(nextStep()).contains(RESTORE).doesNotContain("recover cluster", "volume back");
    }

    @Test
    void a_restore_is_advised_when_all_volumes_are_damaged() throws InterruptedException {
        saveAndWrite();
        IntStream.range(0, 3).forEach(bot.pods::damageDatabase);
        bot.waitAWhile();

        assertThat(nextStep()).contains("kubectl get pv", RESTORE);
    }

    @Test
    void after_a_recovery_from_an_older_volume_the_newest_one_is_the_source() throws InterruptedException {
        saveAndWrite();
        bot.pods.hold(1);
        bot.waitAWhile();
        bot.cluster.write();
        bot.pods.hold(0);
        bot.pods.hold(2);
        wipe(2);

        assertThat(run("recover cluster from etcd-1")).contains("etcd-0 has newer data");

        assertThat(nextStep()).contains(RECOVER);
        run(RECOVER);
        assertThat(bot.pods.areAllReady()).isTrue();
    }

    @Test
    void a_volume_that_was_read_and_is_empty_no_longer_stands_before_a_restore() throws InterruptedException {
        saveAndWrite();
        foundEmptyCluster();
        bot.pods.hold(0);
        wipe(0);
        assertThat(nextStep()).contains(RECOVER);

        run(RECOVER);
        bot.waitAWhile();

        assertThat(nextStep()).contains(RESTORE).doesNotContain(RECOVER);
    }

    @Test
    void a_rollout_is_paused_before_a_recovery_and_no_pod_is_deleted_for_it() throws InterruptedException {
        saveAndWrite();
        wipe(1, 2);
        bot.pods.changeTemplate();
        bot.waitAWhile();

        assertThat(nextStep()).containsSubsequence("\"partition\":3", RECOVER).doesNotContain("delete pod");

        bot.pods.setPartition(3);
        run(RECOVER);
        assertThat(bot.pods.areAllReady()).isTrue();
    }

    @Test
    void a_restore_halts_before_a_newer_backup_which_then_is_the_source() throws InterruptedException {
        saveAndWrite();
        recoverAndDamageAll();

        assertThat(run(RESTORE + " latest")).contains("etcd-0 has revision 46 in", "-copy");
        abort();

        var command = nextStep().lines().toList().getLast().strip();
        assertThat(command).startsWith(RECOVER + " backup member.").endsWith("-copy");
        assertThat(run(command)).startsWith("done");
        assertThat(bot.pods.areAllReady()).isTrue();
    }

    @Test
    void a_backup_that_is_no_newer_does_not_halt_a_restore() throws InterruptedException {
        run("save snapshot");
        recoverAndDamageAll();

        run(RESTORE + " latest");

        assertThat(bot.pods.areAllReady()).isTrue();
    }

    @Test
    void damaged_data_beside_an_empty_cluster_is_moved_out_of_the_way_of_a_restore() throws InterruptedException {
        saveAndWrite();
        bot.pods.damageDatabase(0);
        wipe(1, 2);
        run(RESTORE + " latest");
        abort();

        assertThat(nextStep()).contains("kubectl -n store exec etcd-0", "/var/lib/etcd/member.damaged");
    }

    @Test
    void a_survivor_that_turns_out_older_than_a_snapshot_is_no_longer_the_source() throws InterruptedException {
        bot.pods.hold(0);
        bot.waitAWhile();
        IntStream.range(0, 5).forEach(_ -> bot.cluster.write());
        saveAndWrite();
        wipe(1, 2);
        run(RECOVER);
        abort();

        assertThat(nextStep())
                .contains("I can restore newer data than etcd-0 has")
                .doesNotContain(RECOVER);
    }

    @Test
    void a_database_that_only_the_lone_start_shows_to_be_damaged_is_no_longer_the_source() throws InterruptedException {
        saveAndWrite();
        IntStream.range(0, 3).forEach(bot.pods::hold);
        bot.waitAWhile();
        wipe(1, 2);
        run(RESTORE + " latest");
        abort();
        bot.pods.damageDatabase(0);
        assertThat(nextStep()).contains(RECOVER);

        run(RECOVER);
        abort();

        assertThat(diagnose()).contains("etcd is down in etcd-0 because its database is damaged");
        assertThat(nextStep()).contains(RESTORE).doesNotContain(RECOVER);
    }

    @Test
    void a_pod_that_runs_with_the_data_from_before_a_restore_is_named() throws InterruptedException {
        saveAndWrite();
        bot.pods.loseNode(2);
        bot.waitAWhile();
        run(RESTORE + " latest lost etcd-2");
        bot.pods.bringNodeBack(2);
        bot.pods.evict(2);
        bot.clock.advance(Duration.ofMinutes(4));

        assertThat(diagnose()).contains("etcd-2 is not a member of the cluster, but its pod lives on");
        run("replace member etcd-2");
        assertThat(bot.pods.areAllReady()).isTrue();
    }

    @Test
    void a_new_bot_does_not_replace_a_survivor_that_ends_like_the_empty_cluster() throws InterruptedException {
        foundEmptyCluster();
        IntStream.range(0, 20).forEach(_ -> bot.cluster.write());
        bot.pods.kill(2);
        bot.waitAWhile();
        bot.cluster.write();
        bot.pods.hold(0);
        bot.waitAWhile();

        assertThat(run("replace member etcd-0")).contains("a different write", "`diagnose`");
        assertThat(bot.kinds()).doesNotContain("RemoveMember", "SetAside");
    }

    private void abort() throws InterruptedException {
        var told = bot.told();
        bot.says("alice", "abort");
        bot.awaitsAfter(told, RunState.FAILED);
    }

    private void recoverAndDamageAll() throws InterruptedException {
        wipe(1, 2);
        run(RECOVER);
        IntStream.range(0, 3).forEach(bot.pods::damageDatabase);
        bot.waitAWhile();
    }

    private void saveAndWrite() throws InterruptedException {
        run("save snapshot");
        IntStream.range(0, 5).forEach(_ -> bot.cluster.write());
        bot.answer("alice", "health");
    }

    private String run(String command) throws InterruptedException {
        var told = bot.told();
        bot.runs(command);
        return bot.outcomeAfter(told).text();
    }

    private void foundEmptyCluster() {
        bot.pods.useProbesThatNeedQuorum();
        wipe(1, 2);
    }

    private void wipe(int... ordinals) {
        IntStream.of(ordinals).forEach(bot.pods::wipe);
        bot.waitAWhile();
    }

    private void watch() throws InterruptedException {
        for (var round = 0; round < 10; round++) {
            bot.clock.advance(bot.engine().watch().runOneRound());
        }
    }

    private String diagnose() throws InterruptedException {
        var answer = bot.answer("alice", "diagnose");
        assertThat(answer).doesNotContain("find /", "SSH", "systemctl");
        return answer;
    }

    private String nextStep() throws InterruptedException {
        var answer = diagnose();
        return answer.substring(answer.lastIndexOf("\n\n"));
    }
}
