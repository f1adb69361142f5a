package dev.quorate.etcd;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.EndpointView.Silence;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.SshTunnelPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// One cluster's etcd, using the right API for each member: gRPC, or the v2 API if `/version` shows that the member
/// has no other. Thread-safe.
///
/// Members that answer gRPC are never asked for `/version`. A member's API is remembered until it changes, as it does
/// in an upgrade.
public final class EtcdByGeneration implements EtcdPort, AutoCloseable {
    /// Asking for a member's generation may take a quarter of a call's deadline. Earlier observations have nearly
    /// always found it already.
    private static final int SHARE = 4;

    private final GrpcEtcd today;
    private final HttpEtcd old;
    private final Optional<SshTunnelPort> tunnel;
    private final Map<Url, Generation> known = new ConcurrentHashMap<>();

    public EtcdByGeneration(EtcdAccess access, Clock clock) {
        today = new GrpcEtcd(access, clock);
        old = new HttpEtcd(access, clock);
        tunnel = access.tunnel();
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return read(endpoint, deadline, port -> port.observe(endpoint, deadline));
    }

    private EndpointView read(Url endpoint, Duration deadline, Function<EtcdPort, EndpointView> first) {
        tunnel.ifPresent(way -> way.awaitLogins(endpoint));
        return unlessTunnelFails(endpoint, lookInItsApi(endpoint, deadline, first));
    }

    /// A missing answer counts against the member only if the tunnel to it works.
    private EndpointView unlessTunnelFails(Url endpoint, EndpointView view) {
        return view instanceof EndpointView.Silent(_, var evidence, var kind, _)
                        && (kind == Silence.TIMEOUT || kind == Silence.TLS || kind == Silence.OTHER)
                ? tunnel.flatMap(way -> way.findFailure(endpoint))
                        .<EndpointView>map(why -> new EndpointView.Silent(endpoint, evidence, Silence.TUNNEL, why))
                        .orElse(view)
                : view;
    }

    /// Uses the API that the endpoint spoke last. Only an answer that does not fit makes it ask again, because
    /// a silent endpoint would use up the whole deadline.
    private EndpointView lookInItsApi(Url endpoint, Duration deadline, Function<EtcdPort, EndpointView> first) {
        var time = Waits.deadline(deadline);
        var before = known.getOrDefault(endpoint, Generation.V3);
        var view = first.apply(port(before));
        if (view instanceof EndpointView.Answered) {
            known.putIfAbsent(endpoint, before);
        }
        if (!isInDoubt(view, before)) {
            return view;
        }
        // If `/version` answers, a handshake has just worked. The one before may have tried to resume a bad session.
        var handshakeFailed = view instanceof EndpointView.Silent silent && silent.kind() == Silence.TLS;
        return detectGeneration(endpoint, Waits.left(time).dividedBy(2))
                .filter(now -> now != before || handshakeFailed)
                .map(now -> port(now).observe(endpoint, Waits.left(time)))
                .orElse(view);
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        if (known.get(endpoint) != Generation.V3) {
            return read(endpoint, deadline, port -> port.poll(endpoint, deadline));
        }
        var time = Waits.deadline(deadline);
        var view = today.poll(endpoint, deadline);
        return isInDoubt(view, Generation.V3) ? observe(endpoint, Waits.left(time)) : unlessTunnelFails(endpoint, view);
    }

    @Override
    public void onDisconnect(Runnable listener) {
        today.onDisconnect(listener);
    }

    @Override
    public DataHash hash(Url endpoint, long revision, Duration deadline) {
        var time = Waits.deadline(deadline);
        return port(generation(endpoint, deadline)).hash(endpoint, revision, Waits.left(time));
    }

    @Override
    public Shared hasChange(StoredChange change, Url endpoint, Duration deadline) {
        var time = Waits.deadline(deadline);
        return port(generation(endpoint, deadline)).hasChange(change, endpoint, Waits.left(time));
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        var time = Waits.deadline(deadline);
        return port(generation(endpoint, deadline)).readStoredMembers(endpoint, Waits.left(time));
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        var time = Waits.deadline(deadline);
        return port(generation(endpoint, deadline)).probeAdminRights(endpoint, Waits.left(time));
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return today.readVitals(endpoint, parts, deadline);
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        var time = Waits.deadline(deadline);
        return port(generation(via, deadline)).call(call, via, Waits.left(time));
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return port(generation(via, still)).save(call, via, still, transfer);
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return today.isIntact(snapshot);
    }

    @Override
    public List<Snapshot> snapshots() {
        return today.snapshots();
    }

    @Override
    public void close() {
        today.close();
        old.close();
        tunnel.ifPresent(SshTunnelPort::close);
    }

    private Generation generation(Url endpoint, Duration deadline) {
        return Optional.ofNullable(known.get(endpoint))
                .or(() -> detectGeneration(endpoint, deadline.dividedBy(SHARE)))
                .orElse(Generation.V3);
    }

    private EtcdPort port(Generation generation) {
        return switch (generation) {
            case V2 -> old;
            case V3 -> today;
        };
    }

    /// Checks whether the wrong API may have been used. That shows as a broken connection, a failed handshake or an
    /// odd answer. An upgraded member may still serve the v2 API, and reports its new version there.
    private static boolean isInDoubt(EndpointView view, Generation asked) {
        return switch (view) {
            case EndpointView.Answered answered -> answered.status().version().generation() != asked;
            case EndpointView.Silent silent -> silent.kind() == Silence.TLS || silent.kind() == Silence.OTHER;
        };
    }

    /// Asks `/version` for the generation and remembers it. Empty if no etcd answers in time.
    private Optional<Generation> detectGeneration(Url endpoint, Duration within) {
        var spoken = old.version(endpoint, within).map(said -> said.speaksV2Only() ? Generation.V2 : Generation.V3);
        spoken.ifPresent(generation -> known.put(endpoint, generation));
        return spoken;
    }
}
