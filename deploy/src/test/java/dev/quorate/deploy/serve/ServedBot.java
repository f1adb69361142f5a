package dev.quorate.deploy.serve;

import dev.quorate.chat.console.ListenException;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/// A bot as `quorate serve` makes it, one of several on a database, in this process and with a rehearsal cluster
/// behind its fences.
final class ServedBot implements AutoCloseable {
    private final ConfigurationFolder folder;
    private final AtomicInteger leadership = new AtomicInteger();
    private final LeadershipLoop served;
    private final Thread serving;

    /// - `lease`: as the configuration has it
    /// - `rooms` of the cluster, and `chats` beside the console, as YAML
    record Choices(String lease, String rooms, String chats) {}

    ServedBot(Path own, PostgresServer database, Choices choices, EtcdPort etcd, HostPort hosts) {
        this(folder(own), database, choices, etcd, hosts);
    }

    /// Creates a bot with the specific secrets in `folder`.
    ServedBot(ConfigurationFolder folder, PostgresServer database, Choices choices, EtcdPort etcd, HostPort hosts) {
        this(folder, database.url(), choices, _ -> new ClusterConnector.OpenPorts(etcd, hosts, List.of()));
    }

    /// Creates a bot that gets its cluster from `clusterConnector` when it begins to lead.
    ServedBot(ConfigurationFolder folder, String store, Choices choices, ClusterConnector clusterConnector) {
        this(configure(folder, store, choices), clusterConnector);
    }

    private static ConfigurationFolder configure(ConfigurationFolder folder, String store, Choices choices) {
        folder.write("""
            store: %s
            store-password-file: etcd-password
            store-key-file: store-key
            store-folder: .
            store-lease: %s
            clusters:
              lab:
                endpoints: ["http://10.0.1.1:2379", "http://10.0.1.2:2379", "http://10.0.1.3:2379"]
                ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}
                rooms: [%s]
            people:
              alice: {slack: U0ALICE01, unix: alice, groups: [etcd-oncall]}
              bob: {slack: U0BOB0001, unix: bob, groups: [etcd-oncall]}
            chats:
              console: {socket: chat.sock, allow-as: true}
            %s\
            """.formatted(store, choices.lease(), choices.rooms(), choices.chats()));
        return folder;
    }

    /// Creates a bot with the configuration that `folder` has.
    ServedBot(ConfigurationFolder folder, ClusterConnector clusterConnector) {
        this.folder = folder;
        var configuration = ConfigurationFile.read(folder.file());
        served = ServeParts.loop(configuration, clusterConnector, new SystemClock(), leadership::incrementAndGet);
        serving = Thread.ofPlatform().name("served bot").start(this::serve);
    }

    static ConfigurationFolder folder(Path own) {
        try {
            return ConfigurationFolder.in(Files.createDirectories(own));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void serve() {
        try {
            served.run();
        } catch (ListenException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// How often it has begun to lead.
    int leadership() {
        return leadership.get();
    }

    /// Stops the bot from another thread, as a signal does.
    void end() {
        served.stop();
    }

    /// Returns whether the bot is waiting for its work in progress to finish.
    boolean isParking() {
        return Arrays.stream(serving.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("parkRunsForShutdown")
                        && frame.getClassName().equals(Engine.class.getName()));
    }

    boolean hasConsole() {
        return Files.exists(folder.folder().resolve("chat.sock"));
    }

    /// Types at the bot's console; the call ends when the command is finished.
    Said says(String person, String words, String... options) {
        var out = new ByteArrayOutputStream();
        var said = new Said(out, new PrintStream(out, true, StandardCharsets.UTF_8), new ArrayList<>());
        var call = new ArrayList<>(List.of(
                "chat",
                "--config",
                folder.file().toString(),
                "--as",
                person,
                "-c",
                words,
                "--timeout=" + Await.DEADLINE.toSeconds()));
        call.addAll(List.of(options));
        said.run(call);
        return said;
    }

    /// What a call of `quorate chat` has printed so far, and its exit code once it has ended.
    record Said(ByteArrayOutputStream out, PrintStream stream, List<Integer> exits) {
        private void run(List<String> call) {
            Thread.ofPlatform().daemon().start(() -> {
                var exit = new Cli(stream, stream).run(call.toArray(String[]::new));
                synchronized (exits) {
                    exits.add(exit);
                }
            });
        }

        /// Waits for the condition. On a timeout, the error includes the output so far.
        void awaits(String sign, Callable<Boolean> seen) {
            try {
                Await.until(sign, seen);
            } catch (AssertionError e) {
                throw new AssertionError(e.getMessage() + "; so far: " + text(), e);
            }
        }

        String text() {
            return out.toString(StandardCharsets.UTF_8);
        }

        boolean hasEnded() {
            synchronized (exits) {
                return !exits.isEmpty();
            }
        }

        int exit() {
            synchronized (exits) {
                return exits.getFirst();
            }
        }
    }

    @Override
    public void close() {
        served.stop();
        serving.interrupt();
        try {
            if (!serving.join(Await.DEADLINE)) {
                throw new AssertionError("the bot did not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
