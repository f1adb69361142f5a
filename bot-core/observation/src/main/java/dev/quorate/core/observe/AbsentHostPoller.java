package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.HostNames;
import dev.quorate.core.observe.access.RecentTimeouts;
import dev.quorate.core.observe.access.RecentTimeouts.ExpiringSet;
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
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Polls absent hosts and their endpoints in the background, so that an observation through this reader gets their
/// latest timeout at once. Only silence is reused: whatever has answered a poll is asked directly again.
public final class AbsentHostPoller implements ClusterReader {
    /// For a run, which depends on fresh results.
    public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final Duration WAIT_PAUSE = Duration.ofMillis(20);

    /// How much longer than its deadline a read may take.
    private static final Duration DEADLINE_SLACK = Duration.ofMillis(500);

    private final ClusterReader cluster;
    private final Clock clock;
    private final Duration interval;
    private final Map<Url, Poll<Url, EndpointView>> endpointPolls = new ConcurrentHashMap<>();
    private final Map<Address, Poll<Address, HostView>> hostPolls = new ConcurrentHashMap<>();
    private volatile Optional<Duration> endsAt = Optional.empty();

    public AbsentHostPoller(ClusterReader cluster, Clock clock, Duration interval) {
        this.cluster = cluster;
        this.clock = clock;
        this.interval = interval;
    }

    /// Begins to poll those of these hosts that the observation has waited for in vain. Simulated time would race
    /// ahead with each poll, and a timeout costs nothing there.
    public void startPolling(List<Address> lost, ClusterState seen) {
        if (!clock.isRealTime()) {
            return;
        }
        var endpointReads = new Reads<Url, EndpointView>(
                cluster.etcd()::observe,
                AbsentHostPoller::isUnanswered,
                TimeoutPolicy.ENDPOINT_DEADLINE,
                silences().silentEndpoints,
                _ -> true);
        var views = Stream.concat(seen.endpoints().stream(), names().members().lastHidden().stream());
        for (var view : views.toList()) {
            if (lost.contains(view.endpoint().address()) && isUnanswered(view)) {
                endpointPolls.computeIfAbsent(view.endpoint(), url -> new Poll<>(url, view, endpointReads));
            }
        }
        var hostReads = new Reads<Address, HostView>(
                (host, deadline) -> cluster.hosts().observe(host, Optional.empty(), deadline),
                TimeoutPolicy::isUnreachable,
                TimeoutPolicy.HOST_DEADLINE,
                silences().silentHosts,
                this::hasDeadEndpoint);
        for (var view : seen.hosts()) {
            if (lost.contains(view.address()) && TimeoutPolicy.isUnreachable(view)) {
                hostPolls.computeIfAbsent(view.address(), host -> new Poll<>(host, view, hostReads));
            }
        }
    }

    /// Lets the polls end by themselves after this time. Without one, they go on until they are stopped.
    public void limitTo(Optional<Duration> time) {
        endsAt = time.map(clock.elapsed()::plus);
    }

    /// Returns whether each poll has met silence in a read that ended within `maxAge`. If necessary it waits for the
    /// reads under way, which is never longer than new ones would take. A refused connection proves that the host
    /// lives, so it does not count here.
    public boolean confirmSilence(Duration maxAge) throws InterruptedException {
        var since = clock.elapsed().minus(maxAge);
        var polls = Stream.<Poll<?, ?>>concat(hostPolls.values().stream(), endpointPolls.values().stream())
                .toList();
        var longest = polls.stream().map(Poll::chooseDeadline).max(Duration::compareTo);
        var limit = clock.elapsed().plus(longest.orElse(Duration.ZERO)).plus(DEADLINE_SLACK);
        while (!polls.stream().allMatch(poll -> poll.hasEndedReadAfter(since))) {
            if (!areAllDead() || clock.elapsed().compareTo(limit) > 0) {
                return false;
            }
            clock.pause(WAIT_PAUSE);
        }
        return areAllDead();
    }

    /// Whether nothing that is polled has shown life, not even by a refused connection.
    public boolean areAllDead() {
        return !hasAnyReturned() && endpointPolls.keySet().stream().allMatch(this::isDead);
    }

    private boolean isDead(Url endpoint) {
        return findSilentView(endpoint).filter(TimeoutPolicy::isDeadEndpoint).isPresent();
    }

    private Optional<EndpointView> findSilentView(Url endpoint) {
        return Optional.ofNullable(endpointPolls.get(endpoint)).flatMap(poll -> poll.lastSilentView);
    }

    private boolean hasDeadEndpoint(Address host) {
        return endpointPolls.keySet().stream().anyMatch(url -> url.address().equals(host) && isDead(url));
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
    public void noteObservation(ClusterState seen) {
        cluster.noteObservation(seen);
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
                return findSilentView(endpoint).orElseGet(() -> cluster.etcd().observe(endpoint, deadline));
            }

            @Override
            public EndpointView poll(Url endpoint, Duration deadline) {
                return findSilentView(endpoint).orElseGet(() -> cluster.etcd().poll(endpoint, deadline));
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

    /// How one kind of target is read. As in a direct observation, one that is `known` and `seemsDead` gets the
    /// short deadline.
    private record Reads<T, V>(
            BiFunction<T, Duration, V> read,
            Predicate<V> isSilent,
            Duration fullDeadline,
            ExpiringSet<T> known,
            Predicate<T> seemsDead) {}

    /// Repeats one read for as long as it meets silence.
    private final class Poll<T, V> {
        private final T target;
        private final Reads<T, V> reads;
        private final Thread thread;
        private volatile Optional<V> lastSilentView;
        private volatile Optional<Duration> lastEndedAt = Optional.empty();
        private volatile boolean stopped;

        Poll(T target, V first, Reads<T, V> reads) {
            this.target = target;
            this.reads = reads;
            lastSilentView = Optional.of(first);
            thread = Thread.ofVirtual().name("absent-host").start(this::repeatWhileSilent);
        }

        private void repeatWhileSilent() {
            try {
                while (!stopped && lastSilentView.isPresent() && !hasExpired()) {
                    var began = clock.elapsed();
                    readOnce();
                    var pause = interval.minus(clock.elapsed().minus(began));
                    if (pause.isPositive()) {
                        clock.pause(pause);
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                lastSilentView = Optional.empty();
            }
        }

        private boolean hasExpired() {
            return endsAt.stream().anyMatch(end -> clock.elapsed().compareTo(end) > 0);
        }

        private void readOnce() {
            var deadline = chooseDeadline();
            var began = clock.elapsed();
            lastSilentView = Optional.of(reads.read().apply(target, deadline)).filter(reads.isSilent());
            var now = clock.elapsed();
            lastEndedAt = Optional.of(now);
            if (lastSilentView.isEmpty()) {
                reads.known().remove(target);
            } else if (now.minus(began).compareTo(reads.fullDeadline()) >= 0) {
                reads.known().add(target, now);
            }
        }

        Duration chooseDeadline() {
            return reads.known().contains(target, clock.elapsed())
                            && reads.seemsDead().test(target)
                    ? TimeoutPolicy.SHORT_DEADLINE
                    : reads.fullDeadline();
        }

        boolean hasEndedReadAfter(Duration time) {
            return lastEndedAt.stream().anyMatch(at -> at.compareTo(time) > 0);
        }

        void stop() {
            stopped = true;
            thread.interrupt();
        }
    }
}
