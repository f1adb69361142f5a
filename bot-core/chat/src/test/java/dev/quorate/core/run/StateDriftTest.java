package dev.quorate.core.run;

import static dev.quorate.core.cluster.hosts.HostView.Obstacle.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// What a step of ours explains, and what stops a run. `begun` is the last step that may have acted: 2 fences
/// the host, 3 removes its member, 5 adds a learner there.
class StateDriftTest {
    private static Arguments row(String name, int begun, Consumer<Scene> bend) {
        return Arguments.of(name, begun, bend);
    }

    private static Scene scene(Consumer<Scene> bend) {
        var scene = Plans.scene();
        bend.accept(scene);
        return scene;
    }

    private static List<Fingerprint.Difference> unexplained(int begun, Consumer<Scene> bend) {
        return StateDrift.findUnexplained(
                Plans.replace(),
                begun,
                Fingerprint.of(Plans.scene().state()),
                Fingerprint.of(scene(bend).state()));
    }

    static Stream<Arguments> explained() {
        return Stream.of(
                row("nothing happened", 0, scene -> {}),
                row("another leader before the first step", 0, scene -> scene.leads(3)),
                row("the fenced host is masked", 2, scene -> scene.host(2, SceneHost::fenced)),
                row("the removed member is gone", 3, scene -> scene.gone(2)),
                row("its data is set aside", 4, scene -> scene.gone(2).host(2, SceneHost::wiped)),
                row("a learner of ours has the same URL", 5, scene -> scene.with(2, "", true)),
                row("a drop-in of ours", 6, scene -> scene.host(2, host -> host.addDropIn("/run/zz.conf", "00"))),
                row(
                        "the log on the host that we work on is of our new member",
                        7,
                        scene -> scene.host(2, host -> host.wal = Optional.empty())));
    }

    @ParameterizedTest(name = "{0} (steps begun: {1})")
    @MethodSource("explained")
    void is_explained(String name, int begun, Consumer<Scene> bend) {
        assertThat(unexplained(begun, bend)).as(name).isEmpty();
    }

    static Stream<Arguments> drifting() {
        return Stream.of(
                row("the host is masked by somebody else", 1, scene -> scene.host(2, SceneHost::fenced)),
                row("the member is removed by somebody else", 2, scene -> scene.gone(2)),
                row("a learner joins before our step", 4, scene -> scene.learner(4)),
                row("a learner joins elsewhere", 7, scene -> scene.learner(4)),
                row("another member is removed", 7, scene -> scene.gone(3)),
                row("a survivor dies", 7, scene -> scene.silent(3).leads(1)),
                row("a survivor is upgraded", 7, scene -> scene.version(3, "3.4.24")),
                row("quorum is lost", 7, scene -> scene.silent(1).silent(3)),
                row("we are blinded", 7, scene -> scene.silent(1, EndpointView.Silence.DENIED, "no rights")),
                row("an alarm", 7, scene -> scene.alarm(Scene.id(1), Alarm.Kind.NOSPACE)),
                row("the host we work on reboots", 7, scene -> scene.host(2, host -> host.bootId = "other")),
                row(
                        "the host we work on is another machine",
                        7,
                        scene -> scene.host(2, host -> host.machineId = "0".repeat(32))),
                row("a survivor's settings", 7, scene -> scene.host(3, host -> host.environment.put("A", "b"))),
                row("a survivor's unit stops", 7, scene -> scene.host(3, host -> host.activeState = "failed")),
                row("a survivor's data", 7, scene -> scene.host(3, SceneHost::wiped)));
    }

    @ParameterizedTest(name = "{0} (steps begun: {1})")
    @MethodSource("drifting")
    void is_drift(String name, int begun, Consumer<Scene> bend) {
        assertThat(unexplained(begun, bend)).as(name).isNotEmpty();
    }

    @Test
    void a_removed_member_that_is_listed_again_stops_the_run() {
        var removed = Fingerprint.of(scene(scene -> scene.gone(2)).state());
        var fallenBack = Fingerprint.of(Plans.scene().state());

        assertThat(StateDrift.findUnexplained(Plans.replace(), 4, removed, fallenBack))
                .extracting(Fingerprint.Difference::key)
                .containsExactly("member/" + Scene.id(2));
    }

    /// A healthy member's etcd exits once it is removed, a second before or after the step that stops its unit.
    @Test
    void a_removed_member_may_end_by_itself_and_a_survivor_may_not() {
        var plan = Plans.replace();
        var removal = new Plan(
                plan.title(),
                plan.ask(),
                plan.clusterId(),
                plan.versions(),
                plan.observedAt(),
                plan.fingerprint(),
                plan.start(),
                plan.focus(),
                plan.remarks(),
                List.of(plan.step(3)));
        var baseline = Fingerprint.of(Scene.of(3).state());
        assertThat(StateDrift.findUnexplained(removal, 1, baseline, gone(2))).isEmpty();
        assertThat(StateDrift.findUnexplained(removal, 1, baseline, gone(3)))
                .extracting(Fingerprint.Difference::key)
                .contains("run/10.0.1.3");
        assertThat(StateDrift.findUnexplained(removal, 0, baseline, gone(2)))
                .extracting(Fingerprint.Difference::key)
                .contains("run/10.0.1.2");
    }

