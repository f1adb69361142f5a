package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.Refused;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The last resort: a new cluster from a snapshot. Its plan, its refusals, and a rehearsal.
class RestoreTest {
    private static final String LATEST = "restore cluster from latest";

    private static Scene lost(SceneFactory drawing) {
        return drawing.loneSurvivor(3).host(1, host -> host.wiped()).snapshot(snapshot(20_512));
    }

    static Snapshot snapshot(long bytes) {
        return Snapshot.of(
                Scene.AT.minus(Duration.ofMinutes(90)),
                "prod-eu/prod-eu-20261122T004140Z.db",
                bytes,
                "5e".repeat(32),
                40);
    }

    private static Plan restoring(SceneFactory drawing) {
        return new RunbookCall(new RestoreCluster(), LATEST, lost(drawing)).plan();
    }

    @Test
    void everybody_gets_the_snapshot_and_all_start_together_as_another_cluster() {
        var plan = restoring(SceneFactory.OLD);
        assertThat(plan.risk()).isEqualTo(Risk.DISASTER);
        assertThat(plan.clusterId()).isNotEqualTo(Scene.CLUSTER);
        Golden.matches("restore-from-snapshot", PlanText.of(plan));
        assertThat(PlanText.card(plan).lines().skip(1))
                .startsWith("Data loss  All writes since the snapshot and any v2 data will be lost."
                        + " The snapshot was 90 min old when I planned this, and has revision 40.");
        assertThat(PlanPhase.of(plan))
                .extracting(PlanPhase::title)
                .containsExactly("Stop", "Restore", "Start", "Verify");
    }

    /// With 3.5 the tool can make revisions jump ahead, too.
    @ParameterizedTest
    @EnumSource(Flavor.class)
    void the_snapshot_on_each_kind_of_host(Flavor flavor) {
        var plan = restoring(new SceneFactory(flavor, "https", "3.5.16"));
        Golden.matches("restore-" + flavor.word() + "-https", PlanText.of(plan));
    }

    /// The tool's package may be older or newer than etcd's. An old tool would fail the restore with `unknown flag`,
    /// after all data was set aside.
    @Test
    void whether_revisions_jump_ahead_is_for_the_tool_to_say_and_not_for_etcd() {
        var old = lost(new SceneFactory(Flavor.ETCD2, "http", "3.5.16")).host(2, host -> says(host, "3.5.9"));
        var plan = new RunbookCall(new RestoreCluster(), LATEST, old).plan();
        assertThat(PlanText.of(plan)).doesNotContain("--bump-revision");
        assertThat(plan.remarkTexts())
                .contains("/usr/bin/etcdutl 3.5.9 on 10.0.1.2 is too old to keep the revision from going back in"
                        + " a restore; if you cannot restart the clients afterwards, upgrade etcd to 3.4.27,"
                        + " 3.5.10 or newer before the restore.");
        var renewed = lost(SceneFactory.OLD);
        for (var number = 1; number <= 3; number++) {
            renewed = renewed.host(number, host -> says(host, "3.4.27"));
        }
        assertThat(PlanText.of(new RunbookCall(new RestoreCluster(), LATEST, renewed).plan()))
                .contains("--bump-revision 1000000000");
    }

    private static void says(SceneHost host, String version) {
        var said = Version.parse(version).orElseThrow();
        host.toolVersions = Map.of("/usr/bin/etcdutl", said, "/usr/bin/etcdctl", said);
    }

    static Stream<Refused> cases() {
        return Stream.of(
                no(
                        "a quorum with members that do not answer",
                        LATEST,
                        SceneFactory.OLD.of(3).silent(2).silent(3).snapshot(snapshot(20_512)),
                        "Stop nothing"),
                no(
                        "a member that serves from a host out of reach",
                        LATEST + " lost 10.0.1.3",
                        RecoverPlansTest.gone(SceneFactory.OLD.of(3), 3).snapshot(snapshot(20_512)),
                        "I could not stop"),
                no("no snapshot at all", LATEST, SceneFactory.OLD.loneSurvivor(3), "I have no snapshots of it at all"),
                no(
                        "a snapshot that is not there",
                        "restore cluster from other.db",
                        lost(SceneFactory.OLD),
                        "The newest are prod-eu-20261122T004140Z.db"),
                no(
                        "a host that is gone",
                        LATEST,
                        RecoverPlansTest.gone(lost(SceneFactory.OLD), 3),
                        "`restore cluster from prod-eu-20261122T004140Z.db lost 10.0.1.3`"),
                no(
                        "one of two hosts that are gone named as lost",
                        LATEST + " lost 10.0.1.3",
                        RecoverPlansTest.gone(RecoverPlansTest.gone(lost(SceneFactory.OLD), 3), 2),
                        "lost 10.0.1.2,10.0.1.3`"),
                no(
                        "a lost host that answers",
                        LATEST + " lost 10.0.1.3",
                        lost(SceneFactory.OLD),
                        "I can reach it over SSH"),
                no(
                        "a host without the tool that restores",
                        LATEST,
                        lost(new SceneFactory(Flavor.ETCD2, "http", "3.6.7"))
                                .host(2, host -> host.tools = List.of("/usr/bin/etcdctl")),
                        "10.0.1.2 has no `etcdutl`"),
                no(
                        "too little room for the snapshot",
                        LATEST,
                        lost(SceneFactory.OLD)
                                .host(1, host -> host.freeBytes = 300L << 20)
                                .snapshot(snapshot(2L << 30)),
                        "300 MiB free. A new member needs 4.2 GiB"),
                no(
                        "an earlier attempt's force-new-cluster",
                        LATEST,
                        lost(SceneFactory.OLD)
                                .host(
                                        2,
                                        host -> host.addDropIn(
                                                "/run/systemd/system/etcd2.service.d/98-force-new-cluster.conf", "00")),
                        "98-force-new-cluster.conf"));
    }

