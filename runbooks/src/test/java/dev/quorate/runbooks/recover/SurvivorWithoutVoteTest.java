package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The recovery of a cluster whose last data is a learner's, or a removed member's.
@Tag("slow")
class SurvivorWithoutVoteTest {
    private static final String ASK = "recover cluster from 10.0.1.2 lost 10.0.1.1";

    /// The removed member's database is at revision 298 and index 310. The third host is empty.
    private static Scene scene(LogEnd end, long lastWrite) {
        var scene = new SceneFactory(Flavor.ETCD2, "http", "3.6.17").stopped(3);
        return RecoverPlansTest.gone(scene, 1)
                .host(2, host -> holds(host, end, lastWrite))
                .host(3, SceneHost::wiped)
                .host(3, host -> host.end = Optional.empty());
    }

    private static void holds(SceneHost host, LogEnd end, long lastWrite) {
        host.end = Optional.of(end);
        host.database = Optional.of(DatabaseEnd.of(298, 310)
                .withMembersAndLearners(List.of(entry(1, false), entry(3, false)))
                .withLastWrite(Optional.of(new LogEntry(2, lastWrite, 0))));
    }

    private static StoredMembers.One entry(int number, boolean learner) {
        return new StoredMembers.One(
                Scene.id(number), learner, Scene.peer(number).toString());
    }

    @Test
    void a_learner_promotes_itself_and_keeps_its_whole_log() {
        var plan = plan(scene(end(315, 314), 313)
                .host(
                        2,
                        host -> host.database = host.database.map(
                                stored -> stored.withMembersAndLearners(List.of(entry(1, false), entry(2, true))))));

        assertThat(plan.clusterId()).isEqualTo(Scene.CLUSTER);
        assertThat(plan.steps())
                .map(Step::after)
                .contains(new RecoveryCheck.SelfPromoted(Scene.id(2), Scene.address(2)));
        assertThat(plan.forecast().last().healthy()).isEqualTo(2);
        assertThat(PlanText.card(plan)).doesNotContain("lost too");
    }

    private static LogEnd end(long index, long commit) {
        return new LogEnd(2, index, commit, 2, false);
    }

    private static Plan plan(Scene scene) {
        return new RunbookCall(new RecoverCluster(), ASK, scene).plan();
    }

    /// The two entries after the database's index write no keys.
    @Test
    void the_database_of_a_removed_member_becomes_a_new_cluster_of_one() {
        var plan = plan(scene(end(312, 312), 310));

        Golden.matches("recover-removed", PlanText.of(plan));
        assertThat(plan.clusterId()).isNotEqualTo(Scene.CLUSTER);
        assertThat(PlanText.card(plan).lines().skip(1))
                .startsWith("Data loss  Writes that never reached 10.0.1.2 will be lost. That includes acknowledged"
                        + " writes.");
    }

    @Test
    void the_card_counts_the_writes_that_are_only_in_its_log() {
        assertThat(PlanText.card(plan(scene(end(315, 314), 313))))
                .contains(
                        "The last writes in the write-ahead log of 10.0.1.2 may be lost too.",
                        "It lacks up to 3 committed writes and 1 possibly acknowledged write, which will be lost too")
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
    private static TestBot interrupted() throws InterruptedException {
        var bot = new TestBot(new Size(3, 0, 0), "3.6.17");
        bot.pinned = Optional.of(status(bot, 1).clusterId());
        bot.dieAndReturn();
        bot.cluster.write();
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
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

    private static EndpointView.Status status(TestBot bot, int number) {
        var endpoint = bot.cluster.inventory(List.of()).endpoints().get(number - 1);
        return ((EndpointView.Answered) bot.cluster.observe(endpoint, Duration.ofSeconds(1))).status();
    }

    private static long revisionOnDisk(TestBot bot) {
        var read = bot.cluster.readWalInUse(Scene.address(2), "/var/lib/etcd2", Duration.ofSeconds(1));
        return ((WalResult.Read) read).database().orElseThrow().revision();
    }

    private static String runs(TestBot bot, String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return bot.outcomeAfter(told).text();
    }

    private static String aborts(TestBot bot) throws InterruptedException {
        var told = bot.told();
        bot.says("bob", "abort");
        return bot.outcomeAfter(told).text();
    }

    @Test
    void the_learner_goes_on_under_the_same_id_and_the_other_host_joins() throws InterruptedException {
        try (var bot = interrupted()) {
            var before = revisionOnDisk(bot);

            assertThat(runs(bot, ASK)).startsWith("done: ");

            assertThat(status(bot, 2).clusterId()).isEqualTo(bot.pinned.orElseThrow());
            assertThat(status(bot, 2).revision()).isGreaterThanOrEqualTo(before);
            assertThat(bot.cluster.members()).hasSize(2).allMatch(Member::voter);
        }
    }

    @Test
    void a_promoted_member_votes_although_its_database_says_learner() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0), "3.5.16")) {
            bot.cluster.wipeMemberData(2);
            assertThat(runs(bot, "replace member 10.0.1.2")).startsWith("done: ");
            bot.cluster.kill(2);
            bot.cluster.kill(3);
            bot.cluster.wipeMemberData(1);

            assertThat(bot.answer("bob", "diagnose")).doesNotContain("cannot return by itself");
            assertThat(runs(bot, "recover cluster from 10.0.1.2")).startsWith("done: ");
            assertThat(bot.kinds()).doesNotContain("StartAlone");
        }
    }

    @Test
    void an_abort_before_the_start_puts_the_learners_data_back() throws InterruptedException {
        try (var bot = interrupted()) {
            var member = bot.cluster.memberOn(2);
            var revision = revisionOnDisk(bot);
            bot.interceptor.before("CommitLog", () -> bot.stops("bob"));
            assertThat(runs(bot, ASK)).startsWith("stopped");

            assertThat(aborts(bot))
                    .startsWith("aborted: etcd stays stopped on 10.0.1.2. The other changes were undone.")
                    .contains("etcd stays locked on 10.0.1.2 and 10.0.1.3, so only a plan can start it.")
                    .endsWith("`" + ASK + "`");

            assertThat(bot.cluster.memberOn(2)).isEqualTo(member);
            assertThat(revisionOnDisk(bot)).isEqualTo(revision);
            bot.clock.advance(Duration.ofSeconds(1));
            assertThat(runs(bot, ASK)).startsWith("done: ");
        }
    }
}
