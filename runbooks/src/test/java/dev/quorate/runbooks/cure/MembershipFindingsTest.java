package dev.quorate.runbooks.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.remedy.Cure;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each finding about the members, and that the plan which it names can be made from the same look.
class MembershipFindingsTest {

    private static final ClusterId OTHER = new ClusterId(7);

    private static Scene three() {
        return SceneFactory.OLD.of(3);
    }

    private static Member entry(int number, String name, Url peer) {
        return Member.of(
                Scene.id(number),
                name,
                List.of(peer),
                name.isEmpty() ? List.of() : List.of(new Url("http", peer.host(), 2379)),
                false);
    }

    /// Lets these members answer as a cluster that lists only them.
    private static Scene apart(Scene scene, ClusterId id, long revision, int... numbers) {
        var listed = IntStream.of(numbers)
                .mapToObj(number -> entry(number, "node" + number, Scene.peer(number)))
                .toList();
        for (var number : numbers) {
            scene.reading(number, new EndpointView.Current(revision, listed, List.of()))
                    .status(
                            number,
                            was -> new EndpointView.Status(
                                    id,
                                    was.memberId(),
                                    was.version(),
                                    Scene.id(numbers[0]),
                                    2,
                                    5,
                                    5,
                                    1,
                                    1,
                                    false,
                                    revision,
                                    V2Store.OFF))
                    .host(number, host -> host.wal = Optional.of(new WalIdentity(Scene.id(number), id)));
        }
        return scene;
    }

    private static void unmount(SceneHost host) {
        var mount = new Symptoms.AbsentMount("/dev/sdb1", host.dataPath, "", true);
        host.symptoms = Symptoms.NONE.withAbsentMounts(List.of(mount));
    }

    private static Scene secondVoterAdded() {
        var scene = SceneFactory.OLD.of(1).unstarted(2).unconfigured(2);
        return scene.reading(
                1,
                new EndpointView.NotCurrent(
                        "no quorum", List.of(entry(1, "node1", Scene.peer(1)), entry(2, "", Scene.peer(2)))));
    }

    private static Scene thirdLacksSecond() {
        var listed = List.of(entry(1, "node1", Scene.peer(1)), entry(3, "node3", Scene.peer(3)));
        return three().reading(3, new EndpointView.Current(41, listed, List.of()));
    }

    static Stream<Arguments> cases() {
        var moved = new Url("http", "10.0.1.9", 2380);
        return Stream.of(
                Arguments.of("cluster-of-its-own", apart(three(), OTHER, 41, 2), "replace member 10.0.1.2"),
                Arguments.of("cluster-of-its-own", apart(three(), OTHER, 42, 2), ""),
                Arguments.of(
                        "cluster-of-its-own",
                        apart(three(), OTHER, 1, 2).host(2, MembershipFindingsTest::unmount),
                        "mount disk on 10.0.1.2"),
                Arguments.of("cluster-of-its-own", apart(three(), Scene.CLUSTER, 30, 2), ""),
                Arguments.of("split-cluster", apart(SceneFactory.OLD.of(5), OTHER, 30, 4, 5), ""),
                Arguments.of("split-cluster", apart(SceneFactory.OLD.of(5), Scene.CLUSTER, 30, 4, 5), ""),
                Arguments.of(
                        "member-never-started",
                        SceneFactory.OLD.dead(3, 2).member(2, entry(2, "", Scene.client(2))),
                        "remove member " + Scene.id(2)),
                Arguments.of(
                        "member-never-started",
                        three().member(4, entry(4, "", Scene.client(3))).unconfigured(4),
                        "remove member " + Scene.id(4)),
                Arguments.of("add-cost-the-quorum", secondVoterAdded(), "recover cluster from 10.0.1.1"),
                Arguments.of(
                        "member-left-over",
                        three().member(4, entry(4, "old", new Url("http", "10.0.1.3", 7001)))
                                .unconfigured(4),
                        "remove member " + Scene.id(4)),
                Arguments.of("endpoints-disagree", thirdLacksSecond(), "stop member 10.0.1.3"),
                Arguments.of("learner-not-promoted", three().learner(4), "promote member 10.0.1.4"),
                Arguments.of(
                        "learner-not-in-sync",
                        three().with(4, "", true).silent(4).unconfigured(4),
                        "remove member " + Scene.id(4)),
                Arguments.of(
                        "peer-url-wrong",
                        three().member(2, entry(2, "node2", Scene.client(2))),
                        "fix peer url of 10.0.1.2"),
                Arguments.of(
                        "address-changed", three().member(2, entry(2, "node2", moved)), "fix peer url of 10.0.1.2"),
                Arguments.of("even-voters", SceneFactory.OLD.withSpare(4), "add member node5 at 10.0.1.5"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("cases")
    void the_plan_that_a_finding_names_is_not_refused(String code, Scene scene, String command) {
        var seen = scene.state();

        var finding = Findings.detect(seen).stream()
                .filter(found -> found.code().id().equals(code))
                .findFirst()
                .orElseThrow();

        assertThat(finding.evidence()).isNotEmpty();
        assertThat(finding.cures().stream()
                        .filter(Cure.Command.class::isInstance)
                        .flatMap(cure -> cure.lines().stream())
                        .findFirst()
                        .orElse(""))
                .isEqualTo(command);
        if (!command.isEmpty()) {
            assertThat(planned(command, scene)).isInstanceOf(Plan.class);
        }
    }

    private static Planned planned(String command, Scene scene) {
        var runbook = Runbooks.all().stream()
                .filter(one -> command.startsWith(one.phrase().head() + " "))
                .findFirst()
                .orElseThrow();
        return new RunbookCall(runbook, command, scene).planned();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop member 10.0.1.1", "replace member 10.0.1.3", "remove member 10.0.1.3"})
    void while_the_lists_differ_only_the_stop_of_the_odd_member_is_planned(String command) {
        assertThat(planned(command, thirdLacksSecond())).isNotInstanceOf(Plan.class);
    }

    @Test
    void the_odd_member_is_not_stopped_while_another_is_down() {
        assertThat(planned("stop member 10.0.1.3", thirdLacksSecond().silent(2)))
                .isNotInstanceOf(Plan.class);
    }

    @Test
    void a_cluster_of_its_own_that_is_ahead_is_not_replaced_on_request_either() {
        assertThat(planned("replace member 10.0.1.2", apart(three(), OTHER, 42, 2)))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.why()).contains("revision 42", "revision 41"));
    }

    @Test
    void a_member_is_never_told_to_take_its_own_place() {
        assertThat(planned("move member 10.0.1.2 to 10.0.1.2", three().silent(2)))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.toString())
                                .contains("its own host", "fix peer url of 10.0.1.2")
                                .doesNotContain("replace member"));
    }

