package dev.quorate.runbooks.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.run.UndoReview;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.Refused;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CurePlansTest {

    private static final EndpointView.Reading ALONE = new EndpointView.NotCurrent(
            "it cannot read from a quorum", Scene.of(3).clear().members());

    /// The cluster has revision 41 and log index 51. The second member is stopped, a little behind.
    private static Scene stopped() {
        return stop(SceneFactory.OLD.of(3), 2, 40);
    }

    private static Scene stop(Scene scene, int number, long revision) {
        return scene.silent(number)
                .host(number, Flavor::idle)
                .host(number, host -> host.holds(revision, revision + 10, Shared.YES));
    }

    /// Only the first member runs.
    private static Scene withoutQuorum() {
        return stop(stopped(), 3, 41).reading(1, ALONE);
    }

    private static Scene unmounted(Scene scene, boolean present) {
        var mount = new Symptoms.AbsentMount("/dev/sdb1", "/var/lib/etcd2", "", present);
        return scene.host(2, host -> host.symptoms = Symptoms.NONE.withAbsentMounts(List.of(mount)));
    }

    private static Scene roots(Scene scene) {
        return scene.host(2, host -> host.dataOwner = Optional.of("root"));
    }

    private static Scene listedAt(Url url, boolean learner) {
        return SceneFactory.OLD
                .of(3)
                .member(2, Member.of(Scene.id(2), "node2", List.of(url), List.of(Scene.client(2)), learner));
    }

    private static Plan start(Scene scene) {
        return new RunbookCall(new StartMember(), "start member 10.0.1.2", scene).plan();
    }

    @Test
    void each_cure_is_planned_as_a_person_has_read_it() {
        var plans = Stream.of(
                new RunbookCall(new MoveLeader(), "move leader to 10.0.1.3", SceneFactory.OLD.of(3)),
                new RunbookCall(new StartMember(), "start member 10.0.1.2", stopped()),
                new RunbookCall(new StartMember(), "start member node2", withoutQuorum()),
                new RunbookCall(
                        new MountDisk(), "mount disk on 10.0.1.2", unmounted(SceneFactory.OLD.dead(3, 2), true)),
                new RunbookCall(new FixOwner(), "fix owner on 10.0.1.2", roots(stopped())),
                new RunbookCall(new FixPeerUrl(), "fix peer url of 10.0.1.2", listedAt(Scene.client(2), false)));

        Golden.matches("cures", plans.map(call -> PlanText.of(call.plan())).collect(Collectors.joining("\n\n")));
    }

    @Test
    void a_peer_url_is_changed_back_only_while_its_member_is_down() {
        var plan =
                new RunbookCall(new FixPeerUrl(), "fix peer url of 10.0.1.2", listedAt(Scene.client(2), false)).plan();
        var update = IntStream.rangeClosed(1, plan.steps().size())
                .filter(number -> plan.step(number).action() instanceof Action.UpdatePeerUrl)
                .findFirst()
                .orElseThrow();

        assertThat(new UndoReview(plan, List.of(), SceneFactory.OLD.of(3).state()).judge(update))
                .isInstanceOf(UndoReview.Harmful.class);
        assertThat(new UndoReview(plan, List.of(), stopped().state()).judge(update))
                .isInstanceOf(UndoReview.Harmless.class);
    }

    @Test
    void a_start_without_a_quorum_is_no_disaster() {
        var plan = start(withoutQuorum());

        assertThat(plan.risk()).isEqualTo(Risk.CHANGING);
        assertThat(plan.steps().getLast().after()).isEqualTo(new ClusterCheck.HealthyVoters(2));
    }

    @Test
    void the_first_of_three_to_start_waits_for_no_quorum() {
        var plan = start(stop(withoutQuorum(), 1, 41));

        assertThat(plan.steps().getLast().after()).isInstanceOf(HostCheck.Runs.class);
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains("does not bring the quorum back"));
    }

    @Test
    void data_that_must_not_start_gets_its_owner_and_stays_stopped() {
        var plan = new RunbookCall(new FixOwner(), "fix owner on 10.0.1.2", roots(stop(stopped(), 2, 90))).plan();

        assertThat(plan.actions(Action.ChangeOwner.class)).hasSize(1);
        assertThat(plan.actions(Action.Start.class)).isEmpty();
    }

    static Stream<Refused> cases() {
        var born = Optional.of(new DataTimes(Scene.AT, Optional.of(Scene.AT.minusSeconds(60))));
        return Stream.of(
                noStart("it runs", SceneFactory.OLD.of(3), "is already running on 10.0.1.2"),
                noStart("it is wiped", SceneFactory.OLD.dead(3, 2), "holds no etcd data"),
                noStart("it began anew under its old id", stop(stopped(), 2, 1), "with an empty data directory"),
                noStart("it is ahead", stop(stopped(), 2, 90), "Keep etcd stopped on 10.0.1.2. Ask `diagnose`."),
                noStart(
                        "it has another history",
                        stopped().host(2, host -> host.holds(40, 50, Shared.NO)),
                        "a different write"),
                noStart("it is foreign", withLog(new WalIdentity(Scene.id(2), new ClusterId(7))), "belongs to cluster"),
                noStart(
                        "it has another member's disk",
                        withLog(new WalIdentity(Scene.id(3), Scene.CLUSTER)),
                        "both hold"),
                noStart(
                        "it has a removed member's data",
                        withLog(new WalIdentity(Scene.id(9), Scene.CLUSTER)),
                        "not in the member list"),
                noStart("its log is damaged", stopped().host(2, host -> host.damaged = true), "damaged"),
                noStart(
                        "an old copy was put back",
                        stopped()
                                .host(
                                        2,
                                        host -> host.times = Optional.of(
                                                new DataTimes(Scene.AT.minusSeconds(60), Optional.of(Scene.AT)))),
                        "is a copy that somebody put there"),
                noStart("its disk is not mounted", unmounted(stopped(), true), "`mount disk on 10.0.1.2`"),
                noStart("its data is root's", roots(stopped()), "`fix owner on 10.0.1.2`"),
                noStart(
                        "no quorum, and it is ahead of the one that runs",
                        stop(withoutQuorum(), 2, 90),
                        "Keep etcd stopped on 10.0.1.2. Ask `diagnose`."),
                noStart(
                        "no quorum, and two would outvote the furthest",
                        stop(withoutQuorum(), 3, 90),
                        "Keep etcd stopped on 10.0.1.2. Ask `diagnose`."),
                noStart("no quorum, and it is empty", stop(withoutQuorum(), 2, 1), "with an empty data directory"),
                noStart(
                        "no quorum, and the one that runs began later",
                        withoutQuorum().host(1, host -> host.times = born),
                        "may have started empty"),
                noMount("nothing is unmounted", stopped(), "Neither /etc/fstab"),
                noMount("the device is gone", unmounted(SceneFactory.OLD.dead(3, 2), false), "no such device"),
                noMount(
                        "it serves from the folder below",
                        unmounted(SceneFactory.OLD.of(3), true),
                        "would hide that data"),
                noMount("it has served from the folder below", unmounted(stopped(), true), "would hide that data"),
                Refused.no("the owner is right", new FixOwner(), "fix owner on 10.0.1.2", stopped(), "I found no file"),
                Refused.no(
                        "it serves",
                        new FixOwner(),
                        "fix owner on 10.0.1.2",
                        roots(SceneFactory.OLD.of(3)),
                        "can be changed while etcd runs"),
                noMove("it leads", "10.0.1.1", SceneFactory.OLD.of(3), "leader already"),
                noMove("it is down", "10.0.1.2", stopped(), "not healthy"),
                noMove("it is a learner", "10.0.1.4", SceneFactory.OLD.of(3).learner(4), "only a voter"),
                noUrl("the URL is right", SceneFactory.OLD.of(3), "both say"),
                noUrl("it is a learner", listedAt(Scene.client(2), true), "turn it into a voter"),
                noUrl(
                        "its host has no data",
                        listedAt(Scene.client(2), false).silent(2).host(2, SceneHost::wiped),
                        "real address"));
    }

    private static Scene withLog(WalIdentity log) {
        return stopped().host(2, host -> host.wal = Optional.of(log));
    }

    private static Refused noStart(String name, Scene scene, String key) {
        return Refused.no(name, new StartMember(), "start member 10.0.1.2", scene, key);
    }

    private static Refused noMount(String name, Scene scene, String key) {
        return Refused.no(name, new MountDisk(), "mount disk on 10.0.1.2", scene, key);
    }

    private static Refused noMove(String name, String to, Scene scene, String key) {
        return Refused.no(name, new MoveLeader(), "move leader to " + to, scene, key);
    }

    private static Refused noUrl(String name, Scene scene, String key) {
        return Refused.no(name, new FixPeerUrl(), "fix peer url of 10.0.1.2", scene, key);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void what_is_refused_says_why_and_what_to_do(Refused refused) {
        refused.isRefusedInThreeSentences();
    }
}
