package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.Mark;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the guards for undoing step 2, which has stopped and masked the member on 10.0.1.2.
final class StepAttemptTest {
    private final StepAttempt release = new StepAttempt(Plans.replace(), Mark.back(2));

    private static Scene fenced() {
        return Plans.scene().host(2, SceneHost::fenced);
    }

    @Test
    void a_member_gets_its_unit_back_also_where_quorum_was_lost_meanwhile() {
        assertThat(release.findObjection(fenced().state())).isEmpty();
        assertThat(release.findObjection(fenced().silent(1).silent(3).state())).isEmpty();
        assertThat(new StepAttempt(Plans.replace(), Mark.forward(2))
                        .findObjection(fenced().silent(1).silent(3).state()))
                .isPresent();
    }

    /// A plan may promote a learner that somebody else has added.
    @Test
    void the_learner_that_a_plan_promotes_is_its_own() {
        var seen = Scene.of(3).silent(2).learner(4).state();
        var promotion = new Step(
                "Promote",
                Risk.CHANGING,
                "10.0.1.4",
                new Check.Anything(),
                new Action.Promote(Scene.peer(4)),
                new ClusterCheck.Joined(Scene.peer(4), false),
                new Undo.Impossible("it votes"),
                30);
        var plan = Plans.of(Plans.ask("alice", Optional.empty()), seen, List.of(promotion));
        assertThat(new StepAttempt(plan, Mark.forward(1)).findObjection(seen)).isEmpty();
    }

    /// The quorum is made of 10.0.1.1 and a member that the bot cannot reach.
    @Test
    void a_member_that_may_vote_unseen_is_not_stopped() {
        var hidden = Scene.of(3).silent(2).silent(3);
        var fence = new StepAttempt(Plans.replace(), Mark.forward(2));

        assertThat(fence.findObjection(hidden.state()).orElseThrow()).contains("10.0.1.2 may be one of them");
        assertThat(fence.findObjection(hidden.host(2, SceneHost::crashLoops).state()))
                .isEmpty();
    }

    @Test
    void no_data_is_set_aside_once_the_member_that_went_on_alone_is_gone() {
        var lost = Scene.of(3).silent(1).silent(2).silent(3).state();
        var alone = step(new Action.StartAlone(Scene.address(1), Plans.UNIT, Scene.peer(1)));
        var aside = step(new Action.SetAside(Plans.HOST, Plans.DATA, "old"));
        var plan = Plans.of(Plans.ask("alice", Optional.empty()), Scene.of(3).state(), List.of(aside, alone, aside));
        var recovery = new Plan(
                plan.title(),
                plan.ask(),
                plan.clusterId(),
                plan.versions(),
                plan.observedAt(),
                Fingerprint.of(lost),
                plan.start(),
                plan.focus(),
                plan.remarks(),
                plan.steps());

        assertThat(new StepAttempt(recovery, Mark.forward(1)).findObjection(lost))
                .isEmpty();
        assertThat(new StepAttempt(recovery, Mark.forward(3)).findObjection(lost))
                .isPresent();
    }

    private static Step step(Action action) {
        return new Step(
                "", Risk.CHANGING, "", new Check.Anything(), action, new Check.Anything(), new Undo.NotNeeded(), 30);
    }
}
