package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.runner.PlanWalk;
import dev.quorate.runbooks.care.RestartMembers;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Plans whose steps were edited, as a later feature might edit them, meet the runner's guards before the card.
class PlanWalkTest {
    @Test
    void a_step_on_the_host_between_the_stop_and_the_start_of_a_lone_member_needs_no_quorum()
            throws InterruptedException {
        try (var bot = botWithEditedRestart(
                1, steps -> insertAfterStop(steps, new Action.Reload(new Address("10.0.1.1"), "etcd2.service")))) {
            var plan = bot.card("alice", "restart members").request().plan();

            assertThat(IntStream.rangeClosed(1, plan.steps().size()).filter(plan::bringsBack))
                    .containsExactly(3, 4, 5);
        }
    }

    @Test
    void a_call_to_a_cluster_that_the_plan_has_stopped_is_never_a_card() throws InterruptedException {
        try (var bot = botWithEditedRestart(1, steps -> insertAfterStop(steps, new Action.DisarmAlarms()))) {
            assertThat(bot.refusal("alice", "restart members")).contains("would halt at step 3", "needs a quorum");
        }
    }

    @Test
    void a_start_with_other_data_is_no_restart() throws InterruptedException {
        var aside = new Action.SetAside(new Address("10.0.1.1"), "/var/lib/etcd2", "old");
        try (var bot = botWithEditedRestart(1, steps -> insertAfterStop(steps, aside))) {
            assertThat(bot.refusal("alice", "restart members")).contains("would halt at step 3");
        }
    }

    @Test
    void a_second_stop_before_the_first_member_is_back_is_never_a_card() throws InterruptedException {
        try (var bot = botWithEditedRestart(3, steps -> without(steps, Action.Start.class))) {
            assertThat(bot.refusal("alice", "restart members")).contains("would halt at step");
        }
    }

    @Test
    void a_stop_of_the_leader_is_never_a_card() throws InterruptedException {
        try (var bot = botWithEditedRestart(3, steps -> without(steps, Action.MoveLeader.class))) {
            assertThat(bot.refusal("alice", "restart members")).contains("would halt at step 9", "is the leader");
        }
    }

    @Test
    void a_survivor_that_answers_between_its_crashes_is_no_stray_process() {
        var scene = SceneFactory.OLD
                .dead(3, 2)
                .silent(3)
                .host(3, SceneHost::crashLoops)
                .host(3, SceneHost::wiped)
                .reading(1, EndpointView.NotCurrent.of("no leader"))
                .host(1, SceneHost::crashLoops);

        var plan = new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene).plan();

        assertThat(plan.survivor()).contains(Scene.address(1));
    }

    @Test
    void a_member_that_serves_beside_a_crash_loop_is_a_stray_process() {
        var plan = new RunbookCall(new RestartMembers(), "restart members", SceneFactory.OLD.of(3)).plan();
        var seen = SceneFactory.OLD.of(3).host(2, SceneHost::crashLoops).state();

        assertThat(PlanWalk.refuseIfItWouldHalt(plan, seen))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.why()).contains("started in another way"));
    }

    @Test
    void a_stray_process_that_only_its_host_shows_is_in_the_way_too() {
        var plan = new RunbookCall(new RestartMembers(), "restart members", SceneFactory.OLD.of(3)).plan();
        var seen = SceneFactory.OLD
                .of(3)
                .host(2, host -> host.symptoms = host.symptoms.withStrayPid(Optional.of(4711L)))
                .state();

        assertThat(PlanWalk.refuseIfItWouldHalt(plan, seen))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.why()).contains("Process 4711"));
    }

    private static List<Step> without(List<Step> steps, Class<? extends Action> kind) {
        return steps.stream().filter(step -> !kind.isInstance(step.action())).toList();
    }

    private static List<Step> insertAfterStop(List<Step> steps, Action action) {
        var always = new Check.Anything();
        var added =
                new Step("An added step", Risk.CHANGING, "10.0.1.1", always, action, always, new Undo.NotNeeded(), 30);
        return steps.stream()
                .flatMap(step -> step.effects().stops() ? Stream.of(step, added) : Stream.of(step))
                .toList();
    }

    private static TestBot botWithEditedRestart(int members, UnaryOperator<List<Step>> edit) {
        var bot = TestBot.unstarted("prod-eu", members, TestBot.START);
        var restart = new RestartMembers();
        bot.configuration.runbooks(List.of(new BuiltInRunbook(restart.name(), "restart members", restart.summary()) {
            @Override
            public Set<Detail> details() {
                return restart.details();
            }

            @Override
            public Planned plan(Ask ask, ClusterState seen) {
                var plan = (Plan) restart.plan(ask, seen);
                return plan.withSteps(edit.apply(plan.steps()));
            }
        }));
        bot.start();
        return bot;
    }
}
