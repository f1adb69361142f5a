package dev.quorate.core.detect;

import static dev.quorate.core.detect.BrokenHost.EXITED;
import static dev.quorate.core.detect.BrokenHost.STARTING;
import static dev.quorate.core.detect.BrokenHost.commands;
import static dev.quorate.core.detect.BrokenHost.evidence;
import static dev.quorate.core.detect.BrokenHost.fatal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.BlockedPort;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.EtcdProcess;
import dev.quorate.core.cluster.hosts.HostExam.SizedFile;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.host.ClockSkewDetector;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lines are as etcd 3.4 to 3.7, systemd and the kernel log them.
final class HostCausesTest {
    private static final long MIB = 1 << 20;
    private static final String TAKEN =
            fatal("discovery failed", "listen tcp 0.0.0.0:2380: bind: address already in use");
    private static final String FULL =
            fatal("failed to commit tx", "write /var/lib/etcd2/member/snap/db: no space left on device");

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
        unknown-flag ~ etcd 3.6 removed the flag --enable-v2 ~ flag provided but not defined: -enable-v2
        unknown-flag ~ does not know the flag --nmae ~ flag provided but not defined: -nmae
        setting-given-twice ~ ETCD_NAME ~ 2026-11-22 02:11:31.1 C | pkg/flags: conflicting environment variable "ETCD_NAME" is shadowed by corresponding command-line flag (either unset environment variable or disable flag)
        setting-given-twice ~ ETCD_NAME ~ {"level":"fatal","msg":"conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))","environment-variable":"ETCD_NAME"}
        bad-setting ~ refuses ~ {"level":"warn","msg":"failed to verify flags","error":"--election-timeout[100ms] should be at least as 5 times as --heartbeat-interval[100ms]"}
        bad-setting ~ refuses ~ invalid value "8GB" for flag -quota-backend-bytes: parse error
        port-taken ~ port 2379 ~ listen tcp [::]:2379: bind: address already in use
        address-missing ~ 10.0.1.9 ~ listen tcp 10.0.1.9:2380: bind: cannot assign requested address
        data-locked ~ has its data open ~ {"level":"info","msg":"db file is flocked by another process, or taking too long"}
        file-not-readable ~ etcd may not open /etc/ssl/etcd.key ~ open /etc/ssl/etcd.key: permission denied
        file-not-readable ~ denied access ~ {"level":"panic","msg":"failed to open database","path":"/var/lib/etcd2/member/snap/db","error":"open /var/lib/etcd2/member/snap/db: permission denied"}
        file-missing ~ no /etc/ssl/ca.pem ~ open /etc/ssl/ca.pem: no such file or directory
        file-missing ~ its settings ~ etcd2.service: Failed to load environment files: No such file or directory
        key-mismatch ~ do not belong together ~ tls: private key does not match public key
        cannot-run-program ~ no such user ~ etcd2.service: Main process exited, code=exited, status=217/USER
        cannot-run-program ~ /usr/bin/etcd ~ etcd2.service: Failed at step EXEC spawning /usr/bin/etcd: Permission denied
        out-of-memory ~ out of memory ~ fatal error: runtime: out of memory
        out-of-memory ~ OOM-killed ~ etcd2.service: A process of this unit has been killed by the OOM killer.
        disk-failing ~ disk is failing ~ {"level":"fatal","msg":"failed to save Raft hard state and entries","error":"input/output error"}
        disk-read-only ~ /var/lib/etcd2/.touch ~ cannot access data directory: open /var/lib/etcd2/.touch: read-only file system
        data-from-newer-etcd ~ newer version ~ cluster cannot be downgraded (current version: 3.4.23 is lower than determined cluster version: 3.5).
        upgraded-too-early ~ 3.5 left ~ {"level":"panic","msg":"detected disallowed v2 WAL for stage --v2-deprecation=write-only"}
        """)
    void the_last_words_of_a_start_name_the_cause(String code, String summary, String line) {
        var finding = BrokenHost.failingWith(line)
                .where(host -> host.installed = Version.parse("3.6.17"))
                .finding(code);
        assertThat(finding.summary()).contains(summary);
        assertThat(finding.evidence().getFirst())
                .isEqualTo(Clue.logged(LogLine.ofEtcd(Scene.AT.minusSeconds(5), line)));
        assertThat(commands(finding))
                .endsWith("start member 10.0.1.2")
                .noneMatch(command -> command.contains("replace"));
    }

    @Test
    void a_line_from_before_a_successful_start_does_not_count() {
        assertThat(BrokenHost.ofThree()
                        .logs(TAKEN, "ready to serve client requests", EXITED)
                        .findings())
                .isEmpty();
    }

    @Test
    void what_a_running_etcd_complains_about_is_no_failed_start() {
        var host = BrokenHost.ofThree()
                .logs(STARTING, "ready to serve client requests", "open /etc/ssl/etcd.key: permission denied");
        assertThat(host.where(one -> one.mainPid = 77).findings()).isEmpty();
    }

    @Test
    void a_kill_from_before_the_log_begins_does_not_count() {
        var host = BrokenHost.ofThree()
                .logs(Source.KERNEL, Duration.ofHours(20), "Out of memory: Killed process 71 (etcd)");
        assertThat(host.logs("something else").findings()).isEmpty();
    }

    @Test
    void a_line_of_an_earlier_start_does_not_count() {
        assertThat(BrokenHost.failingWith(TAKEN)
                        .logs(STARTING, "something else", EXITED)
                        .findings())
                .isEmpty();
    }

    @Test
    void the_start_before_counts_only_while_the_next_has_just_begun() {
        Consumer<SceneHost> starting = host -> host.mainPid = 77;
        var _ = BrokenHost.failingWith(TAKEN).logs(STARTING).where(starting).finding("port-taken");
        var _ = BrokenHost.failingWith(TAKEN)
                .logs(STARTING)
                .where(SceneHost::crashLoops)
                .finding("port-taken");
        var waiting = BrokenHost.ofThree().logs(Source.ETCD, Duration.ofMinutes(1), STARTING, TAKEN, EXITED, STARTING);
        assertThat(waiting.where(starting).findings()).isEmpty();
    }

    @Test
    void a_member_whose_data_was_not_compared_is_stopped_before_the_repair() {
        assertThat(commands(BrokenHost.failingWith(TAKEN).finding("port-taken")))
                .doesNotContain("stop member 10.0.1.2");
        var ahead = BrokenHost.failingWith(TAKEN).where(host -> host.holds(900, 950, Shared.UNKNOWN));
        assertThat(commands(ahead.finding("port-taken"))).startsWith("stop member 10.0.1.2");
    }

    @Test
    void a_full_disk_names_the_large_files_and_never_etcds_own() {
        var finding = BrokenHost.failingWith(FULL)
                .examined(exam -> exam.withDisks(List.of(disk(0, false))))
                .finding("disk-full");
        assertThat(evidence(finding))
                .containsExactly(
                        "failed to commit tx: write /var/lib/etcd2/member/snap/db: no space left on device",
                        "/var has 0 KiB of 20.0 GiB free.",
                        "/var/log/app.log takes 900 MiB");
        assertThat(finding.cures().getFirst().words()).contains("Do not delete anything in /var/lib/etcd2/member");
    }

    @Test
    void once_there_is_space_again_a_start_is_all_that_is_left() {
        var finding = BrokenHost.failingWith(FULL)
                .ended("failed", "exit-code")
                .examined(exam -> exam.withDisks(List.of(disk(5000, false))))
                .finding("not-restarted");
        assertThat(commands(finding)).containsExactly("start member 10.0.1.2");
    }

    @Test
    void a_disk_with_errors_is_not_simply_remounted() {
        var host = BrokenHost.ofThree().examined(exam -> exam.withDisks(List.of(disk(5000, true))));
        assertThat(commands(host.finding("disk-read-only"))).contains("mount -o remount,rw /var");
        host.logs(Source.KERNEL, Duration.ofHours(1), "EXT4-fs (sdb1): Remounting filesystem read-only");
        assertThat(commands(host.finding("disk-read-only"))).noneMatch(command -> command.contains("remount"));
    }

    @Test
    void an_unmounted_disk_is_not_taken_for_lost_data() {
        var finding = BrokenHost.failingWith(fatal("discovery failed", "member 8e9e has already been bootstrapped"))
                .where(SceneHost::wiped)
                .where(HostCausesTest::unmount)
                .finding("disk-not-mounted");
        assertThat(commands(finding)).containsExactly("mount disk on 10.0.1.2");
    }

    @Test
    void members_that_run_beside_their_disks_are_named() {
        var scene = Scene.of(3).host(1, HostCausesTest::unmount);
        assertThat(codes(scene)).containsExactly("runs-beside-disk");
        assertThat(codes(scene.host(2, HostCausesTest::unmount))).containsExactly("majority-beside-disks");
    }

    @Test
    void data_of_root_is_given_back() {
        var host = BrokenHost.failingWith("open /var/lib/etcd2/member: permission denied")
                .where(one -> one.dataOwner = Optional.of("root"));
        assertThat(commands(host.finding("wrong-owner"))).containsExactly("fix owner on 10.0.1.2");
    }

    @Test
    void the_memory_limit_that_bites_is_raised() {
        var memory = new HostExam.Memory(4096 * MIB, 3000 * MIB, new TreeMap<>(Map.of("MemoryMax", 200 * MIB)));
        var finding = BrokenHost.ofThree()
                .logs(STARTING)
                .logs(Source.KERNEL, Duration.ofSeconds(4), "Memory cgroup out of memory: Killed process 71 (etcd)")
                .examined(exam -> exam.withMemory(Optional.of(memory)))
                .finding("out-of-memory");
        assertThat(evidence(finding).getLast()).startsWith("MemoryMax allows etcd 200 MiB.");
        assertThat(commands(finding)).anyMatch(command -> command.contains("MemoryMax=419430400"));
    }

    @Test
    void a_stopped_process_is_let_go_on() {
        var process = new EtcdProcess(71, EtcdProcess.State.STOPPED, Scene.AT, MIB, 20, 1024, Optional.empty(), 0);
        assertThat(commands(BrokenHost.ofThree()
                        .examined(exam -> exam.withProcess(Optional.of(process)))
                        .finding("process-frozen")))
                .containsExactly("kill -CONT 71");
    }

    @Test
    void a_port_that_is_closed_one_way_names_the_direction() {
        var blocked = new BlockedPort(Scene.peer(2), List.of(Scene.address(1)), "no answer");
        var host = BrokenHost.ofThree().where(one -> one.symptoms = one.symptoms.withBlockedPorts(List.of(blocked)));
        assertThat(host.finding("peer-port-blocked").summary())
                .startsWith("10.0.1.1 cannot connect to peer port 2380 on 10.0.1.2");
    }

    @Test
    void a_start_timeout_is_a_cause_only_with_a_quorum() {
        var host = BrokenHost.ofThree()
                .logs(
                        STARTING,
                        "etcd2.service: start operation timed out. Terminating.",
                        "etcd2.service: Failed with result 'timeout'.",
                        STARTING)
                .ended("activating", "success");
        assertThat(commands(host.finding("start-timeout")))
                .anyMatch(command -> command.contains("TimeoutStartSec=infinity"));
        host.scene.silent(1).silent(3);
        assertThat(host.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        stopped ~ inactive ~ success ~ Stopped etcd2.service - etcd.
        start-limit-hit ~ failed ~ exit-code ~ etcd2.service: Start request repeated too quickly.
        not-restarted ~ failed ~ signal ~ etcd2.service: Main process exited, code=killed, status=9/KILL
        """)
    void a_member_that_only_lacks_a_start_gets_one(String code, String state, String result, String line) {
        var host = BrokenHost.ofThree().logs(line).ended(state, result);
        assertThat(evidence(host.finding(code))).containsExactly(line);
        assertThat(commands(host.finding(code))).containsExactly("start member 10.0.1.2");
        host.where(one -> one.holds(900, 950, Shared.UNKNOWN));
        assertThat(host.findings()).flatMap(BrokenHost::commands).doesNotContain("start member 10.0.1.2");
    }

    @Test
    void a_mask_of_a_person_is_named_and_one_of_a_run_is_left_to_the_run() {
        var host = BrokenHost.ofThree()
                .where(SceneHost::fenced)
                .where(one -> one.fragmentPath = "/etc/systemd/system/etcd2.service");
        assertThat(commands(host.finding("masked"))).startsWith("systemctl unmask etcd2.service");
        host.where(one -> one.fragmentPath = "/run/systemd/system.control/etcd2.service");
        assertThat(host.findings()).extracting(finding -> finding.code().id()).doesNotContain("masked", "stopped");
    }

    @Test
    void a_manifest_that_is_no_yaml_is_named() {
        var files = List.of(new SizedFile(Container.MANIFESTS, 4096), new SizedFile(Container.MANIFEST, 2000));
        var host = BrokenHost.ofThree()
                .where(one -> one.owner = Optional.of(new HostView.Nobody("no unit")))
                .examined(exam -> HostExam.ofLog(exam.log()).withFiles(files));
        assertThat(host.finding("manifest-broken").summary()).endsWith("its manifest is not valid.");
    }

    @Test
    void a_host_that_answers_is_not_asked_to_come_back_but_its_etcd_is() {
        var host = new BrokenHost(Scene.of(1), 1)
                .where(one -> one.loadState = "not-found")
                .where(one -> one.owner = Optional.of(new HostView.Nobody("no unit")));
        assertThat(Findings.detect(host.seen()).getFirst().cures())
                .singleElement()
                .isInstanceOfSatisfying(
                        Cure.Choice.class,
                        choice -> assertThat(choice.words()).isEqualTo("Can etcd on 10.0.1.1 be brought back online?"));
    }

    @ParameterizedTest
    @CsvSource({
        "Unable to process watch event, etcd.yaml.bak",
        "Unable to process watch event, etcd.yaml",
        "Could not process manifest file, etcd.yaml.bak"
    })
    void a_file_that_kubelet_read_while_it_was_empty_does_not_hide_a_wiped_member(String message, String file) {
        var _ = complaining(message, file).where(SceneHost::wiped).finding("data-wiped");
    }

    @Test
    void a_rejected_manifest_counts_until_etcd_starts_and_vouches_for_no_missing_data() {
        var host = complaining("Could not process manifest file", "etcd.yaml");
        assertThat(host.finding("manifest-broken").meaning()).contains("not affected");
        assertThat(host.where(SceneHost::wiped).finding("manifest-broken").meaning())
                .contains("gone too");
        var _ = host.logs("{\"level\":\"info\",\"msg\":\"Running: \"}").finding("data-wiped");
    }

    private static BrokenHost complaining(String message, String file) {
        return BrokenHost.ofThree()
                .where(host -> host.unit = Container.KUBELET)
                .logs(
                        Source.KUBELET,
                        Duration.ofSeconds(9),
                        "E1122 02:11:31.100000     812 file.go:187] \"" + message + "\" err=\"" + Container.MANIFESTS
                                + "/" + file + ": couldn't parse as pod\"");
    }

    @Test
    void a_kubelet_that_fails_is_named_while_that_is_recent() {
        var line = "E1122 02:11:31.100000     812 run.go:72] \"command failed\" err=\"running with swap on is not"
                + " supported\"";
        Consumer<SceneHost> pod = host -> host.unit = Container.KUBELET;
        var _ = BrokenHost.ofThree()
                .where(pod)
                .logs(Source.KUBELET, Duration.ofSeconds(5), line)
                .finding("kubelet-down");
        assertThat(BrokenHost.ofThree()
                        .where(pod)
                        .logs(Source.KUBELET, Duration.ofHours(1), line)
                        .findings())
                .isEmpty();
    }

    @Test
    void a_pod_that_is_told_to_end_is_a_cause_only_where_it_could_serve() {
        var host = BrokenHost.ofThree()
                .where(one -> one.unit = Container.KUBELET)
                .logs(
                        "ready to serve client requests",
                        "{\"level\":\"info\",\"msg\":\"received signal; shutting down\"}");
        assertThat(host.finding("pod-terminated").meaning()).contains("probe", "cgroup");
        host.scene.silent(1).silent(3);
        assertThat(host.findings()).isEmpty();
    }

    @Test
    void one_silent_host_is_unreachable_and_all_of_them_prove_nothing() {
        Consumer<SceneHost> away = host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Bring it up.");
        var host = BrokenHost.ofThree().where(away);
        assertThat(commands(host.finding("host-unreachable"))).isEmpty();
        assertThat(codes(host.scene.silent(1).silent(3).host(1, away).host(3, away)))
                .doesNotContain("host-unreachable");
    }

    @Test
    void an_unreachable_member_is_said_to_catch_up_only_while_the_others_have_a_quorum() {
        var host = BrokenHost.ofThree()
                .where(one -> one.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Bring it up."));
        assertThat(host.finding("host-unreachable").meaning()).contains("will catch up by itself");
        host.scene.silent(3).reading(1, EndpointView.NotCurrent.of("it cannot read from a quorum"));
        assertThat(host.finding("host-unreachable").meaning()).doesNotContain("catch up");
    }

    @Test
    void a_clock_is_judged_by_the_other_hosts_and_not_by_the_bot() {
        Consumer<SceneHost> ahead = host -> host.skew = Duration.ofSeconds(40);
        var scene = Scene.of(3).host(2, ahead);
        assertThat(new ClockSkewDetector().in(scene.state()))
                .extracting(Finding::summary)
                .containsExactly("The clock of 10.0.1.2 is wrong.");
        assertThat(new ClockSkewDetector()
                        .in(scene.host(1, ahead).host(3, ahead).state()))
                .isEmpty();
    }

    @Test
    void a_forgotten_force_new_cluster_is_found_on_a_healthy_member() {
        assertThat(codes(Scene.of(3).host(1, host -> host.environment.put("ETCD_FORCE_NEW_CLUSTER", "true"))))
                .containsExactly("force-new-cluster-left");
        assertThat(codes(Scene.of(3)
                        .host(1, host -> host.addDropIn("/run/systemd/system/etcd2.service.d/99-restore.conf", "00"))))
                .containsExactly("repair-files-left");
    }

    @Test
    void a_member_that_is_up_is_warned_of_its_disk_and_not_of_old_lines() {
        var exam = HostExam.ofLog(List.of(LogLine.ofEtcd(Scene.AT, FULL))).withDisks(List.of(disk(100, false)));
        assertThat(codes(Scene.of(3).state().withExam(Examination.NONE.withHosts(Map.of(Scene.address(1), exam)))))
                .containsExactly("disk-almost-full");
    }

    private static List<String> codes(Scene scene) {
        return codes(scene.state());
    }

    private static List<String> codes(ClusterState seen) {
        return Detectors.runAll(seen).stream()
                .filter(Finding::matters)
                .map(finding -> finding.code().id())
                .toList();
    }

    private static void unmount(SceneHost host) {
        var mount = new Symptoms.AbsentMount("/dev/sdb1", "/var/lib/etcd2", "", true);
        host.symptoms = Symptoms.NONE.withAbsentMounts(List.of(mount));
    }

    private static HostExam.FileSystem disk(long freeMib, boolean readOnly) {
        var largest = List.of(
                new SizedFile("/var/lib/etcd2/member/snap/db", 2000 * MIB),
                new SizedFile("/var/log/app.log", 900 * MIB));
        return new HostExam.FileSystem(
                "/var", "/dev/sdb1", 20_480 * MIB, freeMib * MIB, 1000, 900, readOnly, largest, 0, Map.of());
    }
}
