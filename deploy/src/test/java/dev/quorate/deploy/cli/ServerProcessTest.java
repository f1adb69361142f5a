package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.Main;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.wiring.SnapshotWiring;
import dev.quorate.store.SqliteAuditRecord;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate serve` as a process of its own, ended by signals.
@Tag("slow")
@Tag("programs")
final class ServerProcessTest {
    @TempDir
    Path temporary;

    private Process bot;

    @BeforeEach
    void a_bot() throws IOException {
        var folder = ConfigurationFolder.in(temporary);
        folder.write(ConfigurationFolder.CONSOLE_ONLY);
        bot = serve(folder.file());
    }

    @AfterEach
    void end() {
        bot.destroyForcibly();
    }

    private static Process serve(Path config) throws IOException {
        return serve(config, System.getProperty("java.class.path"));
    }

    private static Process serve(Path config, String classPath) throws IOException {
        return command(config, classPath).start();
    }

    private static ProcessBuilder command(Path config, String classPath) {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        LongDeadlines.jvmOption(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load:file=" + config.resolveSibling("classes.log") + "::filecount=0",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Dlogback.configurationFile=" + Main.class.getResource("/logback.xml"),
                        "-cp",
                        classPath,
                        Main.class.getName(),
                        "serve",
                        "--config",
                        config.toString())
                .redirectErrorStream(true);
    }

    /// Everything that the bot prints up to a line with these words.
    private static List<String> linesUntil(BufferedReader reader, String words) throws IOException {
        var lines = new ArrayList<String>();
        for (var line = reader.readLine(); line != null; line = reader.readLine()) {
            lines.add(line);
            if (line.contains(words)) {
                return lines;
            }
        }
        return lines;
    }

    /// A bot that reaches one of its time limits for stopping ends with another line.
    @Test
    void it_says_when_it_is_ready_and_a_signal_ends_it_with_0_and_cuts_nothing_off()
            throws IOException, InterruptedException {
        try (var reader = bot.inputReader()) {
            assertThat(linesUntil(reader, "ready,").getLast())
                    .contains(" INFO  ServerProcess - quorate ")
                    .endsWith(" ready, 1 cluster, console at " + temporary.resolve("chat.sock"));
            assertThat(bot.toHandle().destroy()).isTrue();
            assertThat(Await.exitCode("the end of the bot", bot)).isZero();
            assertThat(linesUntil(reader, "ServerProcess - stopped").getLast()).endsWith("LeadershipLoop - stopped");
        }
        assertThat(ServerProcess.STOP_DEADLINE).as("the last of those limits").isLessThan(Duration.ofSeconds(20));
        assertThat(temporary.resolve("chat.sock")).doesNotExist();
        assertThat(Files.readAllLines(temporary.resolve("classes.log")))
                .as("a bot without S3 loads nothing of AWS's SDK")
                .anyMatch(line -> line.contains(SnapshotWiring.class.getName()))
                .noneMatch(line -> line.contains("software.amazon"));
    }

    @Tag("long")
    @Tag("packages")
    @Test
    void a_reload_that_cannot_be_applied_leaves_the_bot_as_it_was() throws IOException, InterruptedException {
        var folder = ConfigurationFolder.in(temporary);
        try (var reader = bot.inputReader()) {
            linesUntil(reader, "ready,");
            reload(folder, ConfigurationFolder.CONSOLE_ONLY.replace("chat.sock", "other.sock"));
            assertThat(linesUntil(reader, "ready,").getLast()).endsWith("other.sock");
            reload(folder, "store: []");
            assertThat(linesUntil(reader, "not reloaded").getLast()).contains("store: expected a single value");
            reload(folder, ConfigurationFolder.CONSOLE_ONLY.replace("chat.sock", "quorate.yaml/chat.sock"));
            assertThat(linesUntil(reader, "ready,").getLast()).endsWith("other.sock");
        }
    }

    @Tag("long")
    @Tag("packages")
    @Test
    void a_reload_that_is_not_applied_fails_and_status_says_so_until_one_is() throws IOException {
        var folder = ConfigurationFolder.in(temporary);
        var good = ConfigurationFolder.CONSOLE_ONLY;
        try (var reader = bot.inputReader()) {
            linesUntil(reader, "ready,");
            for (var wrong : Map.of(
                            good.replace("quorate.db", "elsewhere/other.db"),
                            "`store` has changed",
                            good.replace("chat.sock", "quorate.yaml/chat.sock"),
                            "I cannot open a socket",
                            good + "colour: red\n",
                            ": colour")
                    .entrySet()) {
                folder.write(wrong.getKey());
                assertThat(quorate(1, "reload", "--config", folder.file().toString()))
                        .contains(wrong.getValue());
                assertThat(status()).contains("My configuration was not reloaded", wrong.getValue());
            }

            folder.write(good);
            quorate(0, "reload", "--config", folder.file().toString());
            assertThat(status()).doesNotContain("not reloaded");
        }
    }

    private String status() {
        return quorate(0, "chat", "--socket", temporary.resolve("chat.sock").toString(), "-c", "status");
    }

    private static String quorate(int exit, String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertThat(new Cli(stream, stream).run(words)).as("%s", out).isEqualTo(exit);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Tag("long")
    @Tag("packages")
    @Test
    void a_bot_that_was_started_under_nohup_reloads_too() throws IOException, InterruptedException {
        bot.destroyForcibly();
        var folder = ConfigurationFolder.in(Files.createDirectory(temporary.resolve("nohup")));
        var command = command(folder.write(ConfigurationFolder.CONSOLE_ONLY), System.getProperty("java.class.path"));
        command.command().addFirst("nohup");
        bot = command.start();
        try (var reader = bot.inputReader()) {
            linesUntil(reader, "ready,");
            reload(folder, ConfigurationFolder.CONSOLE_ONLY.replace("chat.sock", "other.sock"));
            assertThat(linesUntil(reader, "ready,").getLast()).endsWith("other.sock");
        }
    }

    private void reload(ConfigurationFolder folder, String text) throws IOException, InterruptedException {
        folder.write(text);
        assertThat(new ProcessBuilder("sh", "-c", "kill -HUP " + bot.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void nothing_is_run_on_a_record_that_was_changed() throws IOException, InterruptedException, SQLException {
        bot.destroyForcibly();
        var folder = Files.createDirectory(temporary.resolve("changed"));
        var config = ConfigurationFolder.in(folder).write(ConfigurationFolder.CONSOLE_ONLY);
        var file = folder.resolve("quorate.db");
        try (var journal = SqliteAuditRecord.open(file)) {
            var run = new RunId("20261122-021140-7f3a91c2");
            journal.append(run, 0, Instant.EPOCH, new EventSamples(1).proposed());
            journal.append(run, 1, Instant.EPOCH, new RunEvent.StopAsked("grace", ""));
        }
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.execute("drop trigger run_event_stays");
            statement.execute("update run_event set body = replace(body, 'grace', 'alice') where sequence = 2");
        }
        var refused = serve(config);
        try (var reader = refused.inputReader()) {
            assertThat(linesUntil(reader, "no such line").getLast())
                    .contains("the record does not match its hashes, so the bot will not start: event 2 of")
                    .contains("was changed after it was written");
            assertThat(Await.exitCode("the end of the bot", refused)).isEqualTo(1);
        } finally {
            refused.destroyForcibly();
        }
    }

    /// A missing library or a lack of memory throws a Java Error, and systemd relies on the exit code.
    @Tag("long")
    @Tag("packages")
    @Test
    void a_start_that_ends_with_an_error_of_java_does_not_exit_with_0() throws IOException, InterruptedException {
        bot.destroyForcibly();
        var folder = ConfigurationFolder.in(Files.createDirectory(temporary.resolve("incomplete")));
        var config = folder.write(ConfigurationFolder.CONSOLE_ONLY);
        var incomplete = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("sqlite-jdbc"))
                .collect(Collectors.joining(File.pathSeparator));
        var failed = serve(config, incomplete);
        try (var reader = failed.inputReader()) {
            assertThat(linesUntil(reader, "no such line").getLast()).contains("NoClassDefFoundError");
            assertThat(Await.exitCode("the end of the bot", failed)).isEqualTo(1);
        } finally {
            failed.destroyForcibly();
        }
    }

    @Tag("long")
    @Tag("packages")
    @Test
    void every_line_of_its_log_is_an_event_of_its_own() throws IOException, InterruptedException {
        try (var reader = bot.inputReader()) {
            var lines = linesUntil(reader, "ready,");
            assertThat(bot.toHandle().destroy()).isTrue();
            lines.addAll(linesUntil(reader, "no such line"));
            assertThat(lines)
                    .hasSizeGreaterThan(2)
                    .allMatch(line -> line.matches(
                            "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z (INFO |WARN |ERROR) \\w+ - .*"));
        }
    }

    @Tag("long")
    @Tag("packages")
    @Test
    void ready_means_that_slack_has_the_bot() throws IOException, InterruptedException {
        bot.destroyForcibly();
        try (var slack = FakeSlack.start(new WallClock())) {
            var folder = ConfigurationFolder.in(Files.createDirectory(temporary.resolve("slack")));
            folder.put("slack-bot", FakeSlack.BOT_TOKEN, "rw-------");
            folder.put("slack-app", FakeSlack.APP_TOKEN, "rw-------");
            slack.faults().only("apps.connections.open");
            slack.faults().slowDown(1, 1);
            bot = serve(folder.write(ConfigurationFolder.CONSOLE_ONLY
                    + "  slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app, api-url: \""
                    + slack.apiUrl() + "\"}\n"));

            assertThat(linesUntil(bot.inputReader(), "ready,").getLast()).contains("ready,");
            assertThat(slack.openSockets()).isPositive();
        }
    }
}
