package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster that has several versions of its data, of which people choose one.
@Tag("slow")
final class SplitRecoveryTest {
    private final TestBot bot = new TestBot(3);
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);

    @AfterEach
    void close() {
        bot.close();
    }

    private void threeClusters() {
        machines.foundAlone(1, 4);
        machines.foundAlone(2, 9);
        machines.foundAlone(3, 0);
    }

    private String runs(String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return bot.outcomeAfter(told).text();
    }

    private void assertRebuildsFrom(String host) throws InterruptedException {
        var before = machines.disks();

        assertThat(runs("recover cluster from " + host)).startsWith("done: ");

        assertThat(machines.served()).hasSize(1);
        assertThat(machines.served().getFirst()).contains(before.get(host + " member"));
        before.values().forEach(old -> assertThat(machines.disks().values()).contains(old));
        assertThat(bot.answer("bob", "health")).contains("is healthy", "3 members hold the same data");
    }

    @Test
    void the_diagnosis_shows_each_side_and_offers_those_with_data() throws InterruptedException {
        threeClusters();

        Golden.matches("split-diagnosis", bot.answer("bob", "diagnose"));
        assertThat(bot.refusal("alice", "recover cluster from 10.0.1.3 because I guess"))
                .contains("no data to keep on 10.0.1.3");
    }

    @Test
    void people_may_keep_the_side_with_the_lower_revision() throws InterruptedException {
        threeClusters();

        var preview = (Notice.PlanPreviewed) bot.reply("bob", "preview recover cluster from 10.0.1.1");
        Golden.matches("split-card", PlanText.card(preview.card().request().plan()));
        assertRebuildsFrom("10.0.1.1");
        assertThat(bot.cluster.acts())
                .containsSubsequence(
                        "CopyData 10.0.1.2", "CopyData 10.0.1.3", "CopyData 10.0.1.1", "StartAlone 10.0.1.1");
    }

    @Test
    void sides_that_were_stopped_are_a_split_too() throws InterruptedException {
        threeClusters();
        List.of(1, 2, 3).forEach(bot.cluster::kill);

        assertThat(bot.answer("bob", "diagnose")).contains("3 different clusters", "recover cluster from 10.0.1.1");
        assertRebuildsFrom("10.0.1.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.1.1", "10.0.1.3"})
    void either_side_becomes_the_cluster_whatever_id_is_pinned(String kept) throws InterruptedException {
        bot.pinned = Optional.of(Scene.CLUSTER);
        bot.dieAndReturn();
        bot.answer("bob", "health");
        machines.foundAlone(3, 100);

        assertRebuildsFrom(kept);
        assertThat(runs("restart member 10.0.1.2")).startsWith("done: ");
    }

    @Test
    void different_data_without_a_majority_leads_to_one_copy() throws InterruptedException {
        bot.cluster.corrupt(1);
        bot.cluster.corrupt(2);

        assertThat(bot.answer("bob", "diagnose")).contains("no majority agrees", "recover cluster from 10.0.1.3");
        assertRebuildsFrom("10.0.1.3");
    }

    @Test
    void two_that_disagree_while_the_third_is_down_are_no_majority() throws InterruptedException {
        bot.cluster.corrupt(1);
        bot.cluster.kill(2);

        assertRebuildsFrom("10.0.1.3");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void an_abort_starts_every_side_again(int clusters) throws InterruptedException {
        if (clusters == 1) {
            bot.cluster.corrupt(1);
            bot.cluster.corrupt(2);
        } else if (clusters == 2) {
            machines.foundAlone(3, 100);
        } else {
            threeClusters();
        }
        var before = machines.served();
        bot.interceptor.before("WriteDropIn", () -> bot.stops("bob"));
        assertThat(runs("recover cluster from 10.0.1.1")).startsWith("stopped");

        var told = bot.told();
        bot.says("bob", "abort");

        assertThat(bot.outcomeAfter(told).text().lines().findFirst().orElseThrow())
                .matches("aborted: All changes were undone\\. [^.]+\\.");
        assertThat(machines.served()).hasSize(clusters).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void an_abort_after_a_failed_lone_start_brings_every_side_back() throws InterruptedException {
        threeClusters();
        var before = machines.served();
        bot.interceptor.before("StartAlone", () -> bot.cluster.breakEtcd(1));
        assertThat(runs("recover cluster from 10.0.1.1")).contains("does not answer yet");
        bot.interceptor.before("PutBack", () -> bot.cluster.repairEtcd(1));

        var told = bot.told();
        bot.says("bob", "abort");

        assertThat(bot.outcomeAfter(told).text())
                .startsWith("aborted: The member's data was restored from its backup.");
        assertThat(machines.served()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void without_a_login_the_commands_set_the_other_sides_aside() {
        var scene = SceneFactory.OLD.of(3).at(1, 30).at(2, 34);
        List.of(1, 2, 3)
                .forEach(number -> scene.host(
                        number, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "no login", "Add one.")));

        assertThat(new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene)
                        .refusalWithScript()
                        .text())
                .containsSubsequence(
                        "change 10.0.1.2 stop",
                        "Back up DATA/member on 10.0.1.1",
                        "force-new-cluster=true",
                        "Move the data in DATA aside on 10.0.1.2",
                        "Move the data in DATA aside on 10.0.1.3")
                .doesNotContain("run compare 10.0.1.2");
    }

    @Test
    void a_member_of_another_cluster_is_not_stopped() {
        var strangers = Stream.of(3, 8, 9)
                .map(number -> Member.of(Scene.id(number), "other", List.of(Scene.peer(number)), List.of(), false))
                .toList();
        var scene = SceneFactory.OLD
                .of(3)
                .reading(3, new EndpointView.Current(7, strangers, List.of()))
                .status(
                        3,
                        was -> new EndpointView.Status(
                                was.clusterId(),
                                was.memberId(),
                                was.version(),
                                Scene.id(8),
                                2,
                                9,
                                9,
                                0,
                                0,
                                false,
                                7,
                                V2Store.OFF));

        assertThat(new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene)
                        .refusal()
                        .why())
                .contains("10.0.1.3 has a quorum with 10.0.1.8 and 10.0.1.9");
    }
}
