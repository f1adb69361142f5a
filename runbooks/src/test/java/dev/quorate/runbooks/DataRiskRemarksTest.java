package dev.quorate.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.guards.VersionHazards;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A remark that warns about the data has the kind that puts it under Risk, and no other remark has that kind.
class DataRiskRemarksTest {
    private static final long MIB = 1L << 20;
    private static final Snapshot OLD_SNAPSHOT =
            Snapshot.of(Scene.AT.minusSeconds(600), "/snapshots/old.db", 20_512, "ab".repeat(32), 40);

    private static List<String> risksOf(Plan plan) {
        return plan.remarks().wordsOfKind(Remark.Kind.DATA_RISK).toList();
    }

    private static List<String> risksOf(Runbook runbook, String line, Scene scene) {
        return risksOf(new RunbookCall(runbook, line, scene).plan());
    }

    private static List<String> risksOnFullDatabases(String version, String line) throws InterruptedException {
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), version)) {
            bot.interceptor.showVitals();
            bot.cluster.databases().fill(300 * MIB, 100 * MIB, 400 * MIB, 2048 * MIB);
            return risksOf(bot.card("alice", line).plan());
        }
    }

    private static Scene survivorAt(long revision) {
        return SceneFactory.OLD.loneSurvivor(3).host(1, host -> host.holds(revision, revision + 9, Shared.UNKNOWN));
    }

    private static Scene withThirdHostAway(Scene scene) {
        return scene.host(3, host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Look."));
    }

    @Test
    void a_defragmentation_is_a_risk_only_with_a_release_that_can_corrupt_its_data() throws InterruptedException {
        assertThat(risksOnFullDatabases("3.4.23", "defragment cluster"))
                .singleElement()
                .asString()
                .contains("etcd 3.4.23", "#20650");
        assertThat(risksOnFullDatabases("3.6.17", "defragment cluster")).isEmpty();
    }

    @Test
    void a_compaction_loses_the_history() throws InterruptedException {
        assertThat(risksOnFullDatabases("3.6.17", "free space"))
                .singleElement()
                .asString()
                .contains("history");
    }

    @ParameterizedTest
    @CsvSource({"CRASH_PARTS_DATA, DATA_RISK", "DEFRAG_CRASH_PARTS_REVISIONS, DATA_RISK", "RESTART_PANICS, WARNING"})
    void a_bug_that_only_stops_etcd_is_no_risk_to_the_data(VersionEffect effect, Remark.Kind kind) {
        assertThat(VersionHazards.warn(effect, new Version(3, 5, 0)).kind()).isEqualTo(kind);
    }

    @Test
    void the_data_of_a_member_that_could_not_be_compared_is_at_risk() {
        var scene = Scene.of(3).silent(2).host(2, SceneHost::crashLoops);
        assertThat(List.of(
                        risksOf(new ReplaceMember(), "replace member 10.0.1.2", scene),
                        risksOf(new RemoveMember(), "remove member 10.0.1.2", scene),
                        risksOf(new RestartMember(), "restart member 10.0.1.2", scene)))
                .allSatisfy(
                        risks -> assertThat(risks).singleElement().asString().contains("last writes of 10.0.1.2"));
    }

    @Test
    void the_replacement_of_a_wiped_member_risks_nothing() {
        assertThat(risksOf(new ReplaceMember(), "replace member 10.0.1.2", SceneFactory.OLD.dead(3, 2)))
                .isEmpty();
    }

    @Test
    void a_recovery_risks_the_writes_on_a_host_that_is_declared_lost() {
        var line = "recover cluster from 10.0.1.1";
        assertThat(risksOf(new RecoverCluster(), line, survivorAt(100))).isEmpty();
        assertThat(risksOf(new RecoverCluster(), line + " lost 10.0.1.3", withThirdHostAway(survivorAt(100))))
                .singleElement()
                .asString()
                .contains("10.0.1.3 is only cut off by the network", "Never start etcd on a lost host");
    }

    @Test
    void a_recovery_from_older_data_than_a_snapshot_risks_the_difference() {
        assertThat(risksOf(
                        new RecoverCluster(),
                        "recover cluster from 10.0.1.1",
                        survivorAt(10).snapshot(OLD_SNAPSHOT)))
                .singleElement()
                .asString()
                .contains("`restore cluster from old.db`")
                .doesNotContain("WARNING");
    }

    @Test
    void a_restore_risks_newer_data_on_a_host_and_the_data_of_a_lost_one() {
        var scene = withThirdHostAway(survivorAt(100)).snapshot(OLD_SNAPSHOT);
        assertThat(risksOf(new RestoreCluster(), "restore cluster from latest lost 10.0.1.3", scene))
                .satisfiesExactly(
                        newer -> assertThat(newer).contains("`recover cluster from 10.0.1.1 lost 10.0.1.3`"),
                        lost -> assertThat(lost).contains("10.0.1.3"));
    }
}
