package dev.quorate.runbooks.grow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.members.UnstartedMemberDetector;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Trial;
import dev.quorate.core.rehearsal.SimulatedAdministrator;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.cure.StartMember;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Somebody has run `member add`, and the member has never started.
class JoinAddedMemberTest {
    private static final SceneFactory YAML = new SceneFactory(Flavor.CONFIG_FILE, "http", "3.5.16");

    /// The voters before the new one answer without a quorum, except those that are `silent`.
    private static Scene addedWithoutQuorum(int before, int... silent) {
        var listed = IntStream.rangeClosed(1, before + 1)
                .mapToObj(number -> Member.of(
                        Scene.id(number),
                        number > before ? "" : "node" + number,
                        List.of(Scene.peer(number)),
                        List.of(),
                        false))
                .toList();
        var scene = YAML.withSpare(before).unstarted(before + 1).unconfigured(before + 1);
        scene.host(before + 1, host -> YAML.flavor().spare(host, "http", "3.5.16"));
        IntStream.rangeClosed(1, before)
                .forEach(number -> scene.reading(number, new EndpointView.NotCurrent("no quorum", listed)));
        IntStream.of(silent)
                .forEach(number -> scene.silent(number)
                        .host(
                                number,
                                host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Turn it on.")));
        return scene;
    }

    private static RunbookCall start(int number, Scene scene) {
        return new RunbookCall(new StartMember(), "start member 10.0.1." + number, scene);
    }

    @Test
    void a_second_voter_with_a_configuration_file_joins_from_a_copy_of_that_file_and_keeps_its_name() {
        var plan = start(2, addedWithoutQuorum(1)).plan();

        assertThat(plan.actions(Action.WriteSettings.class).map(Action.WriteSettings::content))
                .singleElement()
                .asString()
                .contains("name: \"node2\"", "node2=http://10.0.1.2:2380", "=http://10.0.1.1:2380", "\"existing\"");
        assertThat(plan.steps()).allMatch(step -> step.action().change() instanceof Change.Free);
    }

    @Test
    void the_peer_port_is_tried_in_both_directions_without_a_quorum_too() {
        var scene = addedWithoutQuorum(1);

        assertThat(new Trial(start(2, scene).plan(), 1, scene.state()).probes())
                .contains(
                        new Probe.Connection(Scene.address(1), Scene.peer(2)),
                        new Probe.Connection(Scene.address(2), Scene.peer(1)));
    }

    @Test
    void nobody_waits_for_an_election_that_needs_its_vote() {
        assertThat(addedWithoutQuorum(1).state().mayBeElecting()).isFalse();
        assertThat(addedWithoutQuorum(2).state().mayBeElecting()).isTrue();
    }

    @Test
    void a_successor_joins_while_the_host_of_its_predecessor_is_gone() {
        assertThat(start(4, addedWithoutQuorum(3, 3)).plan().remarkTexts())
                .anyMatch(remark -> remark.startsWith("10.0.1.3 stays down"));
    }

    @Test
    void it_does_not_start_where_an_unseen_peer_could_give_it_an_old_id_and_form_a_majority_with_it() {
        assertThat(start(3, addedWithoutQuorum(2, 2)).refusal().code()).isEqualTo(RefusalCode.DATA_AT_RISK);
    }

    @Test
    void it_does_not_start_if_that_gives_no_quorum() {
        assertThat(start(4, addedWithoutQuorum(3, 2, 3)).planned()).isInstanceOf(Refusal.class);
    }

    @Test
    void the_keys_of_another_cluster_are_not_moved_aside() {
        var scene = addedWithoutQuorum(1).host(2, host -> {
            host.wal = Optional.of(new WalIdentity(new MemberId(7), new ClusterId(7)));
            host.holds(9, 20, Shared.UNKNOWN);
        });

        assertThat(start(2, scene).planned()).isInstanceOf(Refusal.class);
        assertThat(new UnstartedMemberDetector().in(scene.state()).getFirst().commands())
                .containsExactly("recover cluster from 10.0.1.1");
    }

    @Test
    void without_a_login_the_settings_are_given_for_a_configuration_file_too() {
        var scene = addedWithoutQuorum(1).withoutHost(1).withoutHost(2);

        assertThat(Findings.detect(scene.state()).stream()
                        .flatMap(finding -> finding.cures().stream())
                        .flatMap(cure -> cure.lines().stream()))
                .contains(
                        "initial-cluster: \"node1=http://10.0.1.1:2380,10.0.1.2=http://10.0.1.2:2380\"",
                        "ETCD_INITIAL_CLUSTER_STATE=existing");
    }

    @Test
    void a_locked_newcomer_is_not_told_to_stay_stopped_and_the_plan_lifts_its_lock() throws Exception {
        try (var bot = new TestBot(new SimulatedCluster.Size(1, 0, 1), "3.5.16")) {
            new SimulatedAdministrator(bot.cluster, bot.clock).addMember(2, false);
            bot.runs("stop member 10.0.1.2");
            bot.awaits(RunState.DONE);

            assertThat(bot.answer("alice", "diagnose"))
                    .contains("start member 10.0.1.2", "recover cluster from 10.0.1.1")
                    .doesNotContain("Keep etcd stopped", "Do not start");
            var told = bot.told();
            bot.runs("start member 10.0.1.2");
            bot.awaitsAfter(told, RunState.DONE);
            assertThat(bot.cluster.members()).hasSize(2).allMatch(Member::started);
        }
    }

    @Test
    void a_newcomer_that_serves_a_cluster_of_its_own_joins_and_its_card_announces_the_loss() throws Exception {
        try (var bot = new TestBot(new SimulatedCluster.Size(1, 0, 1), "3.5.16")) {
            var machines = new SimulatedMachines(bot.cluster, bot.clock);
            assertThat(bot.answer("alice", "health")).contains("1 of 1");
            new SimulatedAdministrator(bot.cluster, bot.clock).addMember(2, false);
            var real = machines.disks().get("10.0.1.1 member");
            machines.foundAlone(2, 500);

            assertThat(bot.answer("alice", "diagnose"))
                    .contains("start member 10.0.1.2")
                    .doesNotContain("stop member 10.0.1.1");
            var plan = bot.card("alice", "start member 10.0.1.2 because it strays")
                    .request()
                    .plan();
            assertThat(plan.remarks().has(Remark.Kind.LOSES_WRITES)).isTrue();
            bot.approve(StoredJson.digestOfNew(plan).brief());
            bot.awaits(RunState.DONE);
            assertThat(machines.served()).singleElement().isEqualTo(real);
        }
    }

    @Test
    void a_member_that_joins_just_before_the_stop_keeps_its_data() throws Exception {
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1), "3.5.16")) {
            var hands = new SimulatedAdministrator(bot.cluster, bot.clock);
            hands.addMember(4, false);
            hands.setInitialCluster(4);
            hands.setStateExisting(4);
            bot.interceptor.before("Fence", () -> bot.cluster.revive(4));

            bot.runs("start member 10.0.1.4");
            bot.awaits(RunState.NEEDS_PERSON);

            assertThat(bot.cluster.acts()).noneMatch(act -> act.contains("SetAside"));
            assertThat(new SimulatedMachines(bot.cluster, bot.clock).hasData(4)).isTrue();
        }
    }
}
