package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.contract.SmallDisk;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.testing.Await;
import dev.quorate.host.script.HostScript;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the real try.sh behind a real sshd.
@Tag("slow")
@Tag("programs")
final class HostProbeRunnerTest {
    private static final Address HOST = ScriptedHost.ADDRESS;
    private static final Probe.Result MET = new Probe.Result.Met();
    private static final String UNIT = "quorate-no-such.service";

    @TempDir
    private Path temporary;

    private Path files;
    private ScriptedHost host;
    private SshHosts hosts;

    @BeforeEach
    void a_host() throws IOException {
        files = Files.createDirectory(temporary.toRealPath().resolve("files"));
        host = new ScriptedHost(temporary);
        host.behave(shell -> shell.runForReal(System.getenv("PATH"), _ -> {}));
        hosts = SshHostsFixture.create(
                SshHostsFixture.settings("root", host.privateKey(), host.knownHosts(), host.port()), new TestClock());
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        host.close();
    }

    private Probe.Result result(Probe probe) {
        return hosts.probe(HOST, List.of(probe), Await.DEADLINE).get(probe);
    }

    private static Probe.Result unmet(String why) {
        return new Probe.Result.Unmet(why);
    }

    @Test
    void each_need_gets_its_own_answer_in_one_visit_and_nothing_is_written() throws IOException {
        var file = Files.writeString(files.resolve("file"), "x");
        var missing = new Probe.Directory(HOST, files + "/not/yet");
        var blocked = new Probe.Directory(HOST, file + "/below");
        var nobody = new Probe.User(HOST, "quorate-nobody");
        var data = new Probe.WritableData(HOST, files.toString());

        var results = hosts.probe(HOST, List.of(missing, blocked, nobody, data), Await.DEADLINE);

        assertThat(results)
                .isEqualTo(Map.of(
                        missing,
                        MET,
                        blocked,
                        unmet(file + " is not a directory"),
                        nobody,
                        unmet("there is no user quorate-nobody"),
                        data,
                        MET));
        assertThat(host.lines()).hasSize(1);
        assertThat(files.toFile().list()).containsExactly("file");
    }

    @Test
    void a_directory_that_others_can_write_is_named() throws IOException {
        assertThat(result(new Probe.RootsDirectory(HOST, files.toString()))).isEqualTo(MET);
        Files.setPosixFilePermissions(files, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(result(new Probe.RootsDirectory(HOST, files.toString())))
                .isEqualTo(unmet("users other than root can write in " + files));
        assertThat(result(new Probe.WritableData(HOST, files.toString())).toString())
                .contains("Unmet", "users other than root can write in files");
    }

    @Test
    void data_on_a_read_only_disk_cannot_be_set_aside() throws IOException {
        var data = files.resolve("etcd");
        try (var _ = new SmallDisk(data, 1, "ro")) {
            if (!SmallDisk.isRoot()) {
                Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("r-x------"));
            }
            assertThat(result(new Probe.MovableData(HOST, data.toString())))
                    .isEqualTo(unmet(data + " is read-only, also for root"));
        }
    }

    @Test
    void a_process_that_stands_in_the_data_is_named_unless_it_is_etcd() throws Exception {
        var member = Files.createDirectory(files.resolve("member"));
        var unused = new Probe.UnusedData(HOST, files.toString());
        var etcd = Files.createSymbolicLink(temporary.resolve("etcd"), Path.of("/bin/sh"));
        var own = new ProcessBuilder(etcd.toString()).directory(member.toFile()).start();
        try {
            assertThat(result(unused)).isEqualTo(MET);
            var shell = new ProcessBuilder("sh").directory(member.toFile()).start();
            try {
                assertThat(result(unused))
                        .isEqualTo(unmet("process " + shell.pid() + " (sh) has open files in " + files));
            } finally {
                shell.destroy();
            }
        } finally {
            own.destroy();
        }
    }

    @Test
    void space_is_measured_where_a_missing_directory_would_be_made() {
        assertThat(result(new Probe.Space(HOST, files + "/etcd", 1))).isEqualTo(MET);
        assertThat(result(new Probe.Space(HOST, files + "/etcd", 1L << 60)).toString())
                .contains("Unmet", "the disk of " + files, "1099511627776 MiB are needed");
    }

