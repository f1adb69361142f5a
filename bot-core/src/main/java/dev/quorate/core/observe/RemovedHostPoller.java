package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.HostNames;
import dev.quorate.core.observe.access.RecentTimeouts;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.ForwardingHostReader;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Keeps observations from waiting for a silent host that is no member any more, such as one that a recovery was
/// told is lost. Such a host stays in the configuration for a while, and must be noticed if it returns with its old
/// data. So it is polled in the background, for as long as the cluster has a quorum without it and it shows no
/// life.
public final class RemovedHostPoller implements ClusterReader {
    /// These polls may go on for weeks.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// An endpoint that fails sooner, as with an unknown name, delays nobody.
    private static final Duration MIN_WAIT = Duration.ofMillis(500);

    private final ClusterReader cluster;
    private final AbsentHostPoller polls;
    private List<Address> polled = List.of();
    private boolean isClosed;

    public RemovedHostPoller(ClusterReader cluster, Clock clock) {
        this.cluster = cluster;
        polls = new AbsentHostPoller(cluster, clock, POLL_INTERVAL);
    }

    @Override
    public synchronized void noteObservation(ClusterState seen) {
        var removed = listSilentNonMembers(seen);
        if (!polls.areAllDead() || !listAddresses(removed.stream()).containsAll(polled)) {
            // This observation may have the last result of a poll, so only the next one starts new polls.
            stopPolling();
        } else if (!isClosed) {
            polled = listAddresses(removed.stream()
                    .filter(view -> polled.contains(view.endpoint().address())
                            || view.evidence().took().compareTo(MIN_WAIT) >= 0));
            polls.startPolling(polled, seen);
        }
    }

    /// The pods of a StatefulSet come back under their names, and Kubernetes tells at once which are gone.
    private List<EndpointView> listSilentNonMembers(ClusterState seen) {
        if (inventory().isStatefulSet() || !(seen.health() instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        return seen.endpoints().stream()
                .filter(TimeoutPolicy::isDeadEndpoint)
                .filter(view -> health.members().stream()
                        .noneMatch(member -> member.isAt(view.endpoint().address())))
                .toList();
    }

    private static List<Address> listAddresses(Stream<EndpointView> views) {
        return views.map(view -> view.endpoint().address()).toList();
    }

    private void stopPolling() {
        polls.stopPolling();
        polled = List.of();
    }

    public synchronized void close() {
        isClosed = true;
        stopPolling();
    }

    /// At the first sign of life, all reads are direct again.
    private ClusterReader chooseReader() {
        return polls.areAllDead() ? polls : cluster;
    }

    @Override
    public HostNames names() {
        return cluster.names();
    }

    @Override
    public RecentTimeouts silences() {
        return cluster.silences();
    }

    @Override
    public EtcdReader etcd() {
        return (ForwardingEtcdReader) () -> chooseReader().etcd();
    }

    @Override
    public HostReader hosts() {
        return (ForwardingHostReader) () -> chooseReader().hosts();
    }
}
