package dev.quorate.deploy.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the paths, other than a host's journal, by which a secret could reach a card, a record or a log.
final class NothingSecretTest {
    private static final Url ENDPOINT = Url.parse("http://10.0.1.1:2379").orElseThrow();
    private static final String SHA256 = "ada39267f9372b24a6bc3908143517b5ff3b9cfc619d1193f6ee3d33bac8f5c2";

    @TempDir
    private Path folder;

    @Test
    void every_secret_that_the_configuration_names_is_known() {
        var files = ConfigurationFolder.in(folder);
        files.write(ConfigurationFolder.WHOLE);
        var read = ConfigurationFile.read(files.file());
        var redaction = ClusterWiring.of(read, new SystemClock()).redaction();
        for (var name : List.of("bot.key", "etcd-password", "id_ed25519", "slack-bot", "slack-app", "discord-token")) {
            assertThat(redaction.redactLine("it is <secret of " + name + ">")).matches("it is <\\[redacted:own:....]>");
        }
    }

    @Test
    void what_etcd_says_is_hidden_before_anybody_sees_it() {
        var redaction = new Redactor();
        redaction.addSecrets(List.of("hunter2"));
        var etcd = new RedactingEtcd(new Talkative("it knows hunter2 and http://root:pw@10.0.1.1:2379"), redaction);
        var deadline = Duration.ofSeconds(1);
        var call = new EtcdCall.Save("a.db");
        assertThat(List.of(
                        etcd.observe(ENDPOINT, deadline).toString(),
                        etcd.call(call, ENDPOINT, deadline).toString()))
                .noneMatch(text -> text.contains("hunter2") || text.contains("root:pw"));
    }

    @Test
    void our_own_log_hides_secrets_also_in_exceptions_and_keeps_hashes() throws Exception {
        var redaction = new Redactor();
        redaction.addSecrets(List.of("hunter2"));
        var context = new LoggerContext();
        context.putObject(Redactor.class.getName(), redaction);
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(LogRedactor.class.getResource("/logback.xml"));
        var logger = context.getLogger("dev.quorate.x");
        var event = new LoggingEvent(
                "x",
                logger,
                Level.ERROR,
                "token=abcdefgh and 17:" + SHA256,
                new IllegalStateException("hunter2 is wrong"),
                new Object[0]);
        var appender =
                (ConsoleAppender<ILoggingEvent>) context.getLogger("ROOT").getAppender("stderr");
        assertThat(new String(appender.getEncoder().encode(event), StandardCharsets.UTF_8))
                .contains("token=[redacted]", "17:" + SHA256, "[redacted:own:")
                .doesNotContain("abcdefgh", "hunter2");
    }

    /// An etcd that leaks a secret in every response.
    private record Talkative(String words) implements ForwardingEtcd {
        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            return EndpointView.Silent.of(
                    endpoint, new Evidence(Instant.EPOCH, "x", Duration.ZERO), Silence.OTHER, words);
        }

        @Override
        public DataHash readHash(Url endpoint, long revision, Duration deadline) {
            return new DataHash.Failed(words);
        }

        @Override
        public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
            return Optional.empty();
        }

        @Override
        public Optional<StoredChange> readLastChange(Snapshot snapshot) {
            return Optional.empty();
        }

        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            return new CallOutcome.Refused(words);
        }

        @Override
        public List<Snapshot> listSnapshots() {
            return List.of();
        }

        @Override
        public EtcdPort etcd() {
            throw new UnsupportedOperationException("nothing else is asked here");
        }
    }
}