    private static Refused no(String name, String line, Scene scene, String key) {
        return Refused.no(name, new RestoreCluster(), line, scene, key);
    }

    @ParameterizedTest(name = "{0} is refused")
    @MethodSource("cases")
    void is_refused_in_three_sentences(Refused refused) {
        refused.isRefusedInThreeSentences();
    }

    @Test
    void the_sentences_are_those_that_a_person_has_read() {
        Golden.matches("refusals-restore", Refused.table(cases()));
    }

    @Test
    void a_cluster_that_serves_is_saved_and_stopped_by_the_plan_and_the_card_begins_with_the_loss() {
        var scene = new SceneFactory(Flavor.ETCD2, "http", "3.5.16")
                .of(3)
                .revision(5000)
                .snapshot(snapshot(20_512));

        var plan = new RunbookCall(new RestoreCluster(), LATEST, scene).plan();

        Golden.matches("restore-running", PlanText.card(plan) + "\n" + PlanText.of(plan));
        assertThat(PlanText.card(plan))
                .containsSubsequence(
                        "All writes since the snapshot",
                        "has revision 40",
                        "was at revision 5000",
                        "This plan stops the members that are serving clients now",
                        "Clients cannot write from step");
        assertThat(plan.remarkTexts())
                .anyMatch(remark -> remark.startsWith("I raise the revision of the restored cluster to 1000005000"));
    }

    /// The restore's card names the id of a cluster that was never created.
    @Test
    void a_restore_that_nobody_approved_does_not_make_a_stranger_of_the_cluster() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.runs("remove member 10.0.1.3");
            bot.outcome();
            bot.cluster.reboot(3);
            bot.cluster.kill(2);
            bot.plan(LATEST + " because it is time");
            bot.cluster.revive(2);
            assertThat(bot.plan("remove member 10.0.1.2 because it is time")).isNotEmpty();
        }
    }

    /// Clients write to the restored cluster, and no snapshot has those writes.
    @Test
    void a_restored_majority_that_serves_is_not_taken_down_again_by_an_abort() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.wipeMemberData(2);
            bot.runs("replace member 10.0.1.2");
            bot.outcome();
            bot.cluster.wipeMemberData(1);
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            bot.cluster.breakEtcd(3);
            var told = bot.told();
            bot.runs(LATEST);
            assertThat(bot.outcomeAfter(told).text())
                    .contains("Start etcd2.service on 10.0.1.3", "`abort` ends the run here: the completed steps stay");
            told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("aborted: ");
            assertThat(bot.answer("bob", "health"))
                    .contains("2 of 3 members are up")
                    .doesNotContain("recover cluster");
        }
    }

    @Test
    void three_wiped_hosts_become_a_healthy_cluster_again_from_the_snapshot_that_a_plan_once_saved()
            throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.wipeMemberData(2);
            bot.runs("replace member 10.0.1.2");
            bot.outcome();
            var acts = bot.kinds();
            bot.cluster.wipeMemberData(1);
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            var told = bot.told();
            bot.runs(LATEST);
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3 members");
            assertThat(bot.kinds().substring(acts.length() + 1))
                    .startsWith("Disable Disable Disable Fence Fence Fence");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_restore_goes_on_without_the_hosts_that_are_named_as_lost(int left) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.runs("save snapshot");
            bot.outcome();
            for (var number = 1; number <= 3; number++) {
                if (number <= left) {
                    bot.cluster.wipeMemberData(number);
                } else {
                    bot.cluster.powerOff(number);
                }
            }
            var refusal = bot.refusal("alice", LATEST);
            var offered = refusal.substring(refusal.lastIndexOf("`restore cluster") + 1, refusal.lastIndexOf('`'));

            var told = bot.told();
            bot.runs(offered);

            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
            assertThat(bot.cluster.members()).hasSize(left);
            assertThat(bot.chat.told().get(told).notice().text())
                    .contains(left == 1 ? "You declared 10.0.1.2 and 10.0.1.3 lost" : "You declared 10.0.1.3 lost");
        }
    }

    @Test
    void an_etcd_that_runs_as_root_gets_data_of_root_whoever_has_the_directory() {
        var scene = lost(SceneFactory.OLD)
                .host(1, host -> {
                    host.user = "root";
                    host.dataOwner = Optional.of("etcd");
                    host.arguments = List.of("/usr/local/bin/etcd");
                })
                .host(2, host -> {
                    host.user = "root";
                    host.dataOwner = Optional.of("etcd");
                    host.arguments = List.of("/usr/lib/etcd-wrapper");
                });

        assertThat(new RunbookCall(new RestoreCluster(), LATEST, scene).plan().steps())
                .map(Step::action)
                .filteredOn(Action.RestoreData.class::isInstance)
                .map(action -> ((Action.RestoreData) action).owner())
                .containsExactly("root", "etcd", "etcd");
    }
}
