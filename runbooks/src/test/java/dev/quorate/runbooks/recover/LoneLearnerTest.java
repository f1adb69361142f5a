package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.LogEnd;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.engine.Lineages;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RehearsalBot;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The recovery of a cluster whose last data is a learner's.
class LoneLearnerTest {
    private static final String ASK = "recover cluster from 10.0.1.2 lost 10.0.1.1";

    /// The learner's database is at revision 298 and index 310. The third host is empty.
    private static Scene scene(LogEnd end, long lastWrite) {
        var scene = new SceneFactory(Flavor.ETCD2, "http", "3.6.17").stopped(3);
        return RecoverPlansTest.gone(scene, 1)
                .host(2, host -> holds(host, end, lastWrite))
                .host(3, SceneHost::wiped)
                .host(3, host -> host.end = Optional.empty());
    }

    private static void holds(SceneHost host, LogEnd end, long lastWrite) {
        host.end = Optional.of(end);
        host.database = Optional.of(
                new DatabaseEnd(298, 310).with(Set.of(Scene.id(2))).logged(Optional.of(new LogEntry(2, lastWrite, 0))));
    }

    private static LogEnd end(long index, long commit) {
        return new LogEnd(2, index, commit, 2, false);
    }

    private static Plan plan(Scene scene) {
        return new RunbookCall(new RecoverCluster(), ASK, scene).plan();
    }

    /// The two entries after the database's index write no keys.
    @Test
    void its_database_becomes_a_new_cluster_of_one() {
        var plan = plan(scene(end(312, 312), 310));

        Golden.matches("recover-learner", PlanText.of(plan));
        assertThat(plan.clusterId()).isNotEqualTo(Scene.CLUSTER);
        assertThat(PlanText.card(plan).lines().skip(1))
                .startsWith("Data loss  Writes that never reached 10.0.1.2 will be lost. That includes acknowledged"
                        + " writes.");
    }

    @Test
    void the_card_counts_the_writes_that_are_only_in_its_log() {
        assertThat(PlanText.card(plan(scene(end(315, 314), 313))))
                .contains(
                        "The last writes in its own log may be lost too.",
                        "It lacks up to 3 committed writes and 1 unconfirmed write after log index 310")
                .doesNotContain("are kept");
    }

    @Test
    void a_voter_with_the_same_log_is_preferred_to_a_database_that_lags() {
        var scene = RecoverPlansTest.gone(new SceneFactory(Flavor.ETCD2, "http", "3.6.17").stopped(3), 1)
                .host(2, host -> holds(host, end(313, 313), 313))
                .host(3, host -> holds(host, end(313, 313), 313));

        assertThat(new RunbookCall(new RecoverCluster(), ASK, scene).refusal().text())
                .contains("lacks up to 3 committed writes", "`recover cluster from 10.0.1.3 lost 10.0.1.1`");
    }

    /// The first host goes on alone and gets as far as its first learner, on the second. Then it is gone for good,
    /// and the others reboot.
    private static RehearsalBot interrupted() throws InterruptedException {
        var bot = new RehearsalBot(new Size(3, 0, 0), "3.6.17");
        bot.pinned = Optional.of(status(bot, 1).clusterId());
        bot.dieAndReturn();
        bot.cluster.write();
        bot.cluster.kill(1);
        bot.cluster.wipe(2);
        bot.cluster.wipe(3);
        bot.interceptor.before("Promote", () -> {
            bot.stops("bob");
            bot.cluster.powerOff(1);
        });
        bot.runs("recover cluster from 10.0.1.1");
        var outcome = bot.outcome().text();
        // Without a quorum each undo halts, and the next `abort` skips it.
        for (var left = 10; left > 0 && outcome.contains("`abort"); left--) {
            outcome = aborts(bot);
        }
        bot.cluster.reboot(2);
        bot.cluster.reboot(3);
        return bot;
    }

    private static EndpointView.Status status(RehearsalBot bot, int number) {
        var endpoint = bot.cluster.inventory(List.of()).endpoints().get(number - 1);
        return ((EndpointView.Answered) bot.cluster.look(endpoint, Duration.ofSeconds(1))).status();
    }

    private static long revisionOnDisk(RehearsalBot bot) {
        var read = bot.cluster.readLogInUse(Scene.address(2), "/var/lib/etcd2", Duration.ofSeconds(1));
        return ((LogRead.Read) read).database().orElseThrow().revision();
    }

    private static String runs(RehearsalBot bot, String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return bot.outcomeAfter(told).text();
    }

    private static String aborts(RehearsalBot bot) throws InterruptedException {
        var told = bot.told();
        bot.says("bob", "abort");
        return bot.outcomeAfter(told).text();
    }

    @Test
    void the_cluster_goes_on_under_a_new_id_and_the_diagnosis_brings_the_others_back() throws InterruptedException {
        try (var bot = interrupted()) {
            var before = revisionOnDisk(bot);

            assertThat(runs(bot, ASK))
                    .startsWith("done: ")
                    .contains("at 10.0.1.3`", "these hosts: 10.0.1.2, 10.0.1.3.");
            bot.dieAndReturn();

            assertThat(status(bot, 2).clusterId()).isNotEqualTo(bot.pinned.orElseThrow());
            assertThat(status(bot, 2).revision()).isGreaterThan(before);
            assertThat(new Lineages(bot.journal).of(bot.watched().inventory()).heldDown())
                    .contains(Scene.address(3))
                    .doesNotContain(Scene.address(2));
            assertThat(bot.answer("bob", "diagnose")).containsPattern("add member \\S+ at 10.0.1.3");
            assertThat(runs(bot, "add member node3 at 10.0.1.3")).startsWith("done: ");
        }
    }

    @Test
    void an_abort_before_the_start_puts_the_learners_data_back() throws InterruptedException {
        try (var bot = interrupted()) {
            var member = bot.cluster.memberOn(2);
            var revision = revisionOnDisk(bot);
            bot.interceptor.before("RestoreData", () -> bot.stops("bob"));
            assertThat(runs(bot, ASK)).startsWith("stopped");

            assertThat(aborts(bot)).isEqualTo("aborted: All changes were undone.");

            assertThat(bot.cluster.memberOn(2)).isEqualTo(member);
            assertThat(revisionOnDisk(bot)).isEqualTo(revision);
            assertThat(runs(bot, ASK)).startsWith("done: ");
        }
    }
}
