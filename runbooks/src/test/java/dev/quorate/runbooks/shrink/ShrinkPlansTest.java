package dev.quorate.runbooks.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShrinkPlansTest {
    private static Plan removing(String word, Scene scene) {
        return new RunbookCall(new RemoveMember(), "remove member " + word, scene).plan();
    }

    @Test
    void a_healthy_follower_votes_until_it_is_out_of_the_list() {
        Golden.matches("remove-healthy-follower", PlanText.of(removing("10.0.1.2", SceneFactory.OLD.of(4))));
    }

    @Test
    void a_healthy_leader_hands_over_the_lead_first() {
        var plan = removing("10.0.1.1", SceneFactory.OLD.of(5));
        assertThat(plan.steps().get(2).action()).isEqualTo(new Action.MoveLeader(Scene.id(1), Scene.id(2)));
        Golden.matches("remove-healthy-leader", PlanText.of(plan));
    }

    @Test
    void a_dead_one_is_retired_when_it_has_left_where_its_host_answers() {
        var scene = SceneFactory.OLD.of(5).silent(2).host(2, SceneHost::crashLoops);
        Golden.matches("remove-dead-with-host", PlanText.of(removing("10.0.1.2", scene)));
    }

    @Test
    void a_dead_one_whose_host_is_gone_is_removed_all_the_same() {
        var scene = SceneFactory.OLD
                .of(5)
                .silent(2)
                .host(
                        2,
                        host -> host.isUnreached(
                                HostView.Obstacle.UNREACHABLE, "SSH to 10.0.1.2 found no route", "Bring the host up."));
        Golden.matches("remove-dead-without-host", PlanText.of(removing("10.0.1.2", scene)));
    }

    /// The member's unit may have an unknown name, while another etcd unit is installed on the host.
    @Test
    void a_unit_that_was_only_guessed_is_not_retired_for_a_dead_one() {
        var scene = SceneFactory.OLD.dead(5, 2).host(2, host -> host.environment.remove("ETCD_LISTEN_PEER_URLS"));
        var plan = removing("10.0.1.2", scene);
        assertThat(plan.steps()).noneMatch(step -> step.action() instanceof Action.OnHost);
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains("never start etcd on that host again"));
    }

    @Test
    void one_that_never_started_is_named_by_its_address_or_its_id() {
        var scene = SceneFactory.OLD.withSpare(3).unstarted(4);
        assertThat(removing(Scene.id(4).hex(), scene).steps())
                .isEqualTo(removing("10.0.1.4", scene).steps());
        Golden.matches("remove-unstarted", PlanText.of(removing("10.0.1.4", scene)));
    }

    @Test
    void a_learner_never_voted() {
        var scene = SceneFactory.OLD.of(3).learner(4).host(4, host -> Flavor.ETCD2.bend(host, "http", "3.4.23"));
        var plan = removing("10.0.1.4", scene);
        assertThat(plan.forecast().rows())
                .allSatisfy(row -> assertThat(row.during()).hasToString("3/3/2"));
        Golden.matches("remove-learner", PlanText.of(plan));
    }

    /// If that step required every voter to be healthy, removing the first of two dead voters would always fail.
    @Test
    void where_another_one_is_down_too_the_last_look_asks_for_no_more_than_there_was() {
        var plan = removing("10.0.1.2", SceneFactory.OLD.of(5).silent(2).silent(3));
        assertThat(plan.steps())
                .extracting(Step::title)
                .endsWith("Verify that 3 members are still healthy", "Compare the data of all members");
        assertThat(plan.steps().getLast().after()).isEqualTo(new DataCheck.SameData(3));
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void what_is_done_is_the_same_on_3_4_and_3_5(Flavor flavor) {
        var old = new SceneFactory(flavor, "https", "3.4.23");
        var today = new SceneFactory(flavor, "https", "3.5.16");
        assertThat(removing("10.0.1.2", old.of(5)).steps())
                .extracting(Step::action)
                .isEqualTo(removing("10.0.1.2", today.of(5)).steps().stream()
                        .map(Step::action)
                        .toList());
    }
}
