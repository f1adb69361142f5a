package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.HostNames;
import dev.quorate.core.observe.access.RecentTimeouts;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.ForwardingHostReader;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps observations from waiting for a silent host that is no member, such as one that a recovery was told is
/// lost. Such a host stays in the configuration for a while, and must be noticed if it returns with its old data. So
/// it is polled in the background, for as long as the cluster has a quorum without it and it shows no life.
public final class RemovedHostPoller {
    /// These polls may go on for weeks. A return is noticed this much later at most.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /// A read that fails sooner, as with an unknown name, delays nobody.
    private static final Duration MIN_WAIT = Duration.ofMillis(500);

    private final ClusterReader cluster;
    private final AbsentHostPoller polls;
    private final Set<Address> polled = new HashSet<>();
    private boolean isClosed;

    public RemovedHostPoller(ClusterReader cluster, Clock clock) {
        this.cluster = cluster;
        polls = new AbsentHostPoller(cluster, clock, POLL_INTERVAL);
    }

    /// Returns a reader that takes the results of the polls. At the first sign of life, all its reads are direct.
    public ClusterReader reader() {
        return new NotingReader(() -> polls.areAllDead() ? polls : cluster);
    }

    /// Returns a reader for a run that depends on the silence of hosts, and needs fresher results.
    public ClusterReader directReader() {
        return new NotingReader(() -> cluster);
    }

    private synchronized void updatePolls(ClusterState seen) {
        if (!polls.areAllDead() || !polled.stream().allMatch(host -> isSilentNonMember(host, seen))) {
            // This observation may have the last result of a poll, so only the next one starts new polls.
            stopPolling();
        } else if (!isClosed) {
            listAwaitedInVain(seen)
                    .filter(host -> isSilentNonMember(host, seen))
                    .forEach(polled::add);
            polls.startPolling(List.copyOf(polled), seen);
        }
    }

    private static Stream<Address> listAwaitedInVain(ClusterState seen) {
        return Stream.concat(
                seen.endpoints().stream()
                        .filter(view -> TimeoutPolicy.isDeadEndpoint(view) && tookLong(view.evidence()))
                        .map(view -> view.endpoint().address()),
                seen.hosts().stream()
                        .filter(view -> TimeoutPolicy.isUnreachable(view) && tookLong(view.evidence()))
                        .map(HostView::address));
    }

    private static boolean tookLong(Evidence read) {
        return read.took().compareTo(MIN_WAIT) >= 0;
    }

    /// The pods of a StatefulSet come back under their names, and Kubernetes tells at once which are gone.
    private boolean isSilentNonMember(Address host, ClusterState seen) {
        return !cluster.inventory().isStatefulSet()
                && ClusterHealth.of(seen).isKnownNonMember(host)
                && seen.endpoints().stream()
                        .filter(view -> view.endpoint().address().equals(host))
                        .allMatch(TimeoutPolicy::isDeadEndpoint);
    }

    private void stopPolling() {
        polls.stopPolling();
        polled.clear();
    }

    public synchronized void close() {
        isClosed = true;
        stopPolling();
    }

    private final class NotingReader implements ClusterReader {
        private final Supplier<ClusterReader> source;

        NotingReader(Supplier<ClusterReader> source) {
            this.source = source;
        }

        @Override
        public void noteObservation(ClusterState seen) {
            updatePolls(seen);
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
            return (ForwardingEtcdReader) () -> source.get().etcd();
        }

        @Override
        public HostReader hosts() {
            return (ForwardingHostReader) () -> source.get().hosts();
        }
    }
}
