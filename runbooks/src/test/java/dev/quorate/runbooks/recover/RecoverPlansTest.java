package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RecoverPlansTest {
    private static Plan recovering(String line, Scene scene) {
        return new RunbookCall(new RecoverCluster(), "recover cluster from " + line, scene).plan();
    }

    static Scene gone(Scene scene, int number) {
        return scene.host(
                number,
                host -> host.isUnreached(
                        HostView.Obstacle.UNREACHABLE,
                        "SSH to " + host.address + " found no route",
                        "Bring the host up."));
    }

    @Test
    void the_lone_survivor_of_three_carries_on_and_the_others_join_it_again() {
        var plan = recovering("10.0.1.1", SceneFactory.OLD.loneSurvivor(3));
        assertThat(plan.risk()).isEqualTo(Risk.DISASTER);
        Golden.matches("recover-lone-survivor", PlanText.of(plan));
        assertThat(PlanText.card(plan).lines().skip(1))
                .startsWith("Data loss  Writes that never reached 10.0.1.1 will be lost. That includes acknowledged"
                        + " writes.");
        assertThat(PlanText.card(plan))
                .contains("Step 8 (start 10.0.1.1 as the only member) cannot be undone. After step 13 or 29, `abort`");
        assertThat(PlanPhase.of(plan))
                .extracting(PlanPhase::title)
                .containsExactly(
                        "Stop",
                        "Back up 10.0.1.1",
                        "Start alone 10.0.1.1",
                        "Rejoin 10.0.1.2",
                        "Rejoin 10.0.1.3",
                        "Verify");
    }

    @Test
    void a_version_that_panics_on_learners_is_named_before_anything_is_stopped() {
        var scene = new SceneFactory(Flavor.ETCD2, "http", "3.4.13").loneSurvivor(3);
        assertThat(recovering("10.0.1.1", scene).remarkTexts())
                .anyMatch(
                        remark -> remark.startsWith("WARNING: etcd 3.4.13 panics at a start with `--force-new-cluster`")
                                && remark.contains("install 3.4.14 or later on 10.0.1.1 first"));
    }

    @Test
    void a_host_that_is_lost_stays_away_and_the_plan_ends_even() {
        var scene = gone(SceneFactory.OLD.loneSurvivor(3), 3);
        Golden.matches("recover-one-host-lost", PlanText.of(recovering("10.0.1.1 lost 10.0.1.3", scene)));
    }

    @Test
    void a_majority_with_its_data_is_started_together() {
        Golden.matches("recover-joint-start", PlanText.of(recovering("10.0.1.1", SceneFactory.OLD.stopped(3))));
    }

    /// Debian's unit after a kill, and after a boot that found no quorum within 90 s: the data is whole, and
    /// a lone start would throw away what the others have.
    @Test
    void members_whose_units_systemd_gave_up_are_started_together_too() {
        var scene = SceneFactory.OLD.stopped(3);
        for (var number = 1; number <= 3; number++) {
            scene.host(number, host -> host.activeState = "failed");
        }
        assertThat(recovering("10.0.1.1", scene).steps().stream().map(Step::title))
                .filteredOn(title -> title.startsWith("Start "))
                .hasSize(3);
    }

    /// systemd also restarts a member that waits for a quorum, and a look may catch any moment of that.
    @Test
    void a_member_that_systemd_restarts_is_started_together_with_the_others_if_its_log_is_whole() {
        var scene = SceneFactory.OLD.stopped(3).host(3, SceneHost::wiped).host(2, SceneHost::crashLoops);
        assertThat(recovering("10.0.1.1", scene).title()).startsWith("start all members");
    }

    /// The cluster grew from three to five with hosts that are not endpoints, and three members are gone.
    @Test
    void who_has_been_up_since_before_tells_who_votes() {
        var up = new EndpointView.NotCurrent(
                "it cannot read from a quorum", Scene.of(5).clear().members());
        var scene = SceneFactory.OLD.dead(3, 3).reading(1, up).reading(2, up);
        var plan = recovering("10.0.1.1", scene);
        assertThat(plan.title()).startsWith("recover cluster");
        assertThat(plan.forecast().first().voters()).isEqualTo(5);
    }

    /// Certificates may contain only the host names.
    @Test
    void a_peer_url_that_is_a_name_stays_one() {
        var scene = new SceneFactory(Flavor.ETCD2, "https", "3.5.16").loneSurvivor(3);
        for (var number = 1; number <= 3; number++) {
            var url = "https://etcd-" + number + ".internal:2380";
            scene.host(number, host -> host.environment.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", url));
        }
        assertThat(recovering("10.0.1.1", scene).steps().stream().map(Step::title))
                .contains(
                        "Set the peer URL of 10.0.1.1 to https://etcd-1.internal:2380",
                        "Add a learner at https://etcd-2.internal:2380",
                        "Add a learner at https://etcd-3.internal:2380");
    }

    /// A member that was restored from a v2 backup has this URL in its settings.
    @Test
    void a_peer_url_that_only_the_host_itself_could_dial_is_replaced() {
        var scene = SceneFactory.OLD
                .loneSurvivor(3)
                .host(1, host -> host.environment.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", "http://localhost:2380"));
        assertThat(recovering("10.0.1.1", scene).steps().stream().map(Step::title))
                .contains("Set the peer URL of 10.0.1.1 to http://10.0.1.1:2380");
    }

    @Test
    void only_the_data_of_the_chosen_one_is_copied_for_that_of_the_others_is_set_aside() {
        var scene = gone(SceneFactory.OLD.loneSurvivor(5), 5).host(2, host -> {
            Flavor.idle(host);
            host.entries.add("member");
            host.wal = Optional.of(new WalIdentity(Scene.id(2), Scene.CLUSTER));
            host.end = Optional.of(new LogEnd(7, 90, 90, 7, false));
        });
        var plan = recovering("10.0.1.1 lost 10.0.1.5", scene);
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains("are kept, even unacknowledged ones"));
        Golden.matches("recover-best-of-five", PlanText.of(plan));
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void the_lone_survivor_on_each_kind_of_host(Flavor flavor) {
        var scene = new SceneFactory(flavor, "https", "3.5.16").loneSurvivor(3);
        Golden.matches("recover-" + flavor.word() + "-https", PlanText.of(recovering("10.0.1.1", scene)));
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void what_is_done_is_the_same_on_3_4_and_3_5(Flavor flavor) {
        var old = new SceneFactory(flavor, "https", "3.4.23").loneSurvivor(3);
        var today = new SceneFactory(flavor, "https", "3.5.16").loneSurvivor(3);
        assertThat(recovering("10.0.1.1", old).steps())
                .isEqualTo(recovering("10.0.1.1", today).steps());
    }
}
