package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Snapshots, earlier looks and data that is set aside are copies too.
class KeptCopiesTest {
    private static Snapshot snapshot(long revision) {
        return Snapshot.of(Scene.AT.minusSeconds(600), "/snapshots/before.db", 20_512, "ab".repeat(32), revision);
    }

    private static Scene survivorAt(long revision) {
        return SceneFactory.OLD
                .of(3)
                .silent(1)
                .silent(2)
                .silent(3)
                .host(1, Flavor::idle)
                .host(2, Flavor::idle)
                .host(3, Flavor::idle)
                .host(1, host -> host.holds(revision, revision + 9, Shared.UNKNOWN))
                .host(2, SceneHost::wiped)
                .host(3, SceneHost::wiped);
    }

    private static List<String> recovery(Scene scene) {
        return new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene)
                .plan()
                .remarkTexts();
    }

    @Test
    void a_member_out_of_reach_is_not_removed_from_a_cluster_that_has_lost_revisions() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.answer("alice", "health");
            bot.cluster.powerOff(1);
            bot.cluster.comeBackAt(1, List.of(2, 3));
            assertThat(bot.refusal("alice", "remove member 10.0.1.1"))
                    .contains("when it had revision 41. 10.0.1.1 may hold what is missing");
        }
    }

    @Test
    void a_host_out_of_reach_is_not_said_to_hold_no_data() {
        var scene =
                survivorAt(100).host(1, host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Look."));
        assertThat(new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1 lost 10.0.1.1", scene)
                        .refusal()
                        .text())
                .contains("neither read its data nor start it")
                .doesNotContain("restore");
    }

    @Test
    void a_recovery_names_a_snapshot_that_has_more_than_the_survivor() {
        assertThat(recovery(survivorAt(100).snapshot(snapshot(900))))
                .contains("WARNING: This plan keeps no writes after revision 100, but the snapshot of 02:01 UTC"
                        + " has revision 900. `restore cluster from before.db` may lose fewer writes.");
        assertThat(recovery(survivorAt(900).snapshot(snapshot(900)))).noneMatch(remark -> remark.contains("before.db"));
    }

    @Test
    void a_recovery_names_the_revision_that_the_bot_saw_before() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.answer("alice", "health");
            bot.cluster.comeBackAt(1, List.of(1, 2, 3));
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            bot.cluster.kill(1);
            assertThat(bot.answer("alice", "recover cluster from 10.0.1.1"))
                    .containsPattern("no writes after revision \\d+, but I saw revision \\d+ at 02:11 UTC");
        }
    }

    @Test
    void a_healthy_cluster_that_came_back_empty_is_restored_from_its_snapshot() {
        var empty = SceneFactory.OLD.of(3).revision(1).snapshot(snapshot(900));
        assertThat(PlanText.card(new RunbookCall(new RestoreCluster(), "restore cluster from latest", empty).plan()))
                .contains("and has revision 900. The cluster was at revision 1.")
                .doesNotContain("Milder cure");
    }

    @Test
    void the_last_message_says_where_old_data_lies_and_how_far_it_goes() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            bot.runs("replace member 10.0.1.2");
            assertThat(bot.outcome().text())
                    .containsPattern(
                            "The old data of 10.0.1.2 is kept as a backup in /var/lib/etcd2/member.quorate-\\w+. That"
                                    + " backup contains the writes up to revision \\d+");
        }
    }

    @Test
    void the_last_message_names_no_old_data_on_a_wiped_disk() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.runs("replace member 10.0.1.2");
            assertThat(bot.outcome().text()).contains("3 of 3 members").doesNotContain("old data");
        }
    }
}
