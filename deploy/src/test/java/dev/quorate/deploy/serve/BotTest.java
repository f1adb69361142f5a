package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.chat.console.ListenException;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.wiring.ClusterWiring;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.host.ssh.SshConnectionFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The whole bot in this process, with a cluster whose only endpoint is dead.
final class BotTest {
    @TempDir
    Path temporary;

    private ConfigurationFolder folder;

    @BeforeEach
    void a_folder() {
        folder = ConfigurationFolder.in(temporary);
        folder.write(ConfigurationFolder.CONSOLE_ONLY);
    }

    private Bot start() throws ListenException {
        var configuration = ConfigurationFile.read(folder.file());
        var bot = ServeParts.bot(
                configuration,
                ServeParts.openSqlite(configuration),
                new ClusterWiring(
                        temporary,
                        new SystemClock(),
                        new Redactor(),
                        new SharedEventLoops(),
                        new SshConnectionFactory(new SystemClock())),
                new SystemClock());
        bot.start(() -> {});
        return bot;
    }

    private String chat(int exit, String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var arguments = new ArrayList<>(
                List.of("chat", "--config", folder.file().toString(), "--timeout=" + Await.DEADLINE.toSeconds()));
        arguments.addAll(List.of(words));
        assertThat(new Cli(stream, stream).run(arguments.toArray(String[]::new)))
                .isEqualTo(exit);
        return out.toString(StandardCharsets.UTF_8);
    }

    /// The kernel tells the bot who connects, so a run without root can only see the refusal.
    private void assertOnlyRootSpeaksAs(String person, String... identity) {
        if ("root".equals(System.getProperty("user.name"))) {
            assertThat(chat(0, "--as", person, "-c", "whoami")).contains(identity);
        } else {
            assertThat(chat(2, "--as", person, "-c", "whoami")).containsIgnoringCase("only root");
        }
    }

    @Test
    void a_bot_starts_beside_a_dead_cluster_answers_and_stops() throws ListenException {
        var bot = start();
        assertThat(chat(0, "-c", "help all")).contains("replace member");
        assertThat(chat(1, "-c", "health")).contains("127.0.0.1:1 is down");
        assertThat(bot.stop(Await.DEADLINE)).isTrue();
        assertThat(temporary.resolve("chat.sock")).doesNotExist();
    }

    @Test
    void after_a_stop_the_store_and_the_socket_are_free_for_the_next() throws ListenException {
        assertThat(start().stop(Await.DEADLINE)).isTrue();
        assertThat(start().stop(Await.DEADLINE)).isTrue();
    }

    @Test
    void speaking_as_others_is_announced_in_the_rooms() throws ListenException {
        folder.write(
                ConfigurationFolder.CONSOLE_ONLY.replace("{socket: chat.sock}", "{socket: chat.sock, allow-as: true}"));
        var bot = start();
        assertOnlyRootSpeaksAs("alice", "alice");
        assertThat(bot.stop(Await.DEADLINE)).isTrue();
    }

    @Test
    void as_takes_a_persons_name() throws ListenException {
        folder.write(ConfigurationFolder.CONSOLE_ONLY
                .replace("{socket: chat.sock}", "{socket: chat.sock, allow-as: true}")
                .replace("alice: {unix: alice,", "alice.smith: {unix: asmith,"));
        var bot = start();
        assertOnlyRootSpeaksAs("alice.smith", "unix:asmith", "alice.smith");
        assertOnlyRootSpeaksAs("asmith", "alice.smith");
        assertThat(bot.stop(Await.DEADLINE)).isTrue();
    }

    @Test
    void a_second_bot_is_refused_and_the_first_goes_on() throws ListenException {
        var bot = start();
        assertThatThrownBy(this::start).isInstanceOf(StoreException.class).hasMessageContaining("another Quorate");
        assertThat(chat(0, "-c", "help all")).contains("replace member");
        assertThat(bot.stop(Await.DEADLINE)).isTrue();
    }

    @Test
    void a_socket_that_cannot_be_opened_leaves_nothing_open() throws IOException, ListenException {
        Files.writeString(temporary.resolve("chat.sock"), "in the way");
        assertThatThrownBy(this::start).isInstanceOf(ListenException.class).hasMessageContaining("not a socket");
        Files.delete(temporary.resolve("chat.sock"));
        assertThat(start().stop(Await.DEADLINE)).isTrue();
    }
}
