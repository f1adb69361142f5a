package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The most advanced copy of the data is never given up, whichever members are healthy.
@Tag("simulations")
@Tag("slow")
class FurthestCopyTest {
    private static RunbookCall asking(String line, Scene scene) {
        return new RunbookCall(new RecoverCluster(), "recover cluster from " + line, scene);
    }

    private static void stopped(SceneHost host, long revision, long index) {
        Flavor.idle(host);
        host.end = Optional.of(new LogEnd(2, index, index - 1, 2, false));
        host.database = Optional.of(DatabaseEnd.of(revision, index));
    }

    /// The other two lost their disks, came back first and founded an empty cluster under the old ids.
    private static Scene twoCameBackEmpty() {
        return SceneFactory.OLD.of(3).revision(1).leads(2).silent(1).host(1, host -> stopped(host, 290, 299));
    }

    private static Scene allStoppedTwoEmpty() {
        return SceneFactory.OLD
                .of(3)
                .silent(1)
                .silent(2)
                .silent(3)
                .host(1, host -> stopped(host, 290, 299))
                .host(2, host -> stopped(host, 1, 8))
                .host(3, host -> stopped(host, 1, 8));
    }

    @Test
    void the_card_names_the_alarms_in_the_data_that_goes_on() {
        var alarms = List.of(new Alarm(Scene.id(3), Alarm.Kind.NOSPACE), new Alarm(Scene.id(1), Alarm.Kind.CORRUPT));
        var scene = allStoppedTwoEmpty()
                .host(1, host -> host.database = host.database.map(stored -> stored.withAlarms(alarms)));

        assertThat(String.join("\n", asking("10.0.1.1", scene).plan().remarkTexts()))
                .contains("The data has a NOSPACE alarm", "CORRUPT alarm, and 10.0.1.1 itself may be");
    }

    /// etcd saves the index in its database only together with a change.
    @Test
    void quiet_members_that_run_are_not_told_apart_by_the_index_in_their_databases() {
        var scene = SceneFactory.OLD.of(3);
        for (var number = 1; number <= 3; number++) {
            var stored = DatabaseEnd.of(290, number == 1 ? 340 : 300);
            scene.silent(number).host(number, host -> host.database = Optional.of(stored));
        }

        assertThat(asking("10.0.1.1", scene).refusal().text()).contains("Nothing is lost yet");
    }

    @Test
    void a_running_member_that_keeps_a_lesser_majority_from_serving_is_stopped_last() {
        var stuck = EndpointView.NotCurrent.of("it cannot read from a quorum");
        var scene = SceneFactory.OLD
                .of(3)
                .revision(91)
                .reading(2, stuck)
                .reading(3, stuck)
                .silent(1)
                .host(1, host -> host.database = Optional.of(DatabaseEnd.of(817, 830)));
        assertThat(asking("10.0.1.1", scene).plan().steps().stream().map(Step::title))
                .containsSequence("Stop and mask etcd2.service on 10.0.1.3", "Stop and mask etcd2.service on 10.0.1.1");
    }

    @Test
    void nobody_is_told_to_replace_a_masked_member_whose_data_was_not_read() {
        var scene = SceneFactory.OLD.of(3).leads(2).silent(1).host(1, SceneHost::fenced);
        assertThat(asking("10.0.1.1", scene).refusal().text())
                .contains("is masked", "I compare the data")
                .doesNotContain("replace member");
    }

    @Test
    void a_member_with_less_data_and_a_later_term_is_not_started_beside_the_furthest() {
        var scene = allStoppedTwoEmpty()
                .host(2, SceneHost::wiped)
                .host(3, host -> host.end = Optional.of(new LogEnd(5, 8, 8, 5, false)));
        assertThat(asking("10.0.1.1", scene).plan().steps().stream().map(Step::title))
                .contains("Start etcd2.service on 10.0.1.1 as a one-member cluster");
    }

    @Test
    void a_member_that_the_stopped_majority_is_ahead_of_starts_last_and_after_a_comparison() {
        var scene =
                allStoppedTwoEmpty().host(2, host -> stopped(host, 700, 720)).host(3, host -> stopped(host, 700, 720));
        var plan = asking("10.0.1.1", scene).plan();
        assertThat(plan.steps().stream().map(Step::title))
                .startsWith(
                        "Start etcd2.service on 10.0.1.2",
                        "Start etcd2.service on 10.0.1.3",
                        "Verify that 2 members are healthy",
                        "Start etcd2.service on 10.0.1.1");
        assertThat(plan.step(4).before()).isEqualTo(new DataCheck.DownWithoutMore(Scene.id(1), Scene.address(1)));
    }