    @Test
    void a_restart_that_another_member_prevents_gives_the_cure_of_that_one() {
        var scene = three().silent(2).host(2, host -> {
            host.crashLoops();
            unmount(host);
        });

        assertThat(planned("restart member 10.0.1.3", scene))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.instead())
                                .contains("mount disk on 10.0.1.2")
                                .doesNotContain("diagnose"));
    }

    @Test
    void removing_an_entry_at_the_address_of_a_living_member_leaves_that_host_alone() {
        var scene = three().member(4, entry(4, "", Scene.client(3))).unconfigured(4);

        var plan = (Plan) planned("remove member " + Scene.id(4), scene);

        assertThat(plan.actions(Action.OnHost.class)).isEmpty();
    }

    @Test
    void a_member_that_was_added_at_the_client_port_is_not_replaced_but_removed() {
        var scene = SceneFactory.OLD.dead(3, 2).member(2, entry(2, "", Scene.client(2)));

        assertThat(((Refusal) planned("replace member 10.0.1.2", scene)).text())
                .contains("2379", "`remove member " + Scene.id(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_member_that_never_started_has_lost_no_data(boolean learner) {
        var added = Member.of(Scene.id(3), "", List.of(Scene.peer(3)), List.of(), learner);
        var listed = List.of(entry(1, "node1", Scene.peer(1)), entry(2, "node2", Scene.peer(2)), added);
        var scene = SceneFactory.OLD
                .dead(3, 3)
                .silent(2)
                .host(3, SceneHost::wiped)
                .reading(1, new EndpointView.NotCurrent("no quorum", listed));

        assertThat(Findings.detect(scene.state())).extracting(Finding::layer).doesNotContain(Layer.DATA);
    }

    @Test
    void data_that_could_not_be_read_is_not_called_gone() {
        var scene = three().silent(2).host(2, host -> {
            host.crashLoops();
            host.wal = Optional.empty();
            host.times = Optional.of(new DataTimes(Scene.AT, Optional.empty()));
        });

        assertThat(Findings.detect(scene.state())).extracting(Finding::layer).doesNotContain(Layer.DATA);
    }

    @Test
    void a_name_in_the_member_list_is_no_wrong_address() {
        var named = three().member(2, entry(2, "node2", new Url("http", "node2.example", 2380)));

        assertThat(Findings.detect(named.state())).extracting(Finding::code).isEmpty();
    }
}
