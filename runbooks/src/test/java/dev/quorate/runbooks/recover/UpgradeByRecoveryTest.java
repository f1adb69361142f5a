package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PlannedStarts;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A restore or a recovery on hosts that have another etcd installed than the cluster ran.
final class UpgradeByRecoveryTest {
    private static final String RESTORE = "restore cluster from latest";

    private static TestBot withSnapshot() throws InterruptedException {
        var bot = new TestBot(3);
        bot.runs("save snapshot");
        assertThat(bot.outcome().text()).startsWith("done: ");
        return bot;
    }

    private static void installNewer(TestBot bot) {
        List.of(1, 2, 3).forEach(host -> bot.cluster.install(host, new Version(3, 5, 36)));
    }

    @Test
    void a_serving_cluster_is_not_stopped_if_no_abort_could_start_it_again() throws InterruptedException {
        try (var bot = withSnapshot()) {
            installNewer(bot);

            assertThat(bot.refusal("alice", RESTORE + " because of bad data"))
                    .contains("`abort` would not be able", "install etcd 3.4");
        }
    }

    @Test
    void the_card_for_a_stopped_cluster_announces_the_upgrade() throws InterruptedException {
        try (var bot = withSnapshot()) {
            List.of(1, 2, 3).forEach(bot.cluster::kill);
            assertThat(bot.answer("bob", "preview " + RESTORE)).doesNotContain("an upgrade");
            installNewer(bot);

            assertThat(bot.answer("bob", "preview " + RESTORE)).contains("This plan ends an upgrade");
        }
    }

    @Test
    void an_etcd_that_was_installed_after_the_approval_is_not_started() throws InterruptedException {
        try (var bot = withSnapshot()) {
            bot.interceptor.before("RestoreData", () -> installNewer(bot));
            var told = bot.told();

            bot.runs(RESTORE);

            assertThat(bot.outcomeAfter(told).text()).contains("makes the upgrade to 3.5 final");
            assertThat(bot.kinds()).doesNotContain(" Start").endsWith("LockStart");
        }
    }

    @Test
    void a_lone_start_with_an_unknown_version_needs_a_card_that_says_so() {
        var scene = SceneFactory.OLD
                .loneSurvivor(3)
                .host(
                        1,
                        host -> host.database =
                                Optional.of(DatabaseEnd.of(40, 90).withClusterVersion(Version.parse("3.4.0"))));
        var call = new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene);
        var known = call.plan();
        scene.host(1, host -> host.installed = Optional.empty());
        var warned = call.plan();

        assertThat(known.remarkTexts())
                .noneMatch(remark -> remark.startsWith("WARNING: This plan may end an upgrade. "));
        assertThat(loneStart(known, scene)).isInstanceOf(StartVerdict.Unknown.class);
        assertThat(warned.remarkTexts())
                .anyMatch(remark -> remark.startsWith("WARNING: This plan may end an upgrade. "));
        assertThat(loneStart(warned, scene)).isEqualTo(new StartVerdict.Safe());
    }

    private static StartVerdict loneStart(Plan plan, Scene scene) {
        var number = IntStream.rangeClosed(1, plan.steps().size())
                .filter(at -> plan.step(at).effects().runsUnit())
                .findFirst()
                .orElseThrow();
        return StartGate.judgeForPlanning(new PlannedStarts(plan).foreseen(number), scene.state());
    }

    @Test
    void a_late_3_4_starts_in_a_cluster_of_3_5_only_with_its_flag() {
        var scene = Scene.of(3).host(1, host -> {
            host.installed = Version.parse("3.4.37");
            host.database = Optional.of(DatabaseEnd.of(40, 90).withClusterVersion(Version.parse("3.5.0")));
        });
        var start = StartRequest.toRejoin(Scene.address(1), scene.state());
        assertThat(StartGate.judgeForPlanning(start, scene.state())).isInstanceOf(StartVerdict.Unsafe.class);

        scene.host(1, host -> host.arguments = List.of("/usr/bin/etcd", "--next-cluster-version-compatible"));

        assertThat(StartGate.judgeForPlanning(start, scene.state())).isEqualTo(new StartVerdict.Safe());
    }
}