    @Test
    void a_healthy_majority_without_the_data_makes_way_for_the_member_that_has_it() {
        var plan = asking("10.0.1.1", twoCameBackEmpty()).plan();
        assertThat(plan.risk()).isEqualTo(Risk.DISASTER);
        assertThat(plan.steps().stream().map(Step::title))
                .startsWith(
                        "Stop and mask etcd2.service on 10.0.1.1",
                        "Verify that the cluster still lacks the data of 10.0.1.1",
                        "Disable etcd2.service on 10.0.1.2",
                        "Disable etcd2.service on 10.0.1.3",
                        "Stop and mask etcd2.service on 10.0.1.2",
                        "Stop and mask etcd2.service on 10.0.1.3",
                        "Verify that no other host has newer data",
                        "Back up /var/lib/etcd2/member on 10.0.1.1")
                .contains("Start etcd2.service on 10.0.1.1 as a one-member cluster");
        assertThat(plan.remarkTexts())
                .contains("WARNING: The running members have lost data that 10.0.1.1 still has: the running"
                        + " cluster has revision 1, while 10.0.1.1 has revision 290. I stop the running members."
                        + " Anything that clients wrote to them since that loss will not be in the recovered"
                        + " cluster. Their data is moved aside, not deleted.");
    }

    @Test
    void a_healthy_majority_that_has_the_data_stays() {
        var lagging = SceneFactory.OLD.of(3).revision(500).leads(2).silent(1).host(1, host -> stopped(host, 290, 299));
        assertThat(asking("10.0.1.1", lagging).refusal().text()).contains("has not lost its quorum");
    }

    /// etcd on that host is in a crash loop, so its data was not read.
    @Test
    void an_unread_copy_beside_a_healthy_majority_is_stopped_to_be_compared() {
        var scene = SceneFactory.OLD.of(3).leads(2).silent(1).host(1, SceneHost::crashLoops);
        assertThat(asking("10.0.1.1", scene).refusal().text())
                .contains("I could not read the data on 10.0.1.1.", "`stop member 10.0.1.1`\nThen ask again");
    }

    @Test
    void two_empty_members_are_not_started_together_with_the_one_that_has_the_data() {
        var plan = asking("10.0.1.1", allStoppedTwoEmpty()).plan();
        assertThat(plan.title()).isEqualTo("recover cluster prod-eu from 10.0.1.1");
        assertThat(plan.remarkTexts()).noneMatch(remark -> remark.contains("Nothing is lost"));
    }

    /// A mask ends with the next boot.
    @Test
    void hosts_that_could_found_a_cluster_of_their_own_are_not_started_by_a_boot() {
        var scene = allStoppedTwoEmpty();
        for (var number = 1; number <= 3; number++) {
            scene.host(number, host -> {
                host.environment.remove("ETCD_DISCOVERY");
                host.environment.put("ETCD_INITIAL_CLUSTER", "node1=http://10.0.1.1:2380,node2=http://10.0.1.2:2380");
            });
        }
        var titles = asking("10.0.1.1", scene).plan().steps().stream().map(Step::title);
        assertThat(titles)
                .startsWith(
                        "Disable etcd2.service on 10.0.1.2",
                        "Disable etcd2.service on 10.0.1.3",
                        "Stop and mask etcd2.service on 10.0.1.1")
                .contains("Enable etcd2.service on 10.0.1.2", "Enable etcd2.service on 10.0.1.3");
    }

    @Test
    void nobody_recovers_from_the_one_that_has_less() {
        assertThat(asking("10.0.1.2", allStoppedTwoEmpty()).refusal().text())
                .contains(
                        "10.0.1.1 has newer data than 10.0.1.2: revision 290 (Raft index 299), compared"
                                + " with revision 1 (Raft index 8).",
                        "Ask `recover cluster from 10.0.1.1`.");
    }

    /// Both members run, so no log is read. Their status shows which has more data.
    @Test
    void of_two_that_run_the_one_that_lags_is_not_recovered_from() {
        var waiting = new EndpointView.NotCurrent(
                "it cannot read from a quorum", Scene.of(5).clear().members());
        var scene = SceneFactory.OLD
                .of(5)
                .revision(801)
                .reading(1, waiting)
                .reading(2, waiting)
                .status(1, FurthestCopyTest::old);
        for (var number = 3; number <= 5; number++) {
            scene = RecoverPlansTest.gone(scene.silent(number), number);
        }
        var lost = " lost 10.0.1.3,10.0.1.4,10.0.1.5";
        assertThat(asking("10.0.1.1" + lost, scene).refusal().text())
                .contains("10.0.1.2 has newer data than 10.0.1.1: ");
        assertThat(remarks(asking("10.0.1.2" + lost, scene).plan()))
                .contains("newest first: 10.0.1.2 has")
                .contains("If 10.0.1.3, 10.0.1.4 and 10.0.1.5 are only cut off by the network, they are the"
                        + " majority and are still serving clients. This plan removes them");
    }

    private static String remarks(Plan plan) {
        return String.join("\n", plan.remarkTexts());
    }

