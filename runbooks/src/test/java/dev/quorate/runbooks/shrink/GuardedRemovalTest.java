package dev.quorate.runbooks.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests how the guards judge a removal at planning time.
class GuardedRemovalTest {
    private static Planned removing(String word, Scene scene) {
        return new RemoveMember()
                .plan(
                        new Ask(
                                "remove-member",
                                Scene.NAME,
                                Map.of("X", new Ask.ForMember(new Target(word))),
                                Optional.empty(),
                                "alice"),
                        scene.state());
    }

    /// The guard must check a leader too, or the run would stop after moving the leadership.
    @Test
    void a_healthy_leader_is_not_removed_while_another_voter_is_down() {
        assertThat(removing("10.0.1.1", Scene.of(5).silent(5)))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.why())
                                .isEqualTo(
                                        "That would remove a healthy member while another one is down: 4 of 5 members"
                                                + " are up."));
    }

    @Test
    void a_voter_may_leave_a_cluster_of_two_leader_or_not() {
        assertThat(removing("10.0.1.2", Scene.of(2))).isInstanceOf(Plan.class);
        assertThat(removing("10.0.1.1", Scene.of(2)))
                .isInstanceOfSatisfying(
                        Plan.class, plan -> assertThat(plan.forecast().last()).hasToString("1/1/1"));
    }

    @Test
    void an_even_number_that_is_left_is_remarked() {
        assertThat(removing("10.0.1.2", Scene.of(3)))
                .isInstanceOfSatisfying(
                        Plan.class,
                        plan -> assertThat(plan.remarkTexts())
                                .contains("The cluster will have 2 members. Losing either one stops the cluster."));
    }

    /// Otherwise the only option would be to finish the upgrade, which restarts voters that cannot be spared.
    @Test
    void a_dead_voter_may_leave_in_the_middle_of_an_upgrade() {
        assertThat(removing("10.0.1.2", Scene.of(4).silent(2).version(3, "3.5.30")))
                .isInstanceOfSatisfying(
                        Plan.class, plan -> assertThat(plan.forecast().last()).hasToString("3/3/2"));
    }

    @Test
    void what_was_half_added_may_be_removed_whatever_else_is_half_done() {
        var messy = Scene.of(5).unstarted(6).learner(7);
        assertThat(removing("10.0.1.6", messy)).isInstanceOf(Plan.class);
        assertThat(removing("10.0.1.7", messy)).isInstanceOf(Plan.class);
    }
}
