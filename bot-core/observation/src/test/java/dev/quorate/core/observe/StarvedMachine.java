package dev.quorate.core.observe;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// A bot's machine on which each look at a simulated cluster must first wait for a CPU. Every thread has a time of its
/// own, so that looks in parallel do not add up.
public final class StarvedMachine implements Clock, ForwardingEtcd, ForwardingHosts {
    private static final class Times {
        Duration elapsed = Duration.ZERO;
        Duration lost = Duration.ZERO;

        /// What the threads that this one has started have lost.
        final AtomicLong lostByChildren = new AtomicLong();
    }

    private final SimulatedCluster cluster;
    private final Map<Thread, Times> times = new ConcurrentHashMap<>();
    private final Map<Address, Duration> queues = new ConcurrentHashMap<>();
    private final Map<Address, List<Duration>> deadlines = new ConcurrentHashMap<>();

    @SuppressWarnings("ThreadLocalUsage") // Each machine measures its own threads.
    private final InheritableThreadLocal<Times> measuring = new InheritableThreadLocal<>();

    private volatile Duration longestLoss = Duration.ZERO;

    public StarvedMachine(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /// From now on, a look at these members waits this long for a CPU.
    public void holdsUp(Duration time, int... members) {
        for (var member : members) {
            queues.put(address(member), time);
        }
        longestLoss = time;
    }

    /// The deadlines with which this member's etcd was asked.
    public List<Duration> deadlines(int member) {
        return deadlines.getOrDefault(address(member), List.of());
    }

    public static Address address(int member) {
        return new Address("10.0.1." + member);
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        deadlines
                .computeIfAbsent(endpoint.address(), _ -> new CopyOnWriteArrayList<>())
                .add(deadline);
        var view = cluster.observe(endpoint, deadline);
        var isSilent = view instanceof EndpointView.Silent silent && silent.kind() == EndpointView.Silence.TIMEOUT;
        return isInTime(endpoint.address(), deadline, isSilent)
                ? view
                : EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.TIMEOUT, "no answer");
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        var view = cluster.observe(host, focus, deadline);
        return isInTime(host, deadline, view instanceof HostView.Unreached)
                ? view
                : new HostView.Unreached(host, view.evidence(), HostView.Obstacle.TIMEOUT, "no answer", "Look.");
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return isInTime(host.address(), deadline, false)
                ? cluster.readDiagnostics(host, deadline)
                : Optional.of(HostExam.UNREAD);
    }

    private boolean isInTime(Address host, Duration deadline, boolean isSilent) {
        var queue = Collections.min(List.of(queues.getOrDefault(host, Duration.ZERO), deadline));
        var own = own();
        own.lost = own.lost.plus(queue);
        var outermost = measuring.get();
        if (outermost != null && outermost != own) {
            outermost.lostByChildren.addAndGet(queue.toMillis());
        }
        own.elapsed = own.elapsed.plus(isSilent ? deadline : queue);
        return !isSilent && queue.compareTo(deadline) < 0;
    }

    private Times own() {
        return times.computeIfAbsent(Thread.currentThread(), _ -> new Times());
    }

    @Override
    public <T> Measured<T> measureStall(Supplier<T> wait) {
        var before = own().lost;
        var isOutermost = measuring.get() == null;
        if (isOutermost) {
            measuring.set(own());
        }
        try {
            var result = wait.get();
            return new Measured<>(
                    result,
                    own().lost.minus(before).plusMillis(own().lostByChildren.getAndSet(0)));
        } finally {
            if (isOutermost) {
                measuring.remove();
            }
        }
    }

    @Override
    public Duration recentStall() {
        return longestLoss;
    }

    @Override
    public Instant now() {
        return Instant.parse("2026-11-22T02:11:40Z").plus(own().elapsed);
    }

    @Override
    public void pause(Duration time) {
        own().elapsed = own().elapsed.plus(time);
    }

    @Override
    public EtcdPort etcd() {
        return cluster;
    }

    @Override
    public HostPort hosts() {
        return cluster;
    }
}
