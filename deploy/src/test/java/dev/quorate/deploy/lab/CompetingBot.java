package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/// One of several `quorate serve` on one database, with a folder and a socket of its own. It leads or stands by.
final class CompetingBot implements AutoCloseable {
    private final String name;
    private final Path folder;
    private Program serving;

    private CompetingBot(String name, Path folder) {
        this.name = name;
        this.folder = folder;
        this.serving = serve();
    }

    static CompetingBot in(Path folder, String name, PostgresServer database) {
        try {
            var own = Files.createDirectory(folder.resolve(name));
            var password = Files.writeString(own.resolve("password"), PostgresServer.PASSWORD);
            Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
            var key = Files.writeString(own.resolve("store-key"), PostgresServer.KEY);
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
            LabBot.configure(
                    own,
                    Map.of(
                            "store: sqlite:quorate.db",
                            "store: " + database.url()
                                    + "\nstore-password-file: password\nstore-key-file: store-key"
                                    + "\nstore-folder: .\nstore-lease: 10s"));
            return new CompetingBot(name, own);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Program serve() {
        return LabBot.quorate("serve", "--config", config());
    }

    /// Returns whether its last log line about leadership says that it leads.
    boolean leads() {
        assertThat(serving.isRunning()).as("%s: %s", name, log()).isTrue();
        return log().stream()
                .filter(line ->
                        line.contains(" ready, ") || line.contains("is no longer the active bot") || isOfAStandby(line))
                .reduce((_, last) -> last)
                .filter(line -> line.contains(" ready, "))
                .isPresent();
    }

    boolean standsBy() {
        return log().stream().anyMatch(CompetingBot::isOfAStandby);
    }

    private static boolean isOfAStandby(String line) {
        return line.contains("standing by: ");
    }

    /// SIGSTOP.
    void freeze() throws InterruptedException {
        signal("STOP");
    }

    /// SIGCONT.
    void wake() throws InterruptedException {
        signal("CONT");
    }

    private void signal(String what) throws InterruptedException {
        try {
            var sent = new ProcessBuilder("kill", "-s", what, String.valueOf(serving.pid())).start();
            assertThat(sent.waitFor()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// SIGKILL.
    void kill() throws InterruptedException {
        serving.kill();
        serving.close();
    }

    void restart() {
        serving = serve();
    }

    /// Types one command at its console, without waiting for the outcome.
    Ended says(String person, String command) throws InterruptedException {
        try (var chat =
                LabBot.quorate("chat", "--config", config(), "--as", person, "-c", command, "--json", "--no-wait")) {
            return chat.end();
        }
    }

    /// Runs `record verify` with this bot's configuration.
    Ended verifies() throws InterruptedException {
        try (var verify = LabBot.quorate("record", "verify", "--config", config())) {
            return verify.end();
        }
    }

    List<String> log() {
        return serving.complaints();
    }

    private String config() {
        return folder.resolve("quorate.yaml").toString();
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        serving.close();
    }
}
