package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.host.SshHostsFixture;
import dev.quorate.host.TestClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the bot negotiates with OpenSSH's own sshd, as that sshd logs it.
@Tag("programs")
@Tag("slow")
final class SshAlgorithmsTest {
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    /// As root, sshd needs a user and a folder that only its installation creates.
    private static final String USER = IS_ROOT ? "daemon" : System.getProperty("user.name");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ed25519 | # defaults                                    | cipher: aes128-gcm@openssh.com
        ed25519 | Ciphers aes128-cbc,aes256-gcm@openssh.com     | cipher: aes256-gcm@openssh.com
        ecdsa   | Ciphers aes128-cbc,aes256-ctr                 | cipher: aes256-ctr MAC: hmac-sha2-256-etm@openssh.com
        rsa     | KexAlgorithms curve25519-sha256               | host key algorithm: rsa-sha2-512
        """)
    void a_modern_algorithm_is_chosen(String keyType, String setting, String logged) throws Exception {
        assertThat(dial(keyType, setting)).isInstanceOf(SshDialer.Connected.class);
        assertThat(Files.readString(log())).contains(logged).containsPattern("kex: algorithm: (mlkem768x|curve)25519");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        KexAlgorithms     | diffie-hellman-group1-sha1,diffie-hellman-group14-sha1,diffie-hellman-group-exchange-sha1
        HostKeyAlgorithms | ssh-rsa
        Ciphers           | 3des-cbc,aes128-cbc,aes256-cbc
        MACs              | hmac-md5,hmac-sha1,hmac-sha1-etm@openssh.com
        """)
    void an_sshd_with_only_weak_algorithms_is_refused_with_their_names(String option, String weak) throws Exception {
        assertThat(dial("rsa", option + " " + weak))
                .isInstanceOfSatisfying(
                        SshDialer.Failed.class,
                        failed -> assertThat(failed.why().why())
                                .startsWith("its sshd offers only algorithms that I do not use: "
                                        + weak.replace(",", ", ")));
    }

    /// The host and the bot have the same key.
    private SshDialer.Result dial(String keyType, String setting) throws Exception {
        var key = directory.resolve("key");
        run("ssh-keygen", "-q", "-t", keyType, "-N", "", "-f", key.toString());
        var knownHosts = directory.resolve("known_hosts");
        Files.writeString(knownHosts, "* " + Files.readString(directory.resolve("key.pub")));
        var port = findFreePort();
        var sshd = startSshd(List.of(
                setting,
                "ListenAddress 127.0.0.1:" + port,
                "HostKey " + key,
                "AuthorizedKeysFile " + key + ".pub",
                "StrictModes no",
                "PidFile none",
                "LogLevel DEBUG1"));
        try {
            Await.until(
                    "sshd to listen",
                    () -> !sshd.isAlive() || Files.readString(log()).contains("Server listening"));
            assertThat(log()).content().contains("Server listening");
            var login = new SshSettings.Login(
                    new Address("127.0.0.1"), port, USER, SshHostsFixture.keyFile(key), knownHosts, Optional.empty());
            var result = new SshDialer(new TestClock())
                    .dial(login, Optional.empty(), Deadline.after(Await.DEADLINE), _ -> {});
            if (result instanceof SshDialer.Connected(var client)) {
                client.close();
            }
            return result;
        } finally {
            sshd.destroy();
            var _ = Await.exitCode("sshd", sshd);
        }
    }

    /// An sshd that is only unpacked is copied, because another user cannot enter root's cache.
    private Process startSshd(List<String> settings) throws IOException {
        var config = new ArrayList<>(settings);
        var root = Path.of(System.getenv().getOrDefault("QUORATE_SSHD_ROOT", "/"));
        if (root.getNameCount() > 0) {
            run("cp", "-r", root.toString(), directory.resolve("unpacked").toString());
            root = directory.resolve("unpacked");
        }
        for (var part : List.of("Session", "Auth")) {
            var program = root.resolve("usr/lib/openssh/sshd-" + part.toLowerCase(Locale.ROOT));
            if (Files.exists(program)) {
                config.add("Sshd" + part + "Path " + program);
            }
        }
        var configFile = Files.write(directory.resolve("sshd_config"), config);
        var builder = new ProcessBuilder(root.resolve("usr/sbin/sshd").toString(), "-De", "-f", configFile.toString());
        if (IS_ROOT) {
            run("chown", "-R", USER, directory.toString());
            builder.command().addAll(0, List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
        }
        try (var libraries =
                Files.find(directory, 8, (file, _) -> file.toString().contains(".so."))) {
            var path = libraries.map(file -> file.getParent().toString()).collect(Collectors.joining(":"));
            builder.environment().put("LD_LIBRARY_PATH", path);
        }
        return builder.redirectError(log().toFile()).start();
    }

    private Path log() {
        return directory.resolve("log");
    }

    private static int findFreePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static void run(String... command) throws IOException {
        assertThat(Await.exitCode(command[0], new ProcessBuilder(command).start()))
                .isZero();
    }
}