    private static Fingerprint gone(int ended) {
        return Fingerprint.of(Scene.of(3)
                .gone(2)
                .host(ended, host -> host.activeState = "inactive")
                .state());
    }

    @Test
    void what_a_step_was_proven_in_becomes_the_baseline_but_for_what_it_does_not_explain() {
        var plan = Plans.replace();
        var baseline = Fingerprint.of(Plans.scene().state());
        var proof = Fingerprint.of(Plans.scene()
                .gone(2)
                .silent(3)
                .leads(1)
                .host(3, host -> host.bootId = "other")
                .alarm(Scene.id(1), Alarm.Kind.NOSPACE)
                .state());
        var accepted = StateDrift.nextBaseline(plan, 3, baseline, proof);
        assertThat(accepted.facts()).doesNotContainKey("member/" + Scene.id(2));
        assertThat(StateDrift.findUnexplained(plan, 3, accepted, proof))
                .as("the reboot, the death and the alarm, but not the removal")
                .extracting(Fingerprint.Difference::kind)
                .containsExactly("alarm", "boot", "health", "version");
        assertThat(StateDrift.nextBaseline(
                        plan, 3, baseline, Fingerprint.of(Plans.scene().gone(2).state())))
                .isEqualTo(Fingerprint.of(Plans.scene().gone(2).state()));
    }

    @Test
    void the_learner_that_a_step_promotes_has_its_vote_and_no_other_change() {
        var promotion = new Step(
                "Promote",
                Risk.CHANGING,
                "10.0.1.4",
                new Check.Anything(),
                new Action.Promote(Scene.peer(4)),
                new ClusterCheck.Joined(Scene.peer(4), false),
                new Undo.Impossible("it votes"),
                30);
        var before = Scene.of(3).learner(4).state();
        var plan = Plans.of(Plans.ask("alice", Optional.empty()), before, List.of(promotion));
        var after = Fingerprint.of(Scene.of(3).with(4, "node4", false).state());
        assertThat(StateDrift.findUnexplained(plan, 1, Fingerprint.of(before), after))
                .isEmpty();
        assertThat(StateDrift.findUnexplained(plan, 0, Fingerprint.of(before), after))
                .isNotEmpty();
        var gone = Fingerprint.of(Scene.of(3).gone(4).state());
        assertThat(StateDrift.findUnexplained(plan, 1, Fingerprint.of(before), gone))
                .isNotEmpty();
    }

    @Test
    void a_voter_that_got_better_is_no_drift_and_one_that_got_worse_is() {
        var better = Fingerprint.of(Scene.of(3).state());
        var worse = Fingerprint.of(Scene.of(3).silent(3).state());
        var plan = Plans.of(Plans.replace().ask(), Scene.of(3).state(), Plans.steps());
        assertThat(StateDrift.findUnexplained(plan, 0, better, worse))
                .extracting(Fingerprint.Difference::kind)
                .contains("health");
        assertThat(StateDrift.findUnexplained(plan, 0, worse, better)).isEmpty();
    }

    private static boolean hinders(Consumer<Scene> bend) {
        return !StateDrift.findBlockingUndo(
                        Plans.replace(),
                        6,
                        Fingerprint.of(Plans.scene().state()),
                        Fingerprint.of(scene(bend).state()))
                .isEmpty();
    }

    /// Otherwise, after a host reboots, its run could neither continue nor be aborted, and would hold the cluster
    /// forever.
    @Test
    void who_takes_back_is_hindered_by_another_cluster_or_machine_and_not_by_a_reboot_or_a_death() {
        assertThat(hinders(scene -> scene.host(2, host -> host.bootId = "other")))
                .isFalse();
        assertThat(hinders(scene -> scene.silent(3))).isFalse();
        assertThat(hinders(scene -> scene.host(2, host -> host.isUnreached(UNREACHABLE, "no route", "Wait."))))
                .isFalse();
        assertThat(hinders(scene -> scene.silent(1).silent(3)))
                .as("where quorum is lost")
                .isFalse();
        assertThat(hinders(scene -> scene.host(2, host -> host.machineId = "other")))
                .isTrue();
        assertThat(hinders(scene -> scene.with(9, "node9", true))).isTrue();
    }

