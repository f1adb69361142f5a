package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.stage.Flavor;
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

/// Every reason not to touch what is left of a cluster, with its three sentences in
/// `golden/refusals-recover.txt`.
class RecoverRefusalsTest {
    private static final Runbook RECOVER = new RecoverCluster();
    private static final String FROM = "recover cluster from 10.0.1.1";

    private static Refused no(String name, String line, Scene scene, String key) {
        return Refused.no(name, RECOVER, line, scene, key);
    }

    private static Scene lone() {
        return SceneFactory.OLD.loneSurvivor(3);
    }

    private static Refused onSurvivor(String name, Consumer<SceneHost> bend, String key) {
        return no(name, FROM, lone().host(1, bend), key);
    }

    private static void holds(SceneHost host, WalIdentity log) {
        Flavor.idle(host);
        host.entries.add("member");
        host.wal = Optional.of(log);
    }

    static Stream<Refused> cases() {
        return Stream.of(alive(), who(), whole(), logs(), hosts()).flatMap(cases -> cases);
    }

    private static Stream<Refused> alive() {
        return Stream.of(
                no("a cluster with a quorum", FROM, SceneFactory.OLD.of(3).silent(2), "has not lost its quorum"),
                no(
                        "a look that contradicts itself",
                        FROM,
                        lone().silent(3, EndpointView.Silence.DENIED, "permission denied"),
                        "refuses my requests"),
                no("a host that nobody spoke of", FROM, RecoverPlansTest.gone(lone(), 3), "add `lost 10.0.1.3`"),
                no(
                        "a host that nobody spoke of and that is no endpoint",
                        FROM,
                        RecoverPlansTest.gone(lone(), 4),
                        "add `lost 10.0.1.4`"),
                no(
                        "a host that is not lost",
                        FROM + " lost 10.0.1.2",
                        lone(),
                        "You listed 10.0.1.2 as `lost`, but I can reach it"),
                no("a host of nobody's", FROM + " lost 10.0.1.9", lone(), "it is not in this cluster"),
                no(
                        "a lost host whose etcd answers",
                        FROM + " lost 10.0.1.3",
                        RecoverPlansTest.gone(SceneFactory.OLD.of(3).silent(1).silent(2), 3)
                                .reading(3, EndpointView.NotCurrent.of("it cannot read from a quorum")),
                        "I could not stop it"));
    }

    private static Stream<Refused> who() {
        return Stream.of(
                no("an unknown word", "recover cluster from node9", lone(), "matches no host"),
                no("a host without data", "recover cluster from 10.0.1.2", lone(), "10.0.1.2 has no etcd data"),
                no("no data anywhere", FROM, lone().host(1, SceneHost::wiped), "will be lost. Ask me:\n`diagnose`"),
                no(
                        "a member that was wiped and started again under its old id",
                        "recover cluster from 10.0.1.2",
                        lone().host(2, host -> holds(host, new WalIdentity(Scene.id(2), Scene.CLUSTER)))
                                .host(2, host -> host.end = Optional.of(new LogEnd(0, 0, 0, 9, false))),
                        "10.0.1.2 has no etcd data"));
    }

    private static Stream<Refused> whole() {
        return Stream.of(
                no(
                        "members that run and do not find each other",
                        FROM,
                        SceneFactory.OLD.of(3).silent(1).silent(2).silent(3),
                        "3 of 3 members have their data and have been started"),
                no(
                        "members that systemd starts in vain and whose logs are whole",
                        FROM,
                        SceneFactory.OLD
                                .stopped(3)
                                .host(2, SceneHost::crashLoops)
                                .host(3, SceneHost::crashLoops),
                        "2 of 3 members have their data and have been started"));
    }

    private static Stream<Refused> logs() {
        return Stream.of(
                no(
                        "a log of another cluster",
                        FROM,
                        lone().host(2, host -> holds(host, new WalIdentity(Scene.id(2), new ClusterId(77)))),
                        "data of different clusters"),
                no(
                        "one member's log on two hosts",
                        FROM,
                        lone().host(2, host -> holds(host, new WalIdentity(Scene.id(1), Scene.CLUSTER))),
                        "More than one host holds the data of member"));
    }

    private static Stream<Refused> hosts() {
        return Stream.of(
                no(
                        "a foreign manager",
                        FROM,
                        lone().host(
                                        2,
                                        host -> host.owner =
                                                Optional.of(new HostView.Foreign("kubelet", Optional.empty()))),
                        "use the tool that set up this etcd"),
                no(
                        "a full disk on one that is to join",
                        FROM,
                        lone().host(3, host -> host.freeBytes = 4096),
                        "4 KiB free"),
                no(
                        "too little room for the survivor's database",
                        FROM,
                        lone().host(2, host -> host.freeBytes = 300L << 20)
                                .host(1, host -> host.memberBytes = (2L << 30) + (128L << 20)),
                        "300 MiB free. A new member needs 4.2 GiB"),
                onSurvivor(
                        "too little room for the copy of the survivor's data",
                        host -> host.freeBytes = 150L << 20,
                        "150 MiB free. The backup of its data needs 182 MiB"),
                no(
                        "the etcd of another cluster on the same host",
                        FROM,
                        lone().host(2, host -> {
                            host.environment.put("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:12379");
                            host.environment.put("ETCD_ADVERTISE_CLIENT_URLS", "http://10.0.1.2:12379");
                        }),
                        "serves port 12379, but the endpoint in my configuration is http://10.0.1.2:2379"),
                no(
                        "a unit that was guessed by its name",
                        FROM,
                        lone().host(2, Flavor::idle).host(2, host -> host.environment.remove("ETCD_LISTEN_PEER_URLS")),
                        "may not be this member's unit"),
                onSurvivor("a masked unit", SceneHost::fenced, "is masked"),
                onSurvivor("a unit that needs a reload", host -> host.needsReload = true, "has not read them yet"),
                onSurvivor(
                        "a separate WAL directory",
                        host -> host.environment.put("ETCD_WAL_DIR", "/wal"),
                        "ETCD_WAL_DIR"),
                onSurvivor(
                        "an earlier attempt's force-new-cluster",
                        host -> host.addDropIn("/run/systemd/system/etcd2.service.d/98-force-new-cluster.conf", "00"),
                        "98-force-new-cluster.conf"),
                no(
                        "a drop-in of an earlier repair on one that is to join",
                        FROM,
                        lone().host(
                                        3,
                                        host -> host.addDropIn(
                                                "/etc/systemd/system/etcd2.service.d/99-restore.conf", "00")),
                        "left on 10.0.1.3"),
                no(
                        "a name that would need quotes on one that is to join",
                        FROM,
                        lone().host(3, host -> host.environment.put("ETCD_NAME", "my node")),
                        "special characters"));
    }

    @ParameterizedTest(name = "{0} is refused")
    @MethodSource("cases")
    void is_refused_in_three_sentences(Refused refused) {
        refused.isRefusedInThreeSentences();
    }

    @Test
    void the_sentences_are_those_that_a_person_has_read() {
        Golden.matches("refusals-recover", Refused.table(cases()));
    }

    @Test
    void without_any_of_these_there_is_a_plan() {
        assertThat(new RunbookCall(RECOVER, FROM, lone()).planned()).isInstanceOf(Plan.class);
    }
}
