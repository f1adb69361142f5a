package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests every refusal. Its three sentences are in `golden/refusals-replace.txt`: what was not done, why, and what the
/// reader can do now.
class ReplaceRefusalsTest {
    record Case(String name, String word, Scene scene, String key) {
        Planned planned() {
            return new ReplaceMember()
                    .plan(
                            new Ask(
                                    "replace-member",
                                    Scene.NAME,
                                    Map.of("X", new Ask.ForMember(new Target(word))),
                                    Optional.empty(),
                                    "alice"),
                            scene.state());
        }

        Refusal refusal() {
            return switch (planned()) {
                case Refusal refusal -> refusal;
                case Plan plan -> throw new AssertionError(name + " was planned: " + plan.title());
            };
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Scene dead() {
        return Scene.of(3).silent(2).host(2, SceneHost::crashLoops);
    }

    private static Case no(String name, String word, Scene scene, String key) {
        return new Case(name, word, scene, key);
    }

    private static Case onHost(String name, Consumer<SceneHost> bend, String key) {
        return no(name, "10.0.1.2", dead().host(2, bend), key);
    }

    /// Returns a different member that has the URLs of node 1.
    private static Member stranger() {
        return Member.of(Scene.id(9), "node9", List.of(Scene.peer(1)), List.of(Scene.client(1)), false);
    }

    private static void inVariable(SceneHost host, String flags) {
        host.arguments = List.of("/usr/bin/etcd2", "$DAEMON_ARGS");
        host.environment.put("DAEMON_ARGS", flags);
    }

    /// Debian's unit as it is installed, beside the one that the member had.
    private static void guessed(SceneHost host) {
        host.wiped();
        Flavor.idle(host);
        host.environment.remove("ETCD_LISTEN_PEER_URLS");
    }

    static Stream<Case> cases() {
        return Stream.of(who(), cluster(), host(), settings()).flatMap(cases -> cases);
    }

    private static Stream<Case> who() {
        return Stream.of(
                no("a healthy target", "10.0.1.2", Scene.of(3), "All members are healthy"),
                no("the healthy neighbor of the sick one", "10.0.1.3", dead(), "10.0.1.2 is down."),
                no("an unknown word", "node9", dead(), "No member has that"),
                no("half an address", "10.0.1", dead(), "half an address"),
                no("an ambiguous name", "node2", dead().with(3, "node2", false), "more than one member"),
                no("a learner", "10.0.1.4", Scene.of(3).learner(4).silent(4), "10.0.1.4 is a learner"),
                no("a leader that is silent", "10.0.1.2", dead().leads(2), "still follow it"));
    }

    private static Stream<Case> cluster() {
        return Stream.of(
                no(
                        "no quorum",
                        "10.0.1.2",
                        dead().silent(3).reading(1, EndpointView.NotCurrent.of("it cannot read from a quorum")),
                        "The cluster has no quorum"),
                no(
                        "blind",
                        "10.0.1.2",
                        dead().silent(3, EndpointView.Silence.DENIED, "permission denied"),
                        "refuses my requests"),
                no("nobody healthy", "10.0.1.1", Scene.of(1).member(1, stranger()), "no healthy member"),
                no("a second voter down", "10.0.1.2", Scene.of(5).silent(2).silent(3), "10.0.1.3 back first"),
                no("an alarm", "10.0.1.2", dead().alarm(MemberId.NOBODY, Alarm.Kind.CORRUPT), "CORRUPT"),
                no("a full database", "10.0.1.2", dead().alarm(Scene.id(3), Alarm.Kind.NOSPACE), "NOSPACE"),
                no("an alien learner", "10.0.1.2", dead().learner(4), "was never promoted"),
                no(
                        "a voter that never started",
                        "10.0.1.2",
                        Scene.of(5).silent(2).unstarted(6),
                        "never started"));
    }

    private static Stream<Case> host() {
        return Stream.of(
                no("a host that is not configured", "10.0.1.2", dead().withoutHost(2), "not in my configuration"),
                onHost(
                        "an unreachable host",
                        host -> host.isUnreached(
                                HostView.Obstacle.UNREACHABLE, "SSH to 10.0.1.2 found no route", "Bring the host up."),
                        "found no route"),
                onHost(
                        "no sudo",
                        host -> host.isUnreached(
                                HostView.Obstacle.NO_SUDO,
                                "the login quorate may not use sudo on 10.0.1.2",
                                "Let quorate run sudo without a password there (a file in /etc/sudoers.d)."),
                        "may not use sudo"),
                onHost(
                        "a foreign manager",
                        host -> host.owner = Optional.of(new HostView.Foreign("kubelet", Optional.empty())),
                        "use the tool that set up this etcd"),
                onHost(
                        "no unit",
                        host -> host.owner = Optional.of(new HostView.Nobody("no process and no unit of etcd")),
                        "No unit on 10.0.1.2 runs etcd"),
                onHost("a masked unit", SceneHost::fenced, "is masked"),
                onHost(
                        "a unit that cannot be masked",
                        host -> host.fragmentPath = "/etc/systemd/system.control/etcd2.service",
                        "mask has no effect"),
                onHost("a unit that needs a reload", host -> host.needsReload = true, "has not read them yet"),
                onHost(
                        "a unit that needs a reload, and another minor version",
                        host -> {
                            host.needsReload = true;
                            host.installed = Optional.of(new Version(3, 5, 30));
                        },
                        "must not mix minor versions"),
                onHost(
                        "the log of another member",
                        host -> host.wal = Optional.of(new WalIdentity(Scene.id(9), Scene.CLUSTER)),
                        "the wrong host, the wrong disk or an old copy"),
                onHost(
                        "a unit that was guessed by its name",
                        ReplaceRefusalsTest::guessed,
                        "may not be this member's unit"),
                onHost("no data directory", host -> host.dataKnown = false, "do not give an absolute path"),
                onHost("a full disk", host -> host.freeBytes = 4096, "4 KiB free"),
                onHost(
                        "another minor version installed",
                        host -> host.installed = Optional.of(new Version(3, 5, 30)),
                        "etcd 3.5.30 is installed"));
    }

    private static Stream<Case> settings() {
        return Stream.of(
                no(
                        "force-new-cluster on a survivor",
                        "10.0.1.2",
                        dead().host(3, host -> host.environment.put("ETCD_FORCE_NEW_CLUSTER", "true")),
                        "still set on 10.0.1.3"),
                onHost(
                        "a drop-in left from another repair",
                        host -> host.addDropIn("/run/systemd/system/etcd2.service.d/99-restore.conf", "00"),
                        "99-restore.conf"),
                onHost(
                        "a drop-in of ours that somebody has copied to /etc",
                        host -> host.addDropIn(
                                "/etc/systemd/system/etcd2.service.d/zz-quorate-20261101T000000Z.conf", "00"),
                        "zz-quorate-"),
                onHost(
                        "a separate WAL directory",
                        host -> host.environment.put("ETCD_WAL_DIR", "/wal"),
                        "ETCD_WAL_DIR"),
                onHost(
                        "a separate WAL directory beside data that root has restored",
                        host -> {
                            host.environment.put("ETCD_WAL_DIR", "/wal/etcd");
                            host.wiped();
                            host.dataOwner = Optional.of("root");
                        },
                        "chown -hR etcd: /var/lib/etcd2"),
                onHost(
                        "a separate WAL directory by a flag in a variable",
                        host -> inVariable(host, "--wal-dir=/wal"),
                        "`--wal-dir=/wal/etcd`"),
                onHost(
                        "bootstrap flags in a variable",
                        host -> inVariable(host, "--initial-cluster=a=http://10.0.1.1:2380"),
                        "in a variable that its ExecStart uses"),
                onHost(
                        "a configuration file",
                        host -> host.arguments = List.of("/usr/bin/etcd2", "--config-file=/etc/etcd.yml"),
                        "configuration file"),
                onHost(
                        "a name that would need quotes",
                        host -> host.environment.put("ETCD_NAME", "my node"),
                        "special characters"),
                onHost(
                        "bootstrap flags beside a word that no file can hold",
                        host -> host.arguments = List.of("/usr/bin/etcd2", "--a=\u0007", "--discovery=http://d"),
                        "cannot rewrite"));
    }

    @ParameterizedTest(name = "{0} is refused")
    @MethodSource("cases")
    void is_refused_in_three_sentences(Case refused) {
        var refusal = refused.refusal();
        assertThat(refusal.text()).contains(refused.key());
        assertThat(Stream.of(refusal.what(), refusal.why(), refusal.instead()))
                .allSatisfy(sentence -> assertThat(sentence)
                        .matches("(?s)[A-Z0-9a-z/].*[.?)`]")
                        .doesNotContain("null", "Optional", "Exception", ".."));
    }

    @Test
    void the_sentences_are_those_that_a_person_has_read() {
        Golden.matches(
                "refusals-replace",
                cases().map(refused -> {
                            var refusal = refused.refusal();
                            return refused.name() + " (replace member " + refused.word() + ")\n    " + refusal.what()
                                    + "\n    " + refusal.why() + "\n    " + refusal.instead();
                        })
                        .collect(Collectors.joining("\n\n")));
    }

    @Test
    void without_any_of_these_there_is_a_plan() {
        assertThat(no("nothing wrong", "10.0.1.2", dead(), "").planned()).isInstanceOf(Plan.class);
    }

    @Test
    void a_separate_wal_or_a_wrong_owner_alone_is_no_obstacle() {
        assertThat(Stream.of(
                        onHost("a separate WAL", host -> host.environment.put("ETCD_WAL_DIR", "/wal/etcd"), ""),
                        onHost(
                                "a wrong owner",
                                host -> {
                                    host.wiped();
                                    host.environment.put(
                                            "ETCD_LISTEN_PEER_URLS",
                                            Scene.peer(2).toString());
                                    host.dataOwner = Optional.of("root");
                                },
                                "")))
                .allSatisfy(one -> assertThat(one.planned()).isInstanceOf(Plan.class));
    }
}
