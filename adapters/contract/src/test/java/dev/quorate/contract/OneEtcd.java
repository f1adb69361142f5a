package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A real etcd of one member on loopback, and etcdctl for it.
public final class OneEtcd implements AutoCloseable {
    private final Path binary;
    private final Path home;
    private final List<String> flags;
    private final Optional<Path> snapshot;
    private final int port = FreePorts.claim();
    private final int peerPort = FreePorts.claim();
    private Process process;
    private int starts;

    public OneEtcd(Path home, String... flags) throws IOException {
        this(EtcdBinary.path(), home, Optional.empty(), flags);
    }

    public static OneEtcd restoredFrom(Path snapshot, Path home) throws IOException {
        return new OneEtcd(EtcdBinary.path(), home, Optional.of(snapshot));
    }

    public static OneEtcd ofRelease(Path binary, Path home) throws IOException {
        return new OneEtcd(binary, home, Optional.empty());
    }

    /// Restores a snapshot with this one's release.
    public OneEtcd startCopy(Path from, Path folder) throws IOException {
        return new OneEtcd(binary, folder, Optional.of(from));
    }

    private OneEtcd(Path binary, Path home, Optional<Path> snapshot, String... flags) throws IOException {
        this.binary = binary;
        this.snapshot = snapshot;
        this.home = Files.createDirectories(home);
        this.flags = List.of(flags);
        process = start();
    }

    /// The folders of the programs that the tests use.
    public static List<Path> programs() {
        return List.of(
                EtcdBinary.path().resolveSibling(""), EtcdBinary.etcdctl().resolveSibling(""));
    }

    public Url url() {
        return new Url("http", "127.0.0.1", port);
    }

    private Process start() throws IOException {
        var peer = "http://127.0.0.1:" + peerPort;
        var data = "--data-dir=" + home.resolve("data-" + starts++);
        if (snapshot.isPresent()) {
            var etcdutl = binary.resolveSibling("etcdutl");
            var restorer = Files.exists(etcdutl) ? etcdutl : EtcdBinary.etcdctl();
            var restoring = new ProcessBuilder(
                            restorer.toString(),
                            "snapshot",
                            "restore",
                            snapshot.get().toString(),
                            data,
                            "--initial-advertise-peer-urls=" + peer,
                            "--initial-cluster=default=" + peer)
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("restore.log").toFile());
            assertThat(Await.exitCode("the restore", restoring.start()))
                    .as(Files.readString(home.resolve("restore.log")))
                    .isZero();
        }
        var command = new ArrayList<>(List.of(
                binary.toString(),
                data,
                "--listen-client-urls=" + url(),
                "--advertise-client-urls=" + url(),
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer,
                "--heartbeat-interval=20",
                "--election-timeout=100"));
        command.addAll(flags);
        var started = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("etcd.log").toFile())
                .start();
        try {
            Await.until("etcd answers", () -> {
                assertThat(started.isAlive()).as("etcd runs").isTrue();
                return isHealthy() && (snapshot.isPresent() || hasClusterVersion());
            });
        } catch (AssertionError e) {
            started.destroyForcibly();
            throw new IOException("etcd did not start: " + Files.readString(home.resolve("etcd.log")), e);
        }
        return started;
    }

    /// Needs no password, which a snapshot may bring with it.
    private boolean isHealthy() {
        return fetch("/health").contains("\"true\"");
    }

    /// A new cluster can record 3.0 as its version for some seconds. A snapshot from then is tested without its hash.
    private boolean hasClusterVersion() {
        return fetch("/version").matches("(?s).*\"etcdcluster\":\"3\\.[1-9].*");
    }

    private String fetch(String path) {
        try {
            var connection = URI.create(url() + path).toURL().openConnection();
            connection.setReadTimeout(Math.toIntExact(Await.DEADLINE.toMillis()));
            try (var answer = connection.getInputStream()) {
                return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException _) {
            return "";
        }
    }

    /// Starts again with an empty disk, under the same ids.
    public void wipe() throws IOException {
        close();
        process = start();
    }

    public String ctl(String... words) throws IOException {
        return tried(words).orElseThrow(() -> new IOException("etcdctl failed: " + String.join(" ", words)));
    }

    /// Returns what etcdctl prints, if it succeeds.
    public Optional<String> tried(String... words) throws IOException {
        var command = new ArrayList<>(List.of(EtcdBinary.etcdctl().toString(), "--endpoints=" + url()));
        var within = Await.DEADLINE.toSeconds() + "s";
        command.addAll(List.of("--dial-timeout=" + within, "--command-timeout=" + within));
        command.addAll(List.of(words));
        var call = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var out = call.getInputStream()) {
            var said = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            return call.onExit().join().exitValue() == 0 ? Optional.of(said) : Optional.empty();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
