package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.runbooks.grow.AddMember;
import dev.quorate.runbooks.grow.PromoteMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.Refused;
import dev.quorate.runbooks.stage.RunbookCall;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A member is down, but replacing it is wrong: a milder fix repairs it, or a new member would fail for the same
/// reason. The sentences are in `golden/mild-cures.txt`.
class SimplerRemediesTest {
    private static final String REPLACING = "replace member 10.0.1.2";

    private static Scene dead() {
        return Scene.of(3).silent(2).host(2, SceneHost::crashLoops);
    }

    private static Refused replacing(String name, Scene scene, String key) {
        return Refused.no(name, new ReplaceMember(), REPLACING, scene, key);
    }

    private static Refused onHost(String name, Consumer<SceneHost> bend, String key) {
        return replacing(name, dead().host(2, bend), key);
    }

    private static Refused overTls(String name, Consumer<SceneHost> bend, String key) {
        return replacing(
                name,
                dead().secure()
                        .host(2, bend)
                        .host(
                                2,
                                host -> host.environment.put(
                                        "ETCD_INITIAL_ADVERTISE_PEER_URLS", "https://10.0.1.2:2380")),
                key);
    }

    private static Refused unmounted(String name, Symptoms.AbsentMount mount, String key) {
        return onHost(
                name,
                host -> {
                    host.wiped();
                    host.symptoms =
                            Symptoms.NONE.withAbsentMounts(List.of(mount)).withResult("exit-code");
                },
                key);
    }

    /// Puts this line at the end of the host's journal, among the lines that systemd adds.
    private static Refused says(String name, String line, String key) {
        return onHost(
                name,
                host -> host.symptoms = Symptoms.NONE.withLastLines(List.of(
                        "listen tcp 0.0.0.0:1: bind: address already in use",
                        "Starting etcd2.service - etcd2...",
                        line,
                        "etcd2.service: Failed with result 'exit-code'.")),
                key);
    }

    private static void ended(SceneHost host, String result, long startSeconds) {
        host.symptoms = Symptoms.NONE.withResult(result).withStartSeconds(startSeconds);
    }

    static Stream<Refused> cases() {
        return Stream.of(disk(), data(), starts(), cluster()).flatMap(cases -> cases);
    }