    @Test
    void a_missing_program_or_certificate_is_named() throws IOException {
        var file = Files.createFile(files.resolve("etcd"));

        assertThat(result(new Probe.Program(HOST, UNIT, "/bin/sh"))).isEqualTo(MET);
        assertThat(result(new Probe.Program(HOST, UNIT, file.toString())))
                .isEqualTo(unmet("the program " + file + " is missing or not executable"));
        assertThat(result(new Probe.Certificate(HOST, UNIT, file.toString(), "root")))
                .isEqualTo(unmet(file + " is missing or empty"));
    }

    @Test
    void etcd_itself_judges_its_flags_and_is_never_started() throws IOException {
        // It runs without rights, so it must lie where anybody can reach it.
        var open = Files.createTempDirectory(Path.of("/tmp"), "quorate-flags");
        var etcd = Files.copy(EtcdBinary.path(), open.resolve("etcd"));
        try {
            Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
            var results = Stream.of(
                            flags(
                                    etcd,
                                    List.of("--name", "", "--initial-cluster-state", "new"),
                                    "--no-such=1",
                                    "--nor=2"),
                            flags(etcd, List.of("--no-such"), "--no-such=1", "--name=a b"),
                            flags(etcd, List.of(), "--nor=2", "--heartbeat-interval=1s"),
                            flags(etcd, List.of("--name", "a", "b")),
                            flags(etcd, List.of("--version=false")),
                            flags(etcd, List.of("--name=a"), "--heartbeat-interval=900"),
                            flags(etcd, List.of(), "--config-file=" + yaml("fine", "name: a")),
                            flags(etcd, List.of(), "--config-file=" + yaml("late", "heartbeat-interval: 900")),
                            flags(etcd, List.of(), "--config-file=" + yaml("typo", "snapshot-count: many")))
                    .map(Object::toString)
                    .toList();
            Files.write(etcd, new byte[0]);

            if (SmallDisk.isRoot()) {
                assertThat(results.get(0)).isEqualTo(MET.toString());
                assertThat(results.get(1)).contains("Unmet", "flag provided but not defined: -no-such");
                assertThat(results.get(2)).contains("Unmet", "invalid value", "-heartbeat-interval");
                assertThat(results.get(3)).contains("Unmet", "is not a valid flag");
                assertThat(results.get(5)).contains("Unmet", "at least as 5 times");
                assertThat(results.get(6)).isEqualTo(MET.toString());
                assertThat(results.get(7)).contains("Unmet", "at least as 5 times");
                assertThat(results.get(8)).contains("Unmet", "snapshot-count");
                assertThat(files.toFile().list())
                        .as("no data and no log")
                        .containsExactlyInAnyOrder("fine", "late", "typo");
                assertThat(flags(etcd, List.of()).toString()).contains("Unmet", "does not run");
            }
            assertThat(results.get(4)).contains("Untried");
            assertThat(host.lines()).noneMatch(line -> line.contains("--version=false"));
        } finally {
            Files.delete(etcd);
            Files.delete(open);
        }
    }

    private Path yaml(String name, String line) throws IOException {
        return Files.writeString(
                files.resolve(name), "data-dir: %s/data\nlog-outputs:\n  - %s/log\n%s\n".formatted(files, files, line));
    }

    private Probe.Result flags(Path etcd, List<String> words, String... variables) {
        return result(new Probe.Flags(HOST, etcd.toString(), words, List.of(variables)));
    }

    @Tag("long")
    @Tag("adapters")
    @Test
    void the_v2_api_is_found_in_the_process_then_in_the_log_and_then_among_the_keys() throws Exception {
        var probe = new Probe.WithoutV2(HOST, files.toString());
        try (var member = new RealMember(files, 1000)) {
            member.put("a", new byte[1]);
            assertThat(result(probe)).isEqualTo(MET);

            member.stop();
            member.start("--enable-v2");
            member.v2("PUT", "old");
            assertThat(result(probe).toString()).contains("Unmet", "still runs with `--enable-v2`");

            member.stop();
            member.start();
            assertThat(result(probe).toString()).contains("Unmet", "contains v2 API requests");

            member.stop();
            member.start("--enable-v2", "--snapshot-count=1");
            member.stop();
            assertThat(result(probe).toString()).contains("Unmet", "holds keys of the v2 API");

            member.start("--enable-v2");
            member.v2("DELETE", "old");
            member.stop();
            member.start("--snapshot-count=1");
            member.stop();
            assertThat(result(probe)).isEqualTo(MET);
        }
    }

