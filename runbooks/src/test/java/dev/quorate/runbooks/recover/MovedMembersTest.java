package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Trial;
import dev.quorate.core.remedy.Cure;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The settings have the hosts' addresses, and the member list has earlier ones.
final class MovedMembersTest {
    private static String old(int number) {
        return "http://10.0.9." + number + ":2380";
    }

    private static void listens(SceneHost host, String also) {
        var own = "http://" + host.address + ":2380";
        host.environment.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", own);
        host.environment.put("ETCD_LISTEN_PEER_URLS", own + also);
    }

    private static Scene stopped(int moved) {
        var listed = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new StoredMembers.One(
                        Scene.id(number),
                        false,
                        number <= moved ? old(number) : Scene.peer(number).toString()))
                .toList();
        var scene = SceneFactory.OLD.stopped(3);
        IntStream.rangeClosed(1, 3)
                .forEach(number -> scene.host(number, host -> {
                    listens(host, "");
                    host.database = Optional.of(DatabaseEnd.of(40, 90).withMembersAndLearners(listed));
                }));
        return scene;
    }

    private static Plan recovery(Scene scene) {
        return new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene).plan();
    }

    private static List<String> commands(Scene scene) {
        return Findings.detect(scene.state()).stream()
                .filter(Finding::matters)
                .flatMap(finding -> finding.plainCures().stream())
                .filter(Cure.Command.class::isInstance)
                .flatMap(cure -> cure.lines().stream())
                .toList();
    }

    @Test
    void members_that_cannot_find_each_other_are_rebuilt_at_their_new_addresses() {
        var plan = recovery(stopped(3));

        assertThat(commands(stopped(3))).startsWith("fix peer url of 10.0.1.1", "recover cluster from 10.0.1.1");
        assertThat(plan.actions(Action.UpdatePeerUrl.class).map(Action.UpdatePeerUrl::peerUrl))
                .containsExactly(Scene.peer(1));
        assertThat(plan.actions(Action.AddLearner.class).map(Action.AddLearner::peerUrl))
                .containsExactly(Scene.peer(2), Scene.peer(3));
    }

    @Test
    void the_preflight_checks_do_not_try_the_old_address_of_the_lone_member() {
        var listed = Url.parse(old(1)).orElseThrow();
        var alone = SceneFactory.OLD
                .of(3)
                .gone(2)
                .gone(3)
                .member(1, Member.of(Scene.id(1), "node1", List.of(listed), List.of(Scene.client(1)), false));

        assertThat(new Trial(recovery(stopped(3)), 1, alone.state()).probes())
                .contains(new Probe.Connection(Scene.address(2), Scene.peer(1)))
                .doesNotContain(new Probe.Connection(Scene.address(2), listed));
    }

    @Test
    void one_moved_member_does_not_call_for_a_lone_start() {
        assertThat(recovery(stopped(1)).survivor()).isEmpty();
    }

    @Test
    void a_member_that_listens_at_both_addresses_is_reported_until_its_entry_is_corrected() {
        var scene = SceneFactory.OLD.of(3).host(2, host -> listens(host, "," + old(2)));
        assertThat(commands(scene)).isEmpty();

        scene.member(
                2,
                Member.of(
                        Scene.id(2),
                        "node2",
                        List.of(Url.parse(old(2)).orElseThrow()),
                        List.of(Scene.client(2)),
                        false));

        assertThat(commands(scene)).containsExactly("fix peer url of 10.0.1.2");
    }

    @Test
    void a_lone_member_at_localhost_is_corrected_before_others_are_added() {
        var scene = SceneFactory.OLD
                .of(3)
                .gone(2)
                .gone(3)
                .host(1, host -> listens(host, ""))
                .member(
                        1,
                        Member.of(
                                Scene.id(1),
                                "pg1",
                                List.of(new Url("http", "localhost", 2380)),
                                List.of(Scene.client(1)),
                                false));
        List.of(2, 3).forEach(number -> scene.host(number, Flavor::idle).host(number, SceneHost::wiped));

        assertThat(commands(scene)).containsExactly("fix peer url of 10.0.1.1");
    }
}