    @Test
    void another_cluster_at_the_same_endpoints_hinders_whatever_else_is_as_it_was() {
        var before = Fingerprint.of(Plans.scene().state());
        var facts = new TreeMap<>(before.facts());
        facts.put("cluster", "another");
        assertThat(StateDrift.findBlockingUndo(Plans.replace(), 6, before, new Fingerprint(facts)))
                .extracting(Fingerprint.Difference::key)
                .containsExactly("cluster");
    }

    /// The earlier state of a host is unknown if it was unreachable then.
    @Test
    void a_host_that_can_be_looked_at_again_hinders_nobody() {
        var blind = scene(scene -> scene.host(2, host -> host.isUnreached(UNREACHABLE, "no route", "Wait.")));
        assertThat(StateDrift.findBlockingUndo(
                        Plans.replace(),
                        6,
                        Fingerprint.of(blind.state()),
                        Fingerprint.of(Plans.scene().state())))
                .isEmpty();
    }

    @Test
    void a_new_boot_id_alone_stops_nobody() {
        var rebooted = Fingerprint.of(
                scene(scene -> scene.host(2, host -> host.bootId = "other")).state());
        assertThat(StateDrift.findBlocking(SampleRuns.progress("permitted did:1 did:2"), rebooted))
                .isEmpty();
        assertThat(StateDrift.findBlocking(SampleRuns.progress("permitted did:1 did:2 stop stopped abort"), rebooted))
                .isEmpty();
        assertThat(StateDrift.findBlocking(
                        SampleRuns.progress("permitted did:1 did:2 stop stopped abort"),
                        Fingerprint.of(scene(scene -> scene.gone(3)).state())))
                .isNotEmpty();
    }

    private static Plan one(Action action, Scene start) {
        return Plans.of(
                Plans.replace().ask(),
                start.state(),
                List.of(new Step(
                        "one step",
                        Risk.CHANGING,
                        "10.0.1.2",
                        new Check.Anything(),
                        action,
                        new Check.Anything(),
                        new Undo.NotNeeded(),
                        60)));
    }

    /// The member is found by its peer URL, because its id is not known in advance.
    @Test
    void the_member_that_a_step_adds_is_explained_and_no_other() {
        var plan = one(new Action.AddLearner(Scene.peer(4)), Scene.of(3));
        var before = Fingerprint.of(Scene.of(3).state());
        var ours = Fingerprint.of(Scene.of(3).learner(4).state());
        assertThat(kinds(plan, before, ours)).doesNotContain("member", "health", "version");
        assertThat(kinds(plan, ours, before)).as("gone again").doesNotContain("member", "health", "version");
        assertThat(kinds(plan, before, Fingerprint.of(Scene.of(3).learner(5).state())))
                .contains("member");
    }

    /// A member may have several peer URLs, and ours need not be the last.
    @Test
    void the_member_that_a_step_adds_is_found_by_any_of_its_peer_urls() {
        var plan = one(new Action.AddLearner(Scene.peer(4)), Scene.of(3));
        var before = Fingerprint.of(Scene.of(3).state());
        var first = Scene.of(3)
                .member(4, Member.of(Scene.id(4), "", List.of(Scene.peer(4), Scene.peer(44)), List.of(), true));
        assertThat(kinds(plan, before, Fingerprint.of(first.state()))).doesNotContain("member");
        var longer = Scene.of(3).member(4, Member.of(Scene.id(4), "", List.of(Scene.peer(44)), List.of(), true));
        assertThat(kinds(plan, before, Fingerprint.of(longer.state()))).contains("member");
    }

