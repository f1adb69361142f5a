package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Url;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Polls absent hosts and their endpoints in the background, so that an observation through this reader gets their
/// latest timeout at once. Only silence is reused: whatever has answered a poll is asked directly again.
public final class AbsentHostPoller implements ClusterReader {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final ClusterReader cluster;
    private final Clock clock;
    private final Map<Url, Poll<EndpointView>> endpointPolls = new ConcurrentHashMap<>();
    private final Map<Address, Poll<HostView>> hostPolls = new ConcurrentHashMap<>();

    public AbsentHostPoller(ClusterReader cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /// Begins to poll those of these hosts that the observation has waited for in vain. Simulated time would race
    /// ahead with each poll, and a timeout costs nothing there.
    public void startPolling(List<Address> lost, ClusterState seen) {
        if (!clock.isRealTime()) {
            return;
        }
        for (var view : seen.hosts()) {
            var host = view.address();
            if (lost.contains(host) && TimeoutPolicy.isUnreachable(view)) {
                Supplier<HostView> read =
                        () -> cluster.hosts().observe(host, Optional.empty(), TimeoutPolicy.HOST_DEADLINE);
                hostPolls.computeIfAbsent(host, _ -> new Poll<>(view, read, TimeoutPolicy::isUnreachable));
            }
        }
        for (var view : seen.endpoints()) {
            var url = view.endpoint();
            if (lost.contains(url.address()) && isUnanswered(view)) {
                Supplier<EndpointView> read = () -> cluster.etcd().observe(url, TimeoutPolicy.ENDPOINT_DEADLINE);
                endpointPolls.computeIfAbsent(url, _ -> new Poll<>(view, read, AbsentHostPoller::isUnanswered));
            }
        }
    }

    /// A refusal counts too, because "no route to host" may take seconds to arrive.
    private static boolean isUnanswered(EndpointView view) {
        return view instanceof EndpointView.Silent;
    }

    public boolean isPolling() {
        return !hostPolls.isEmpty() || !endpointPolls.isEmpty();
    }

    /// Whether a host has answered since the polling began.
    public boolean hasAnyReturned() {
        return hostPolls.values().stream().anyMatch(poll -> poll.lastSilentView.isEmpty());
    }

    /// From now on, each observation waits for all hosts and endpoints.
    public void stopPolling() {
        hostPolls.values().forEach(Poll::stop);
        hostPolls.clear();
        endpointPolls.values().forEach(Poll::stop);
        endpointPolls.clear();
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
        return new ForwardingEtcdReader() {
            @Override
            public EtcdReader etcd() {
                return cluster.etcd();
            }

            @Override
            public EndpointView observe(Url endpoint, Duration deadline) {
                return Optional.ofNullable(endpointPolls.get(endpoint))
                        .flatMap(poll -> poll.lastSilentView)
                        .orElseGet(() -> cluster.etcd().observe(endpoint, deadline));
            }
        };
    }

    @Override
    public HostReader hosts() {
        return new ForwardingHostReader() {
            @Override
            public HostReader hosts() {
                return cluster.hosts();
            }

            @Override
            public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
                return Optional.ofNullable(hostPolls.get(host))
                        .flatMap(poll -> poll.lastSilentView)
                        .orElseGet(() -> cluster.hosts().observe(host, focus, deadline));
            }
        };
    }

    /// Repeats one read for as long as it meets silence.
    private final class Poll<V> {
        private final Thread thread;
        private volatile Optional<V> lastSilentView;
        private volatile boolean stopped;

        Poll(V first, Supplier<V> read, Predicate<V> isSilent) {
            lastSilentView = Optional.of(first);
            thread = Thread.ofVirtual().name("absent-host").start(() -> repeatWhileSilent(read, isSilent));
        }

        private void repeatWhileSilent(Supplier<V> read, Predicate<V> isSilent) {
            try {
                while (!stopped && lastSilentView.isPresent()) {
                    lastSilentView = Optional.of(read.get()).filter(isSilent);
                    clock.pause(POLL_INTERVAL);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                lastSilentView = Optional.empty();
            }
        }

        void stop() {
            stopped = true;
            thread.interrupt();
        }
    }
}
