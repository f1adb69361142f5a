package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What is read of the logs of a cluster without quorum.
@Tag("slow")
final class StoppedWalReaderTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);

    @Test
    void a_member_that_systemd_starts_again_between_the_look_and_the_reading_of_its_log_is_seen_to_run()
            throws InterruptedException {
        cluster.breakEtcd(1);
        List.of(1, 2, 3).forEach(cluster::kill);
        cluster.revive(1);
        var clusterPorts = new ReadOnlyCluster(cluster.inventory(List.of()), cluster, cluster);
        var seen = new Observer(clock).observe(clusterPorts, Purpose.DECISION);
        var host = new Address("10.0.1.1");
        assertThat(seen.unit(host)).get().matches(HostView.UnitFacts::crashLoops);
        assertThat(new StoppedWalReader(new Restarting(cluster))
                        .addWalEnds(seen)
                        .unit(host))
                .get()
                .matches(HostView.UnitFacts::running);
    }

    /// Brings etcd up just before each read of its log.
    private record Restarting(SimulatedCluster cluster) implements ForwardingHosts {
        @Override
        public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
            cluster.repairEtcd(1);
            return cluster.readWal(host, dataDirectory, deadline);
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }
    }
}
