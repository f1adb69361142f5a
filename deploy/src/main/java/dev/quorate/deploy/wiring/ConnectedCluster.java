package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.RefusingMajority;
import dev.quorate.core.observe.access.KnownMembers;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.SnapshotReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A cluster and the connections that read it, under its configured names. `members` are where a bot last saw them.
public record ConnectedCluster(Inventory inventory, KnownMembers members, SnapshotReader etcd, HostReader hosts) {
    private static final Duration POD_WARM_UP_DEADLINE = Duration.ofSeconds(8);
    private static final Duration QUICK_WARM_UP_DEADLINE = Duration.ofMillis(1200);

    /// For a cluster that no bot has watched.
    public static ConnectedCluster of(Inventory inventory, SnapshotReader etcd, HostReader hosts) {
        return new ConnectedCluster(inventory, KnownMembers.atStart(inventory), etcd, hosts);
    }

    /// Reads each member's endpoint once, under its configured name.
    public ClusterState testEndpoints(Clock clock, Duration deadline) throws InterruptedException {
        return new Observer(clock)
                .observe(
                        withMembers(new ReadOnlyCluster(inventory, etcd, hosts)), new Purpose.ConnectionTest(deadline));
    }

    /// Reads the pods, and then each endpoint. A process's first port-forward and TLS handshake are slow, and must
    /// not be mistaken for a silent member.
    public ClusterState warmUpPods(Clock clock) throws InterruptedException {
        var _ = BatchRunner.mapThrottled(
                List.copyOf(inventory.hosts()), pod -> hosts.observe(pod, Optional.empty(), POD_WARM_UP_DEADLINE));
        var first = testEndpoints(clock, QUICK_WARM_UP_DEADLINE);
        var isLate = first.endpoints().stream().anyMatch(view -> view.isSilent(EndpointView.Silence.TIMEOUT));
        return isLate
                        && !RefusingMajority.isAmong(
                                first.endpoints(), first.endpoints().size())
                ? testPods(clock)
                : first;
    }

    /// Reads each endpoint once, with time for a first port-forward.
    public ClusterState testPods(Clock clock) throws InterruptedException {
        return testEndpoints(clock, POD_WARM_UP_DEADLINE);
    }

    /// The cluster under its members' names, as the engine observes it.
    public ReadOnlyCluster toPorts(DnsResolver resolver) {
        return withMembers(ReadOnlyCluster.of(inventory, etcd, hosts, resolver));
    }

    private ReadOnlyCluster withMembers(ReadOnlyCluster cluster) {
        cluster.names().members().restore(members);
        return cluster;
    }
}
