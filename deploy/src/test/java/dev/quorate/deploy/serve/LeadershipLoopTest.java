package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.store.LeaderElection;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A bot that cannot begin to lead must not keep the others from leading.
@Tag("slow")
@Tag("programs")
final class LeadershipLoopTest {
    @TempDir
    Path folder;

    @Test
    void a_bot_that_finds_a_changed_record_gives_the_lease_back() throws Exception {
        try (var database = PostgresServer.in(folder)) {
            var configuration = configuration(database);
            var clock = new SystemClock();
            try (var other = new LeaderElection((StoreSettings.Postgresql) configuration.store(), clock)) {
                database.sql("insert into run values ('forged', 1, 'lab', 'console:ops', '', '')");
                ClusterConnector none = _ -> {
                    throw new IllegalStateException("no turn is to begin");
                };
                var leadership = ServeParts.loop(configuration, none, clock, () -> {});
                assertThatThrownBy(leadership::run)
                        .isInstanceOf(StartupException.class)
                        .hasMessageContaining("run forged has no proposal");
                assertThat(other.tryToLead()).isPresent();
            }
        }
    }

    /// The lease is free while this bot pauses; after the pause this bot would be the first to try for it.
    @Test
    void a_bot_whose_turn_fails_as_it_begins_gives_the_lease_back_before_it_pauses() throws Exception {
        try (var database = PostgresServer.in(folder)) {
            var configuration = configuration(database);
            try (var other = new LeaderElection((StoreSettings.Postgresql) configuration.store(), new SystemClock())) {
                var clock = new PausingClock();
                var leadership = ServeParts.loop(configuration, LeadershipLoopTest::simulated, clock, () -> {
                    clock.watched = Optional.of(Thread.currentThread());
                    throw new StoreException("the store did not answer in time");
                });
                var led = new AtomicBoolean();
                clock.pausing = () -> {
                    led.set(other.tryToLead().isPresent());
                    leadership.stop();
                };
                leadership.run();
                assertThat(led).isTrue();
            }
        }
    }

    private static ClusterConnector.OpenPorts simulated(ClusterSettings settings) {
        var cluster = new SimulatedCluster(settings.inventory().name(), 3, new SystemClock());
        return new ClusterConnector.OpenPorts(cluster, cluster, List.of());
    }

    private Configuration configuration(PostgresServer database) {
        var own = ConfigurationFolder.in(folder);
        own.write(ConfigurationFolder.CONSOLE_ONLY
                .replace("127.0.0.1:1", "10.0.1.1:2379")
                .replace(
                        "store: sqlite:quorate.db",
                        "store: " + database.url()
                                + "\n"
                                + "store-password-file: etcd-password\n"
                                + "store-key-file: store-key\n"
                                + "store-folder: .\n"
                                + "store-lease: 5m"));
        return ConfigurationFile.read(own.file());
    }

    /// A real clock that notifies the test when the watched thread is about to pause.
    private static final class PausingClock implements Clock {
        private final Clock real = new SystemClock();
        private volatile Optional<Thread> watched = Optional.empty();
        private volatile Runnable pausing = () -> {};

        @Override
        public Instant now() {
            return real.now();
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            if (watched.filter(Thread.currentThread()::equals).isPresent()) {
                pausing.run();
            } else {
                real.pause(time);
            }
        }
    }
}
