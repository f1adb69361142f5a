package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FirstLookTest {
    @TempDir
    Path folder;

    @Test
    void a_look_that_breaks_does_not_keep_the_bot_from_its_start() throws Exception {
        var own = ConfigurationFolder.in(folder);
        own.write(ConfigurationFolder.CONSOLE_ONLY.replace("127.0.0.1:1", "10.0.1.1:2379"));
        var configuration = ConfigurationFile.read(own.file());
        var clock = new SystemClock();
        var etcd = new SimulatedCluster(new ClusterName("lab"), 1, clock);
        var store = ServeParts.openSqlite(configuration);
        var bot = ServeParts.bot(
                configuration,
                store,
                _ -> new ClusterConnector.OpenPorts(etcd, new BreakingHosts(etcd), List.of()),
                clock);
        bot.start(() -> {});
        assertThat(Files.exists(folder.resolve("chat.sock"))).isTrue();
        assertThat(bot.stop(Await.DEADLINE)).isTrue();
    }

    private record BreakingHosts(HostPort hosts) implements ForwardingHosts {
        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            throw new IllegalArgumentException("nobody had thought of this answer");
        }
    }
}