    @Test
    void a_key_must_belong_to_its_certificate() throws Exception {
        for (var name : List.of("a", "b")) {
            var line = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=x -keyout "
                    + name + ".key -out " + name + ".pem";
            assertThat(new ProcessBuilder(line.split(" "))
                            .directory(files.toFile())
                            .start()
                            .waitFor(Await.DEADLINE))
                    .isTrue();
        }

        assertThat(result(new Probe.KeyPair(HOST, files + "/a.pem", files + "/a.key")))
                .isEqualTo(MET);
        assertThat(result(new Probe.KeyPair(HOST, files + "/a.pem", files + "/b.key")))
                .isEqualTo(unmet("the key " + files + "/b.key does not belong to " + files + "/a.pem"));
        assertThat(result(new Probe.KeyPair(HOST, files + "/a.key", "")))
                .isEqualTo(unmet(files + "/a.key holds no certificate"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256", "ec -pkeyopt ec_paramgen_curve:P-384"})
    void a_host_without_openssl_compares_the_key_too(String kind) throws Exception {
        var tools = Files.createDirectory(temporary.resolve("tools"));
        for (var tool : List.of("sed", "tr", "base64", "od", "grep")) {
            Files.createSymbolicLink(tools.resolve(tool), Path.of("/usr/bin", tool));
        }
        var script = Files.writeString(
                temporary.resolve("try.sh"), HostScript.TRY.text().replaceFirst("(?m)^PATH=[^;]*", "PATH=" + tools));
        var shell = new ProcessBuilder("sh", "-ec", """
            for name in a b; do openssl req -x509 -newkey $1 -nodes -subj /CN=x -keyout $name.key -out $name.pem; done 2>/dev/null
            openssl pkey -traditional -in a.key -out a.old
            openssl pkey -traditional -in b.key -out b.old
            for key in a.key a.old b.key b.old b.pem; do sh "$0" pair "$PWD/a.pem" "$PWD/$key" '' | sed -n 's/^1 \\(.\\).*/\\1/p'; done
            """, script.toString(), kind)
                .directory(files.toFile())
                .start();

        assertThat(shell.waitFor(Await.DEADLINE)).isTrue();
        assertThat(shell.inputReader().lines()).containsExactly("0", "0", "3", "3", "3");
    }

    /// The trial runs before any approval, and may run as root.
    @Test
    void the_trial_of_a_restore_tool_in_a_container_mounts_the_data_read_only() throws Exception {
        var tools = Files.createDirectory(temporary.resolve("engine"));
        var calls = temporary.resolve("calls");
        var docker = Files.writeString(tools.resolve("docker"), "#!/bin/sh\necho \"$@\" >" + calls + "\n");
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        var script = HostScript.TRY.text().replaceAll("(?m)^PATH=", "PATH=" + tools + ":");
        var shell = new ProcessBuilder(
                        "sh", "-c", script, "try", "restore_tool", files.toString(), "docker:etcd#etcdutl", "root")
                .start();

        assertThat(shell.waitFor(Await.DEADLINE)).isTrue();
        assertThat(Files.readString(calls)).contains("--volume=" + files + ":" + files + ":ro ");
    }

    @Test
    void an_idle_port_is_told_from_an_open_one() throws IOException {
        Url url;
        try (var socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            url = new Url("http", HOST.value(), socket.getLocalPort());
            assertThat(result(new Probe.Connection(HOST, url))).isEqualTo(MET);
            assertThat(result(new Probe.Listener(HOST, url.port()))).isEqualTo(MET);
        }

        assertThat(result(new Probe.Connection(HOST, url))).isEqualTo(new Probe.Result.Reset());
        assertThat(result(new Probe.Listener(HOST, url.port()))).isInstanceOf(Probe.Result.Unmet.class);
    }

    @Test
    void a_path_that_leads_upwards_is_never_sent() {
        assertThat(result(new Probe.Directory(HOST, "/run/../etc"))).isInstanceOf(Probe.Result.Untried.class);
        assertThat(host.lines()).noneMatch(line -> line.contains("/run/../etc"));
    }

    @Test
    void a_refusal_of_sudo_is_no_answer_about_the_need() {
        host.behave(shell -> {
            shell.complain("sudo: a password is required\n");
            shell.exit(1);
        });

        assertThat(result(new Probe.Reload(HOST)).toString()).contains("Unreached", "a password is required");
    }
}
