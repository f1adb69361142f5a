package dev.quorate.runbooks.watch;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// A simulated cluster's etcd, with the figures that a test sets, and a network that it can cut.
final class Gauges implements ForwardingEtcd {

    volatile boolean cutOff;
    volatile Credentials credentials = Credentials.NONE;
    volatile Optional<Contact> clientPort = Optional.empty();
    /// What a new connection to each host shows, in the place of `clientPort`.
    final Map<String, Contact> ports = new ConcurrentHashMap<>();

    final AtomicInteger newConnections = new AtomicInteger();
    /// So many new connections fail, whichever member they go to.
    final AtomicInteger lostConnections = new AtomicInteger();
    /// Only the connections of the polls are left.
    volatile boolean refusesObservations;

    final AtomicLong dbBytes = new AtomicLong(1 << 20);
    final Set<String> defragmenting = ConcurrentHashMap.newKeySet();
    /// Members whose defragmentation has waited for another one. The end of that has cleared etcd's flag.
    final Set<String> queued = ConcurrentHashMap.newKeySet();

    final AtomicInteger defragmentations = new AtomicInteger();
    volatile boolean denies;

    final AtomicInteger keyReadings = new AtomicInteger();
    volatile boolean keysTimeOut;

    /// As after a compaction, when clients have deleted the keys that the bot remembers.
    volatile boolean keysAreGone;
    /// Running members for which the bot misses even its longer deadlines.
    final Set<String> tooSlowFor = ConcurrentHashMap.newKeySet();
    /// So many looks at an endpoint use up their time before the read, as those of a starved bot do.
    final AtomicInteger lateReads = new AtomicInteger();
    /// Runs when the watch begins its closer look.
    volatile Runnable onCloserLook = () -> {};

    final Set<String> slowDisks = ConcurrentHashMap.newKeySet();

    private final SimulatedCluster cluster;
    private final EtcdPort changes;
    private final Clock clock;
    private final Map<String, Syncs> syncs = new ConcurrentHashMap<>();

    private record Syncs(double quick, double slow) {}

    Gauges(SimulatedCluster cluster, EtcdPort changes, Clock clock) {
        this.changes = changes;
        this.cluster = cluster;
        this.clock = clock;
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        onCloserLook.run();
        var view = poll(endpoint, deadline);
        return refusesObservations
                ? EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.REFUSED, "connection refused")
                : view;
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        keyReadings.incrementAndGet();
        if (keysAreGone) {
            return Optional.of(reading.apply(KeySpace.NONE));
        }
        return keysTimeOut ? Optional.empty() : cluster.readKeys(endpoint, deadline, reading);
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        var view = cluster.observe(endpoint, deadline);
        if (denies && view instanceof EndpointView.Answered) {
            return EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.DENIED, "wrong password");
        }
        if (tooSlowFor.contains(endpoint.host()) && view instanceof EndpointView.Answered) {
            return EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.BOT_LATE, "too slow");
        }
        if (view instanceof EndpointView.Answered answered && lateReads.getAndDecrement() > 0) {
            return new EndpointView.Answered(
                    endpoint, view.evidence(), answered.status(), new EndpointView.NotCurrent("no answer", List.of()));
        }
        if (cutOff || defragmenting.contains(endpoint.host()) || queued.contains(endpoint.host())) {
            return EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.TIMEOUT, "no answer");
        }
        return view instanceof EndpointView.Answered(_, var evidence, var real, var reading)
                ? new EndpointView.Answered(
                        endpoint,
                        evidence,
                        real.withDbBytes(dbBytes.get())
                                .withDbInUseBytes(dbBytes.get())
                                .withV2(V2Store.OFF),
                        reading)
                : view;
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        var real = cluster.readVitals(endpoint, parts, deadline);
        if (cutOff) {
            return Vitals.NONE;
        }
        var port = readPort(endpoint, parts).orElse(real.clientPort());
        if (real.samples().isEmpty()) {
            return Vitals.NONE
                    .withCredentials(credentials)
                    .withClientPort(port)
                    .withDenial(real.denial())
                    .withContents(real.contents());
        }
        var more = slowDisks.contains(endpoint.host()) ? new Syncs(0, 100) : new Syncs(100, 0);
        var all = syncs.merge(
                endpoint.host(), more, (old, _) -> new Syncs(old.quick() + more.quick(), old.slow() + more.slow()));
        var values = new HashMap<>(real.samples().getFirst().values());
        values.put(series(Metric.WAL_FSYNC, 0.004), all.quick());
        values.put(series(Metric.WAL_FSYNC, 0.256), all.quick());
        values.put(series(Metric.WAL_FSYNC, 0.512), all.quick() + all.slow());
        values.put(series(Metric.WAL_FSYNC, Double.POSITIVE_INFINITY), all.quick() + all.slow());
        values.put(
                series(Metric.DEFRAGMENTING, Double.POSITIVE_INFINITY),
                defragmenting.contains(endpoint.host()) ? 1.0 : 0.0);
        values.put(series(Metric.DEFRAGS, Double.POSITIVE_INFINITY), defragmentations.doubleValue());
        return Vitals.NONE
                .withCredentials(credentials)
                .withClientPort(port)
                .withDenial(real.denial())
                .withSamples(List.of(new Metrics(clock.now(), values)))
                .withContents(real.contents());
    }

    private Optional<Contact> readPort(Url endpoint, Set<Vitals.Part> parts) {

        if (parts.contains(Vitals.Part.NEW_CLIENT)) {
            newConnections.incrementAndGet();
            if (lostConnections.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                return Optional.of(new Contact.Failed(Contact.Failed.Cause.DROPPED));
            }
        } else if (parts.equals(Set.of(Vitals.Part.METRICS))) {
            return clientPort.or(() -> Optional.of(new Contact.Untried()));
        }
        return Optional.ofNullable(ports.get(endpoint.host())).or(() -> clientPort);
    }

    private static Metrics.Series series(Metric metric, double upTo) {
        return new Metrics.Series(metric, MemberId.NOBODY, upTo);
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return changes.call(call, via, deadline);
    }

    @Override
    public EtcdPort etcd() {
        return cluster;
    }
}
