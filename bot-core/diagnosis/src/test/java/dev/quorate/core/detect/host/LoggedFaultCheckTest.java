package dev.quorate.core.detect.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.hosts.HostLookups.Access;
import dev.quorate.core.cluster.hosts.HostLookups.PathAccess;
import dev.quorate.core.cluster.hosts.HostLookups.Use;
import dev.quorate.core.detect.BrokenHost;
import dev.quorate.core.detect.Findings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoggedFaultCheckTest {
    private static final String DENIED = "open /etc/etcd/peer.crt: permission denied";
    private static final String START = "start member 10.0.1.2";

    @Test
    void all_that_is_closed_now_is_named_and_not_the_file_in_the_log() {
        var finding = failed(DENIED, Access.DENIED, Scene.AT).finding("file-not-readable");

        assertThat(finding.summary()).endsWith("may not open /etc/etcd, /etc/etcd/ca.crt and /etc/etcd/peer.key.");
        assertThat(BrokenHost.commands(finding))
                .containsExactly(
                        "setfacl -m u:etcd:x /etc/etcd",
                        "setfacl -m u:etcd:r /etc/etcd/ca.crt /etc/etcd/peer.key",
                        START);
    }

    @ParameterizedTest
    @CsvSource({
        DENIED,
        "open /etc/etcd/ca.crt: no such file or directory",
        "open /etc/etcd/typo.crt: no such file or directory",
        "failed to open database: open /var/lib/etcd2/member/snap/db: permission denied",
        "Failed to load environment files",
        "status=217/USER",
        "status=200/CHDIR",
        "listen tcp 0.0.0.0:2380: bind: address already in use",
        "listen tcp 10.0.1.2:2380: bind: cannot assign requested address",
        "flag provided but not defined: -nmae",
        "conflicting environment variable ETCD_NAME",
        "both member and proxy directories exist"
    })
    void a_mended_fault_leaves_only_the_start(String error) {
        var finding = failed(error, Access.ALLOWED, Scene.AT).finding("not-restarted");

        assertThat(finding.evidence()).isEmpty();
        assertThat(finding.cures()).hasSize(1);
        assertThat(finding.commands()).containsExactly(START);
    }

    @Test
    void a_crash_loop_that_waits_for_its_next_try_is_mended_too() {
        assertThat(failed(DENIED, Access.ALLOWED, Scene.AT)
                        .where(SceneHost::crashLoops)
                        .advice())
                .containsExactly(START);
    }

    @Test
    void a_start_that_has_just_begun_is_not_blamed_for_the_mended_fault() {
        var host = failed(DENIED, Access.ALLOWED, Scene.AT)
                .logs(BrokenHost.STARTING)
                .where(one -> one.mainPid = 77);

        assertThat(Findings.detect(host.seen()))
                .flatMap(BrokenHost::evidence)
                .noneMatch(line -> line.contains("denied"));
    }

    @Test
    void a_file_that_was_readable_all_along_points_to_selinux() {
        var finding = failed(DENIED, Access.ALLOWED, Instant.EPOCH).finding("file-not-readable");

        assertThat(finding.cures().getFirst().words()).contains("SELinux");
    }

    @ParameterizedTest
    @CsvSource({
        "key-mismatch, tls: private key does not match public key, The last start",
        "bad-setting, failed to verify flags, The last start",
        "out-of-memory, runtime: out of memory, ran out",
        "disk-failing, input/output error, disk failed",
        "peer-name-unresolved, failed to resolve: lookup b.test: no such host, could not"
    })
    void what_the_host_cannot_show_is_told_as_past_with_a_start(String code, String error, String words) {
        var finding = failed(error, Access.ALLOWED, Scene.AT).finding(code);

        assertThat(finding.summary()).contains(words);
        assertThat(finding.meaning()).startsWith("I cannot tell whether the problem still exists");
        assertThat(finding.commands()).containsExactly(START);
    }

    @Test
    void a_missing_working_directory_is_named_with_its_command_and_the_data_that_went_with_it() {
        var lookups =
                new HostLookups(List.of(), Optional.of(true), List.of(), List.of(), Optional.of("/var/lib/etcd2"));
        var host = BrokenHost.failingWith("status=200/CHDIR").examined(exam -> exam.withLookups(lookups));
        var intact = host.finding("cannot-run-program");

        assertThat(BrokenHost.commands(intact))
                .contains("test -e /var/lib/etcd2 || install -d -m 700 -o etcd /var/lib/etcd2");
        assertThat(intact.meaning()).doesNotContain("gone");
        assertThat(host.where(SceneHost::wiped).finding("cannot-run-program").meaning())
                .contains("data is gone too");
    }

    private static BrokenHost failed(String error, Access access, Instant changed) {
        var paths = List.of(
                new PathAccess("/etc/etcd", Use.ENTER, access, changed),
                new PathAccess("/etc/etcd/peer.crt", Use.READ, Access.ALLOWED, changed),
                new PathAccess("/etc/etcd/peer.key", Use.READ, access, changed),
                new PathAccess("/etc/etcd/ca.crt", Use.READ, access, changed),
                new PathAccess("/var/lib/etcd2", Use.WRITE, Access.ALLOWED, changed));
        return BrokenHost.failingWith(BrokenHost.fatal("discovery failed", error))
                .ended("failed", "exit-code")
                .examined(exam -> BrokenHost.withAddresses(exam, "10.0.1.2")
                        .withLookups(
                                new HostLookups(paths, Optional.of(true), List.of(), List.of(), Optional.empty())));
    }
}