    static Stream<Action> ofOthers() {
        return Stream.of(
                new Action.Look(),
                new Action.SaveSnapshot(Scene.client(1), "today.db"),
                new Action.MoveLeader(Scene.id(1), Scene.id(2)),
                new Action.Promote(Scene.peer(3)),
                new Action.RemoveAdded(Scene.peer(3)),
                new Action.Fence(Scene.address(2), "etcd2.service"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ofOthers")
    void a_step_that_neither_adds_nor_removes_a_member_explains_none_that_is_gone(Action action) {
        var plan = one(action, Scene.of(3));
        assertThat(kinds(
                        plan,
                        Fingerprint.of(Scene.of(3).state()),
                        Fingerprint.of(Scene.of(3).gone(3).state())))
                .contains("member");
    }

    @Test
    void a_member_whose_url_a_step_changes_is_explained_and_no_other() {
        var plan = one(new Action.UpdatePeerUrl(Scene.id(2), Scene.peer(22)), Scene.of(3));
        var before = Fingerprint.of(Scene.of(3).state());
        assertThat(kinds(plan, before, moved(2))).doesNotContain("member");
        assertThat(kinds(plan, before, moved(3))).contains("member");
    }

    private static Fingerprint moved(int number) {
        var moved = Member.of(
                Scene.id(number),
                "node" + number,
                List.of(Scene.peer(10 * number + number)),
                List.of(Scene.client(number)),
                false);
        return Fingerprint.of(Scene.of(3).member(number, moved).state());
    }

    private static List<String> kinds(Plan plan, Fingerprint was, Fingerprint is) {
        return StateDrift.findUnexplained(plan, 1, was, is).stream()
                .map(Fingerprint.Difference::kind)
                .toList();
    }

    @Test
    void a_cluster_that_had_no_quorum_may_have_one_after_the_first_start_and_its_hosts_are_as_they_were() {
        var lost = Fingerprint.of(Scene.of(3)
                .reading(1, EndpointView.NotCurrent.of("no quorum"))
                .silent(2)
                .silent(3)
                .state());
        var back = Fingerprint.of(Scene.of(3).state());
        var rebooted = Fingerprint.of(
                Scene.of(3).host(3, host -> host.bootId = "other").state());
        var start = one(new Action.Start(Scene.address(2), "etcd2.service", Scene.peer(2)), Scene.of(3));
        assertThat(lost.facts()).containsEntry("cluster", Fingerprint.NO_QUORUM);
        assertThat(StateDrift.findUnexplained(start, 1, lost, back)).isEmpty();
        assertThat(StateDrift.findUnexplained(start, 0, lost, back)).isNotEmpty();
        assertThat(StateDrift.findUnexplained(start, 1, lost, rebooted))
                .extracting(Fingerprint.Difference::key)
                .containsExactly("boot/10.0.1.3");
        var look = one(new Action.Fence(Scene.address(2), "etcd2.service"), Scene.of(3));
        assertThat(StateDrift.findUnexplained(look, 1, lost, back)).isNotEmpty();
        assertThat(StateDrift.findUnexplained(
                        start, 1, back, Fingerprint.of(Scene.of(3).gone(3).state())))
                .isNotEmpty();
    }

    private static Plan adding(Risk risk) {
        return Plans.of(
                Plans.replace().ask(),
                Scene.of(1).state(),
                List.of(new Step(
                        "add",
                        risk,
                        "10.0.1.2",
                        new Check.Anything(),
                        new Action.AddVoter(Scene.peer(2)),
                        new ClusterCheck.Listed(Scene.peer(2)),
                        new Undo.NotNeeded(),
                        60)));
    }

    /// Only a recovery of etcd 2 does this.
    @Test
    void the_quorum_that_a_lone_voter_loses_to_the_voter_added_to_it_is_explained_in_a_disaster_only() {
        var alone = Fingerprint.of(Scene.of(1).state());
        var stalled = Fingerprint.of(
                Scene.of(1).reading(1, EndpointView.NotCurrent.of("no quorum")).state());
        assertThat(StateDrift.findUnexplained(adding(Risk.DISASTER), 1, alone, stalled))
                .isEmpty();
        assertThat(StateDrift.findUnexplained(adding(Risk.DISASTER), 0, alone, stalled))
                .isNotEmpty();
        assertThat(StateDrift.findUnexplained(adding(Risk.CHANGING), 1, alone, stalled))
                .isNotEmpty();
    }

    @Test
    void a_member_that_a_step_has_stopped_is_down_because_of_it() {
        var plan = Plans.of(
                Plans.replace().ask(),
                Scene.of(3).state(),
                List.of(new Step(
                        "stop",
                        Risk.CHANGING,
                        "10.0.1.1",
                        new Check.Anything(),
                        new Action.StopMember(Scene.address(1), "etcd2.service", Scene.id(1)),
                        new Check.Anything(),
                        new Undo.NotNeeded(),
                        60)));
        var before = Fingerprint.of(Scene.of(3).state());
        var after = Fingerprint.of(Scene.of(3).silent(1).leads(2).state());
        assertThat(StateDrift.findUnexplained(plan, 1, before, after)).isEmpty();
        assertThat(StateDrift.findUnexplained(plan, 0, before, after)).isNotEmpty();
    }

    /// The backup is made on a survivor's host, so the plan causes no other change there.
    @Test
    void a_backup_on_a_host_explains_nothing_that_happens_to_it() {
        var plan = Plans.of(
                Plans.replace().ask(),
                Scene.of(3).state(),
                List.of(new Step(
                        "back up",
                        Risk.CHANGING,
                        "10.0.1.3",
                        new Check.Anything(),
                        new Action.BackUpData(Scene.address(3), "/var/lib/etcd2", "x"),
                        new Check.Anything(),
                        new Undo.NotNeeded(),
                        60)));
        var before = Fingerprint.of(Scene.of(3).state());
        var masked = Fingerprint.of(Scene.of(3).host(3, SceneHost::fenced).state());
        assertThat(StateDrift.findUnexplained(plan, 1, before, before)).isEmpty();
        assertThat(StateDrift.findUnexplained(plan, 1, before, masked)).isNotEmpty();
    }
}
