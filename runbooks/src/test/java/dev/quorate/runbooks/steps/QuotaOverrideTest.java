package dev.quorate.runbooks.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A new member that replays a long log raises no alarm.
@Tag("slow")
class QuotaOverrideTest {
    private static final long GIB = 1L << 30;
    private static final String REPLACE = "replace member 10.0.1.2";
    private static final String ADD = "add member node4 at 10.0.1.4";

    private static TestBot withLongLog(Size size, String version) {
        var bot = new TestBot(size, version);
        IntStream.rangeClosed(1, size.members() + size.proxies() + size.spares())
                .forEach(host -> bot.cluster.leaveFree(host, 20 * GIB));
        bot.cluster.databases().keepInLogs(2 * GIB);
        return bot;
    }

    private static Scene withLongLog(SceneFactory scenes) {
        return scenes.dead(3, 2).host(1, host -> host.memberBytes = 2 * GIB).host(2, host -> host.freeBytes = 20 * GIB);
    }

    private static String run(TestBot bot, String ask) throws InterruptedException {
        bot.clock.advance(Duration.ofSeconds(1));
        var told = bot.told();
        bot.runs(ask);
        return bot.outcomeAfter(told).text();
    }

    private static RunbookCall replacing(Scene scene) {
        return new RunbookCall(new ReplaceMember(), REPLACE, scene);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.36", "3.6.17"})
    void the_advice_for_a_full_cluster_with_a_lost_disk_ends_in_health(String version) throws InterruptedException {
        try (var bot = withLongLog(new Size(3, 0, 0), version)) {
            bot.cluster.databases().fill(1 << 20, 2 * GIB, 0, 2 * GIB);
            bot.cluster.wipeMemberData(2);
            assertThat(bot.refusal("alice", REPLACE)).contains("free space");
            assertThat(run(bot, "free space")).startsWith("done: ");
            assertThat(bot.answer("bob", "diagnose")).contains(REPLACE);
            assertThat(run(bot, REPLACE)).startsWith("done: ");
            assertThat(bot.answer("bob", "diagnose")).doesNotContain("NOSPACE", "free space");
            assertThat(bot.cluster.leastTolerance()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3|1|0|promote proxy 10.0.1.4",
                "3|0|1|move member 10.0.1.2 to 10.0.1.4",
                "1|0|2|add members 10.0.1.2,10.0.1.3"
            })
    void no_join_costs_the_quorum(int members, int proxies, int spares, String ask) throws InterruptedException {
        try (var bot = withLongLog(new Size(members, proxies, spares), "3.4.23")) {
            assertThat(run(bot, ask)).startsWith("done: ");
            assertThat(bot.cluster.leastTolerance()).isEqualTo(members / 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_recovery_lifts_the_quota_only_if_the_survivor_sends_its_log(boolean sendsLog) throws InterruptedException {
        try (var bot = withLongLog(new Size(3, 0, 0), "3.4.23")) {
            bot.interceptor.logsAreWhole = sendsLog;
            bot.cluster.kill(1);
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            assertThat(run(bot, "recover cluster from 10.0.1.1")).startsWith("done: ");
            assertThat(bot.cluster.acts()).filteredOn("Start 10.0.1.2"::equals).hasSize(sendsLog ? 3 : 1);
            assertThat(bot.answer("bob", "diagnose")).doesNotContain("NOSPACE");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Start", "RemoveDropIn"})
    void an_abort_leaves_nothing_in_the_way_of_the_next_try(String action) throws InterruptedException {
        try (var bot = withLongLog(new Size(3, 0, 1), "3.4.23")) {
            bot.interceptor.before(action, () -> bot.stops("bob"));
            assertThat(run(bot, ADD)).doesNotStartWith("done: ");
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("All changes were undone.");
            assertThat(run(bot, ADD)).contains("4 of 4 members");
        }
    }

    @Test
    void an_abort_after_the_promotion_keeps_the_voter() throws InterruptedException {
        try (var bot = withLongLog(new Size(3, 0, 1), "3.4.23")) {
            bot.interceptor.before("Promote", () -> bot.stops("bob"));
            assertThat(run(bot, ADD)).doesNotStartWith("done: ");
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("Still in effect", "4 of 4 members up");
        }
    }

    @Test
    void a_learner_that_has_not_shrunk_does_not_get_its_quota_back() throws InterruptedException {
        try (var bot = withLongLog(new Size(3, 0, 1), "3.4.23")) {
            bot.cluster.databases().skipDefragmentationAtStart();
            assertThat(run(bot, ADD)).contains("still too large");
            assertThat(bot.kinds()).doesNotContain("RemoveDropIn", "Promote");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD2, 3.4.23, /usr/bin/etcdctl defrag --data-dir",
        "ETCD, 3.5.36, ETCD_EXPERIMENTAL_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES=1",
        "ETCD2, 3.6.17, ETCD_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES=1",
        "CONFIG_FILE, 3.6.17, quota-backend-bytes: -1"
    })
    void the_override_suits_the_unit_and_the_release(Flavor flavor, String version, String line) {
        var plan = replacing(withLongLog(new SceneFactory(flavor, "http", version)))
                .plan();
        assertThat(Stream.concat(
                        plan.actions(Action.WriteDropIn.class).map(Action.WriteDropIn::content),
                        plan.actions(Action.WriteSettings.class).map(Action.WriteSettings::content)))
                .anyMatch(text -> text.contains(line));
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains("joins with its quota turned off."));
    }

    @Test
    void a_small_quota_in_a_flag_gives_way_to_the_variable() {
        var scene = SceneFactory.OLD
                .dead(3, 2)
                .host(2, host -> host.arguments = List.of("/usr/bin/etcd", "--quota-backend-bytes", "8000000"));
        assertThat(replacing(scene).plan().actions(Action.WriteDropIn.class))
                .first()
                .extracting(Action.WriteDropIn::content)
                .asString()
                .contains("ExecStart=/usr/bin/etcd\n", "ETCD_QUOTA_BACKEND_BYTES=-1");
    }

    @Test
    void a_short_log_or_one_that_begins_at_a_snapshot_costs_no_restart() {
        assertThat(replacing(SceneFactory.OLD.dead(3, 2)).plan().actions(Action.Start.class))
                .hasSize(1);
        assertThat(replacing(afterWrites(withLongLog(SceneFactory.OLD), 200_000))
                        .plan()
                        .actions(Action.Start.class))
                .hasSize(1);
    }

    @Test
    void a_log_that_cannot_be_measured_is_judged_by_its_number_of_writes() {
        var scene = SceneFactory.OLD.dead(3, 2).withoutHost(1);
        assertThat(RaftLogReplay.warningFor(Scene.address(2), scene.state())).isEmpty();
        assertThat(RaftLogReplay.warningFor(
                        Scene.address(2), afterWrites(scene, 5000).state()))
                .isPresent();
    }

    @Test
    void a_host_that_lacks_something_for_it_is_refused() {
        var script = Symptoms.NONE.withScriptFlags(new TreeSet<>(List.of("--quota-backend-bytes")));
        assertThat(replacing(withLongLog(SceneFactory.OLD).host(2, host -> host.symptoms = script))
                        .refusal()
                        .why())
                .contains("sets quota-backend-bytes");
        assertThat(replacing(withLongLog(SceneFactory.OLD).host(2, host -> host.tools = List.of()))
                        .refusal()
                        .why())
                .contains("I need etcdctl");
        assertThat(replacing(withLongLog(SceneFactory.OLD).host(2, host -> host.freeBytes = GIB))
                        .refusal()
                        .why())
                .contains("has 1.0 GiB free");
    }

    private static Scene afterWrites(Scene scene, long count) {
        return scene.status(
                1,
                was -> was.withRaftIndex(count)
                        .withAppliedIndex(count)
                        .withLearner(false)
                        .withRevision(count)
                        .withV2(V2Store.OFF));
    }
}
