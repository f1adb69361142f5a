package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A stopped member is behind the cluster. Whether it is an older state of it takes two questions.
final class StoredDataReaderTest {
    private static final Address DOWN = new Address("10.0.1.3");

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);

    /// The key is there in each case. The files are read after the cluster, as always on a real clock.
    @ParameterizedTest(name = "the logs say {0} and {1}")
    @CsvSource({"NO, NO, true", "UNKNOWN, NO, true", "YES, YES, false", "UNKNOWN, UNKNOWN, false"})
    void a_last_write_that_the_logs_of_the_others_contradict_is_data_that_the_cluster_lacks(
            Shared first, Shared second, boolean lacking) throws InterruptedException {
        cluster.write();
        cluster.kill(3);
        cluster.write();
        var clusterPorts = new ReadOnlyCluster(
                cluster.inventory(List.of()),
                new HasEveryKey(cluster),
                new Hosts(cluster, new ArrayDeque<>(List.of(first, second))));
        var looked = new Observer(clock).observe(clusterPorts, Purpose.DECISION);
        clock.pause(Duration.ofSeconds(1));

        var seen = new StoredDataReader(clusterPorts, clock).addStoredData(looked);

        assertThat(new Copies(seen, (ClusterHealth.Clear) ClusterHealth.of(seen)).standing(DOWN))
                .isInstanceOf(lacking ? Copies.Apart.class : Copies.Covered.class);
    }

    private record HasEveryKey(EtcdPort etcd) implements ForwardingEtcd {
        @Override
        @SuppressWarnings("unchecked")
        public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
            return Optional.of((T) Shared.YES);
        }
    }

    /// The stopped member's last write changed an old key.
    private record Hosts(SimulatedCluster cluster, Deque<Shared> logs) implements ForwardingHosts {
        @Override
        public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
            var read = (WalResult.Read) cluster.readWal(host, dataDirectory, deadline);
            var stored = read.database().orElseThrow();
            var update = stored.newest()
                    .map(change -> new StoredChange(change.key(), change.revision(), 1, new TreeMap<>()));
            return new WalResult.Read(
                    read.end(),
                    Optional.of(DatabaseEnd.of(stored.revision(), stored.index())
                            .withNewest(update)
                            .withLastWrite(Optional.of(new LogEntry(2, stored.index(), 7)))),
                    Optional.empty());
        }

        @Override
        public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
            return logs.remove();
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }
    }
}