    private static EndpointView.Status old(EndpointView.Status status) {
        return status.withRaftIndex(61).withAppliedIndex(61).withRevision(51).withV2(V2Store.OFF);
    }

    /// The lagging one and an empty one could elect each other before the one with the data is up.
    @Test
    void an_empty_member_is_held_down_until_the_others_have_a_quorum() {
        var scene = SceneFactory.OLD
                .of(3)
                .silent(1)
                .silent(2)
                .silent(3)
                .host(1, host -> stopped(host, 290, 299))
                .host(2, host -> stopped(host, 100, 110))
                .host(3, SceneHost::crashLoops)
                .host(3, SceneHost::wiped);
        var titles = asking("10.0.1.1", scene).plan().steps().stream().map(Step::title);
        assertThat(titles)
                .startsWith(
                        "Stop and mask etcd2.service on 10.0.1.3",
                        "Start etcd2.service on 10.0.1.1",
                        "Start etcd2.service on 10.0.1.2")
                .endsWith("Unmask etcd2.service on 10.0.1.3");
    }

    @Test
    void what_cannot_be_compared_is_not_given_up() {
        var scene = allStoppedTwoEmpty().host(1, host -> {
            host.activeState = "failed";
            host.end = Optional.empty();
            host.database = Optional.empty();
        });
        assertThat(asking("10.0.1.1", scene).refusal().text()).contains("I cannot compare the data: 10.0.1.1");
    }

    /// Revisions are equal or close, and the logs differ.
    @Test
    void the_survivor_that_diagnose_advises_is_the_one_that_the_runbook_accepts() {
        var advised = new TreeSet<String>();
        for (var seed = 0; seed < Sample.size(30, 200); seed++) {
            var random = new SplittableRandom(seed);
            var scene = SceneFactory.OLD.loneSurvivor(5).host(2, host -> {
                host.wal = Optional.of(new WalIdentity(Scene.id(2), Scene.CLUSTER));
                host.entries.add("member");
            });
            for (var number = 1; number <= 2; number++) {
                scene.host(number, host -> {
                    var applied = 56L + random.nextInt(2);
                    var index = applied + random.nextInt(4);
                    Flavor.idle(host);
                    host.end = Optional.of(new LogEnd(2 + random.nextInt(2), index, applied, 3, false));
                    host.database = Optional.of(DatabaseEnd.of(applied - 10, applied));
                });
            }
            var command = Findings.detect(scene.state()).stream()
                    .flatMap(finding -> finding.commands().stream())
                    .filter(line -> line.startsWith("recover cluster"))
                    .findFirst()
                    .orElseThrow();

            assertThat(new RunbookCall(new RecoverCluster(), command, scene).planned())
                    .as("seed %d", seed)
                    .isInstanceOf(Plan.class);
            advised.add(command);
        }
        assertThat(advised).hasSize(2);
    }

    @Test
    void a_second_running_survivor_is_stopped_after_them_too() {
        var scene = SceneFactory.OLD.of(5);
        for (var number = 1; number <= 5; number++) {
            if (number <= 2) {
                scene.reading(number, EndpointView.NotCurrent.of("no quorum"));
            } else {
                scene.silent(number).host(number, SceneHost::crashLoops).host(number, SceneHost::wiped);
            }
        }

        assertThat(asking("10.0.1.1", scene)
                        .plan()
                        .actions(Action.Fence.class)
                        .map(fence -> fence.host().value()))
                .startsWith("10.0.1.3", "10.0.1.4", "10.0.1.5", "10.0.1.2", "10.0.1.1");
    }

    @Test
    void a_survivor_in_a_crash_loop_is_stopped_after_them_too() {
        var scene = SceneFactory.OLD.of(3);
        for (var number = 1; number <= 3; number++) {
            scene.silent(number).host(number, SceneHost::crashLoops);
        }
        scene.host(2, SceneHost::wiped).host(3, SceneHost::wiped);

        assertThat(asking("10.0.1.1", scene)
                        .plan()
                        .actions(Action.Fence.class)
                        .map(fence -> fence.host().value()))
                .startsWith("10.0.1.2", "10.0.1.3", "10.0.1.1");
    }

    /// While the survivor runs, it tells the others that their ids are taken. Without it they found an empty cluster.
    @Test
    void a_running_survivor_is_stopped_after_the_members_that_restart_without_data() {
        var scene = SceneFactory.OLD.of(3).reading(1, EndpointView.NotCurrent.of("no quorum"));
        for (var number = 2; number <= 3; number++) {
            scene.silent(number).host(number, SceneHost::crashLoops).host(number, SceneHost::wiped);
        }

        assertThat(asking("10.0.1.1", scene)
                        .plan()
                        .actions(Action.Fence.class)
                        .map(fence -> fence.host().value()))
                .startsWith("10.0.1.2", "10.0.1.3", "10.0.1.1");
    }
}
