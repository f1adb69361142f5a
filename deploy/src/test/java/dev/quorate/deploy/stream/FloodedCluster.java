package dev.quorate.deploy.stream;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// A cluster in memory whose hosts' journals come over SSH. etcd does not respond while one is followed, so the step
/// lasts until every line is received.
final class FloodedCluster implements ForwardingEtcd, ForwardingHosts {
    private static final Address LOOPBACK = new Address("127.0.0.1");

    private final SimulatedCluster cluster;
    private final HostPort hosts;
    private final long lines;
    private final HeldClock clock;
    private final AtomicLong heard = new AtomicLong();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();
    private final AtomicBoolean follows = new AtomicBoolean();

    FloodedCluster(SimulatedCluster cluster, HostPort hosts, long lines, HeldClock clock) {
        this.cluster = cluster;
        this.hosts = hosts;
        this.lines = lines;
        this.clock = clock;
    }

    /// Returns the time from the first line to the last.
    Duration took() {
        return Duration.ofNanos(ended.get() - begun.get());
    }

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        if (follows.getAndSet(true)) {
            return cluster.followJournal(host, unit, line);
        }
        clock.hold();
        return hosts.followJournal(LOOPBACK, unit, text -> {
            line.accept(text);
            var count = heard.incrementAndGet();
            if (count == 1) {
                begun.set(System.nanoTime());
            } else if (count == lines) {
                ended.set(System.nanoTime());
                clock.release();
            }
        });
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return follows.get() && heard.get() < lines
                ? EndpointView.Silent.of(
                        endpoint,
                        new Evidence(Instant.now(), endpoint.toString(), Duration.ZERO),
                        EndpointView.Silence.TIMEOUT,
                        "it does not answer")
                : cluster.observe(endpoint, deadline);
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
