package dev.quorate.deploy.lab;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The product: `deploy/quorate serve` and its chat, with a configuration, a store and a socket in a folder
/// of their own, for the cluster of the lab.
final class LabBot implements AutoCloseable {
    private final Path folder;
    private final boolean isAsShipped;
    private Program serving;

    private LabBot(Path folder, boolean isAsShipped) throws InterruptedException {
        this.folder = folder;
        this.isAsShipped = isAsShipped;
        this.serving = serve();
    }

    /// Writes a configuration and starts; `edits` are replacements in its text. It has neither a watch nor snapshots,
    /// for a test that counts the bot's calls or messages, or places a fault between them.
    static LabBot in(Path folder, Map<String, String> edits) throws InterruptedException {
        configure(folder, edits);
        return new LabBot(folder, false);
    }

    /// Starts a bot with the lab's own configuration, for its actual hosts, certificates and members. It
    /// has the settings of `quorate init`, and no etcd programs.
    static LabBot ofTheLab() throws InterruptedException {
        return new LabBot(Lab.STATE, true);
    }

    static Path configure(Path folder, Map<String, String> edits) {
        var text = """
            store: sqlite:quorate.db
            clusters:
              lab:
                endpoints: ["http://10.0.1.1:2379", "http://10.0.1.2:2379", "http://10.0.1.3:2379"]
                ssh: {user: core, key: %1$s/id_ed25519, known-hosts: %1$s/known_hosts}
                rooms: ["console:ops"]
            people:
              alice: {unix: alice, groups: [etcd-oncall]}
              bob: {unix: bob, groups: [etcd-oncall]}
              carol: {unix: carol, groups: [etcd-oncall]}
            chats:
              console: {socket: chat.sock, allow-as: true}
            """.formatted(Lab.STATE);
        for (var edit : edits.entrySet()) {
            if (!text.contains(edit.getKey())) {
                throw new AssertionError("the configuration has no " + edit.getKey());
            }
            text = text.replace(edit.getKey(), edit.getValue());
        }
        try {
            return Files.writeString(folder.resolve("quorate.yaml"), text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /// The program from this build, called as from a shell.
    static Program quorate(String... words) {
        return quorateThrough(List.of(), words);
    }

    private static Program quorateThrough(List<String> launcher, String... words) {
        var call = new ArrayList<>(launcher);
        call.add(Lab.checkout().resolve("deploy/quorate").toString());
        call.addAll(Arrays.asList(words));
        return Program.start(
                Map.of("XDG_CACHE_HOME", classes().toString(), "QUORATE_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1"),
                call);
    }

    private static Path classes() {
        return Lab.checkout().resolve("deploy/target/lab-classes");
    }

    Path store() {
        return folder.resolve("quorate.db");
    }

    Path socket() {
        return folder.resolve("chat.sock");
    }

    /// SIGKILL.
    void kill() throws InterruptedException {
        serving.kill();
    }

    /// Sends a signal such as `STOP`, unless the bot has ended.
    void signal(String name) throws InterruptedException {
        if (serving.isRunning()) {
            var _ = Program.run(Map.of(), Await.DEADLINE, "sh", "-c", "kill -s " + name + " " + serving.pid());
        }
    }

    /// Sends SIGTERM and returns the bot's output up to its exit.
    Ended terminate() throws InterruptedException {
        serving.terminate();
        return serving.end();
    }

    /// Limits each file to this many bytes, so that the record cannot grow.
    void mayWriteUpTo(long bytes) throws InterruptedException {
        serving.mayWriteUpTo(bytes);
    }

    /// Waits until the bot exits on its own.
    Ended end() throws InterruptedException {
        return serving.end();
    }

    /// Starts again; returns when it is ready.
    void restart() throws InterruptedException {
        serving.close();
        serving = serve();
    }

    private Program serve() throws InterruptedException {
        var asShipped = Lab.checkout().resolve("deploy/testbed/as-shipped").toString();
        var program =
                quorateThrough(isAsShipped ? List.of(asShipped, config()) : List.of(), "serve", "--config", config());
        Await.until("a bot that is ready", () -> {
            if (!program.isRunning()) {
                throw new AssertionError("the bot has ended: " + program.complaints());
            }
            return program.complaints().stream().anyMatch(line -> line.contains(" ready, "));
        });
        return program;
    }

    /// Sends one command as this person, and returns the chat's JSON output once it has finished.
    Ended says(String person, String command, String... options) throws InterruptedException {
        try (var chat = saying(person, command, options)) {
            return chat.end();
        }
    }

    Program saying(String person, String command, String... options) {
        var call = new ArrayList<>(List.of("chat", "--config", config(), "--as", person, "-c", command, "--json"));
        call.addAll(Arrays.asList(options));
        return quorate(call.toArray(String[]::new));
    }

    /// Asks for the member on host 2 to be replaced; the plan's digest as people type it.
    String asked() throws InterruptedException {
        return asked("replace member 10.0.1.2 because its disk is gone");
    }

    String asked(String ask) throws InterruptedException {
        return says("alice", ask, "--no-wait")
                .requireSuccess()
                .only("plan")
                .path("plan")
                .asText();
    }

    /// Detects a stack trace line, which a user must never have to read.
    static boolean isOfAStackTrace(String line) {
        return line.startsWith("\tat ") || line.contains("Exception");
    }

    /// What it has written to its own log since its latest start.
    List<String> log() {
        return serving.complaints();
    }

    String config() {
        return folder.resolve("quorate.yaml").toString();
    }

    @Override
    public void close() {
        serving.close();
    }
}