    private static Stream<Refused> disk() {
        return Stream.of(
                unmounted(
                        "a disk of /etc/fstab that is not mounted",
                        new Symptoms.AbsentMount("/dev/sdb1", "/var/lib/etcd2", "", true),
                        "`mount disk on 10.0.1.2`"),
                unmounted(
                        "a disk with a mount unit, above the data",
                        new Symptoms.AbsentMount("UUID=1234-ab", "/var/lib", "var-lib.mount", true),
                        "`mount disk on 10.0.1.2`"),
                unmounted(
                        "a disk that is gone",
                        new Symptoms.AbsentMount("UUID=1234-ab", "/var/lib/etcd2", "", false),
                        "permanently lost"),
                replacing(
                        "a majority beside its disks",
                        dead().host(1, SimplerRemediesTest::unmounted).host(3, SimplerRemediesTest::unmounted),
                        "not mounted on 10.0.1.1 and 10.0.1.3"),
                replacing(
                        "no quorum for want of disks",
                        dead().silent(3)
                                .host(3, SceneHost::crashLoops)
                                .reading(1, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                                .host(2, SimplerRemediesTest::unmounted)
                                .host(3, SimplerRemediesTest::unmounted),
                        "is not mounted on 10.0.1.2"),
                Refused.no(
                        "the same, recovered",
                        new RecoverCluster(),
                        "recover cluster from 10.0.1.1",
                        dead().silent(3)
                                .host(3, SceneHost::crashLoops)
                                .reading(1, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                                .host(2, SimplerRemediesTest::unmounted)
                                .host(3, SimplerRemediesTest::unmounted),
                        "is not mounted on 10.0.1.2"));
    }

    private static void unmounted(SceneHost host) {
        host.symptoms = Symptoms.NONE
                .withAbsentMounts(List.of(new Symptoms.AbsentMount("/dev/sdb1", "/var/lib/etcd2", "", true)))
                .withResult("success");
    }

    private static Stream<Refused> data() {
        return Stream.of(
                onHost(
                        "data that belongs to root",
                        host -> host.symptoms = Symptoms.NONE
                                .withOwners(new TreeSet<>(List.of("etcd", "root")))
                                .withResult("exit-code"),
                        "`fix owner on 10.0.1.2`"),
                onHost(
                        "data that belongs to root, and all of it is known to the others",
                        host -> {
                            host.end = Optional.of(new LogEnd(7, 40, 40, 7, false));
                            host.symptoms = Symptoms.NONE
                                    .withOwners(new TreeSet<>(List.of("root")))
                                    .withResult("exit-code");
                        },
                        "`fix owner on 10.0.1.2`"),
                replacing(
                        "a member that was removed by hand",
                        Scene.of(3).gone(2).host(2, SceneHost::crashLoops),
                        "`add member node2 at 10.0.1.2`"),
                Refused.no(
                        "the same, added anew",
                        new AddMember(),
                        "add member node2 at 10.0.1.2",
                        Scene.of(3).gone(2).host(2, SceneHost::crashLoops),
                        "`mv -nT /var/lib/etcd2/member"));
    }

    private static Stream<Refused> starts() {
        return Stream.of(
                onHost("a start that takes too long", host -> ended(host, "timeout", 3), "TimeoutStartSec=infinity"),
                onHost("a host without memory", host -> ended(host, "oom-kill", 0), "memory"),
                says(
                        "a flag and its variable",
                        "conflicting environment variable \"ETCD_NAME\" is shadowed by corresponding command-line flag"
                                + " (either unset environment variable or disable flag)",
                        "ETCD_NAME is set both as a variable and as a flag"),
                says("a flag of another version", "flag provided but not defined: -enable-v2", "-enable-v2"),
                says(
                        "a port that is taken",
                        "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\"listen tcp 10.0.1.2:2380: bind:"
                                + " address already in use\"}",
                        "another process listens on port 2380"),
                says(
                        "an address that the host has lost",
                        "listen tcp 10.0.1.2:2380: bind: cannot assign requested address",
                        "did not have that address"),
                says("a key that it may not read", "open /etc/ssl/etcd.key: permission denied", "setfacl -m u:etcd:r"),
                says(
                        "a certificate that is not there",
                        "open /etc/ssl/etcd.pem: no such file or directory",
                        "there is no"),
                says(
                        "a key of another certificate",
                        "tls: private key does not match public key",
                        "do not belong together"),
                onHost(
                        "a script that a shell is given",
                        host -> {
                            host.arguments = List.of("/bin/sh", "-e", "/opt/bin/run-etcd");
                            host.symptoms = Symptoms.NONE
                                    .withResult("signal")
                                    .withScriptFlags(new TreeSet<>(List.of("--initial-cluster")));
                        },
                        "/opt/bin/run-etcd, which etcd2.service runs on 10.0.1.2, is a script"),
                overTls(
                        "a certificate for the others that has expired",
                        host -> host.symptoms = Symptoms.NONE.withCertificate(
                                Optional.of(shown(Scene.AT.minus(Duration.ofDays(1)), "10.0.1.2"))),
                        "expired on 2026-11-21 02:11:40 UTC"),
                overTls(
                        "a certificate for the others that is another host's",
                        host -> host.symptoms = Symptoms.NONE.withCertificate(
                                Optional.of(shown(Scene.AT.plus(Duration.ofDays(1)), "10.0.1.9"))),
                        "is for 10.0.1.9 and not for 10.0.1.2"),
                Refused.no(
                        "certificates that have expired everywhere",
                        new RecoverCluster(),
                        "recover cluster from 10.0.1.1",
                        expiredEverywhere(),
                        "expired on 2026-11-21 02:11:40 UTC"),
                replacing("the same, and a member is to be replaced", expiredEverywhere(), "expired on"),
                says(
                        "a user that the host does not know",
                        "etcd2.service: Main process exited, code=exited, status=217/USER",
                        "no such user"),
                says(
                        "a program that is not there",
                        "etcd2.service: Failed at step EXEC spawning /usr/local/bin/etcd: No such file or directory",
                        "cannot run /usr/local/bin/etcd"),
                onHost(
                        "a script with flags of its own",
                        host -> {
                            host.arguments = List.of("/opt/bin/run-etcd");
                            host.symptoms = Symptoms.NONE
                                    .withResult("signal")
                                    .withScriptFlags(new TreeSet<>(List.of("--initial-cluster-state", "--name")));
                        },
                        "ETCD_INITIAL_CLUSTER_STATE=VALUE"));
    }

    private static Symptoms.Certificate shown(Instant until, String name) {
        return new Symptoms.Certificate(
                "/etc/ssl/peer.pem",
                until.minus(Duration.ofDays(365)),
                until,
                new TreeSet<>(List.of(name)),
                Optional.empty());
    }

    /// All members run, but none can reach another.
    private static Scene expiredEverywhere() {
        var scene = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            var name = "10.0.1." + number;
            scene.reading(number, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                    .host(
                            number,
                            host -> host.symptoms = Symptoms.NONE.withCertificate(
                                    Optional.of(shown(Scene.AT.minus(Duration.ofDays(1)), name))));
        }
        return scene;
    }

    private static Stream<Refused> cluster() {
        return Stream.of(
                replacing("a full database", dead().alarm(Scene.id(3), Alarm.Kind.NOSPACE), "`free space`"),
                replacing("a forgotten learner in sync", dead().learner(4), "`promote member 10.0.1.4`"),
                replacing(
                        "a learner that is behind",
                        dead().revision(5000).learner(4).status(4, SimplerRemediesTest::behind),
                        "Wait a little"),
                replacing("a learner that is down", dead().learner(4).silent(4), "Bring it back"),
                replacing(
                        "a learner that never started",
                        dead().with(4, "", true).silent(4),
                        "let them start etcd there"),
                Refused.no(
                        "the promotion of a voter",
                        new PromoteMember(),
                        "promote member 10.0.1.3",
                        dead(),
                        "is already a voter"),
                Refused.no(
                        "the promotion of a learner that is down",
                        new PromoteMember(),
                        "promote member 10.0.1.4",
                        dead().learner(4).silent(4),
                        "Bring it back"));
    }

    private static EndpointView.Status behind(EndpointView.Status now) {
        return now.withAppliedIndex(10).withRevision(0).withV2(V2Store.OFF);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void is_named_with_its_cure(Refused refused) {
        refused.isRefusedInThreeSentences();
    }

    /// systemd ends the start of the only member with data, because it cannot join the two that came back empty.
    @Test
    void a_start_that_timed_out_does_not_keep_the_only_copy_from_being_recovered() {
        var scene = Scene.of(3).leads(2).revision(1).silent(1).host(1, host -> {
            ended(host, "timeout", 3);
            host.holds(298, 20, Shared.UNKNOWN);
        });

        assertThat(new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene)
                        .plan()
                        .title())
                .endsWith("from 10.0.1.1");
    }

    @Test
    void the_sentences_are_those_that_a_person_has_read() {
        Golden.matches("mild-cures", Refused.table(cases()));
    }

    /// Nobody repairs a member's files by hand.
    @Test
    void a_member_whose_own_files_are_missing_is_replaced() {
        var damaged = dead().host(
                        2,
                        host -> host.symptoms = Symptoms.NONE.withLastLines(List.of(
                                "Starting etcd2.service - etcd2...",
                                "open /var/lib/etcd2/member/snap/0000000000000007.snap.db: no such file or"
                                        + " directory")));
        assertThat(new RunbookCall(new ReplaceMember(), REPLACING, damaged).planned())
                .isInstanceOf(Plan.class);
    }

    @Test
    void a_learner_in_sync_is_promoted_beside_a_dead_voter() {
        var plan = new RunbookCall(new PromoteMember(), "promote member 10.0.1.4", dead().learner(4)).plan();
        assertThat(plan.steps())
                .extracting(step -> step.title())
                .containsExactly(
                        "Save and verify a snapshot from 10.0.1.3",
                        "Promote the learner at 10.0.1.4 to voter",
                        "Verify that 3 members are healthy",
                        "Compare the data of all members");
        assertThat(plan.remarkTexts())
                .anySatisfy(remark -> assertThat(remark).contains("Next, ask `replace member 10.0.1.2`"));
    }

    @Test
    void bootstrap_flags_in_the_text_of_a_shell_are_taken_out_of_it() {
        var text = "GOMAXPROCS=$(nproc) exec /usr/bin/etcd --name=node2 --initial-cluster-state=new"
                + " --initial-cluster \"a=http://10.0.1.1:2380\" --quota-backend-bytes=5%";
        var plan = new RunbookCall(new ReplaceMember(), REPLACING, dead().host(2, host -> {
                    host.environment.remove("ETCD_NAME");
                    host.arguments = List.of("/bin/sh", "-c", text);
                }))
                .plan();
        var left = "GOMAXPROCS=$(nproc) exec /usr/bin/etcd --name=node2 --quota-backend-bytes=5%";
        assertThat(plan.steps())
                .extracting(step -> step.action().toString())
                .anySatisfy(action -> assertThat(action)
                        .contains("ExecStart=\nExecStart=/bin/sh -c \"" + left.replace("%", "%%") + "\"\n"));
        assertThat(plan.steps())
                .anySatisfy(step -> assertThat(step.after())
                        .isInstanceOfSatisfying(
                                HostCheck.Computed.class,
                                computed -> assertThat(computed.arguments()).containsExactly("/bin/sh", "-c", left)));
    }

    @Test
    void what_a_shell_may_read_in_another_way_is_left_to_a_person() {
        var planned = Refused.no(
                "a list that a command prints",
                new ReplaceMember(),
                REPLACING,
                dead().host(
                                2,
                                host -> host.arguments =
                                        List.of("/bin/sh", "-c", "exec etcd --initial-cluster=$(cat /etc/members)")),
                "in its `sh -c` command");
        planned.isRefusedInThreeSentences();
    }
}
