package dev.quorate.runbooks.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.Refused;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests every refusal to remove a member. The three sentences of each are in `golden/refusals-shrink.txt`.
class ShrinkRefusalsTest {
    private static final Runbook REMOVE = new RemoveMember();

    private static Refused no(String name, String word, Scene scene, String key) {
        return Refused.no(name, REMOVE, "remove member " + word, scene, key);
    }

    private static Refused onHost(String name, Consumer<SceneHost> bend, String key) {
        return no(name, "10.0.1.2", SceneFactory.OLD.of(5).host(2, bend), key);
    }

    static Stream<Refused> cases() {
        return Stream.of(
                no("an unknown word", "node9", SceneFactory.OLD.of(3), "No member has that"),
                no("the only voter", "10.0.1.1", SceneFactory.OLD.of(1), "is the only voter"),
                no(
                        "a healthy one while another is down",
                        "10.0.1.3",
                        SceneFactory.OLD.of(5).silent(2),
                        "That would remove a healthy member"),
                no(
                        "a leader while another is down",
                        "10.0.1.1",
                        SceneFactory.OLD.of(5).silent(2),
                        "That would remove a healthy member"),
                no(
                        "one that nobody asked",
                        "10.0.1.5",
                        SceneFactory.OLD.of(5).silent(1).leads(2).unconfigured(5),
                        "whether that member is still running"),
                no("one that others need", "10.0.1.3", SceneFactory.OLD.of(3).silent(2), "would lose quorum"),
                no(
                        "corrupt data",
                        "10.0.1.2",
                        SceneFactory.OLD.of(3).alarm(MemberId.NOBODY, Alarm.Kind.CORRUPT),
                        "CORRUPT"),
                no(
                        "a learner in the making",
                        "10.0.1.2",
                        SceneFactory.OLD.of(3).learner(4),
                        "a learner that this plan did not add"),
                onHost(
                        "a healthy one whose host cannot be reached",
                        host -> host.isUnreached(
                                HostView.Obstacle.LOGIN, "10.0.1.2 lets quorate not log in", "Install its key."),
                        "would keep running"),
                onHost(
                        "a healthy one without a unit",
                        host -> host.owner = Optional.of(new HostView.Nobody("no unit of etcd")),
                        "would keep running"),
                onHost(
                        "a foreign manager",
                        host -> host.owner = Optional.of(new HostView.Foreign("kubelet", Optional.empty())),
                        "use the tool that set up this etcd"),
                onHost(
                        "the log of another member",
                        host -> host.wal = Optional.of(new WalIdentity(Scene.id(9), Scene.CLUSTER)),
                        "the wrong host, the wrong disk or an old copy"),
                onHost("a masked unit", SceneHost::fenced, "is masked"),
                onHost("no data directory", host -> host.dataKnown = false, "do not give an absolute path"),
                onHost(
                        "force-new-cluster on another host",
                        host -> host.addDropIn("/etc/systemd/system/etcd2.service.d/98-force-new-cluster.conf", "00"),
                        "98-force-new-cluster.conf"));
    }

    @ParameterizedTest(name = "{0} is refused")
    @MethodSource("cases")
    void is_refused_in_three_sentences(Refused refused) {
        refused.isRefusedInThreeSentences();
    }

    @Test
    void the_sentences_are_those_that_a_person_has_read() {
        Golden.matches("refusals-shrink", Refused.table(cases()));
    }

    @Test
    void without_any_of_these_there_is_a_plan() {
        assertThat(new RunbookCall(REMOVE, "remove member 10.0.1.2", SceneFactory.OLD.of(5)).planned())
                .isInstanceOf(Plan.class);
    }
}
