package dev.quorate.etcd;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.GrpcDeadlines;
import java.io.IOException;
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
public final class EtcdApiRouter implements EtcdPort, AutoCloseable {
    /// Asking for a member's generation may take a quarter of a call's deadline. Earlier observations have nearly
    /// always found it already.
    private static final int DETECTION_DIVISOR = 4;

    /// With less, connections through a costly tunnel are given up half open, and opened again for the second try.
    private static final Duration MIN_COSTLY_VITALS_TIME = Duration.ofSeconds(2);

    private final GrpcEtcd grpc;
    private final HttpEtcd http;
    private final Optional<SshTunnelPort> tunnel;
    private final EtcdAccess.RemoteCredentials credentials;
    private final Clock clock;
    private final Map<Url, Generation> apiByEndpoint = new ConcurrentHashMap<>();

    public EtcdApiRouter(EtcdAccess access, Clock clock) {
        grpc = new GrpcEtcd(access, clock);
        http = new HttpEtcd(access, clock, grpc.httpClient());
        tunnel = access.tunnel();
        credentials = access.remote();
        this.clock = clock;
    }

    @Override
    public EndpointView observe(Url endpoint, Duration within) {
        return withV2Store(
                within, deadline -> observeWith(endpoint, deadline, port -> port.observe(endpoint, deadline)));
    }

    private EndpointView withV2Store(Duration within, Function<Duration, EndpointView> observer) {
        var deadline = NetworkDeadline.of(within);
        var time = GrpcDeadlines.after(deadline);
        return http.addV2Store(observer.apply(deadline), GrpcDeadlines.remaining(time));
    }

    private EndpointView observeWith(Url endpoint, Duration deadline, Function<EtcdPort, EndpointView> observer) {
        var missing = credentials.fetch();
        if (missing.isPresent()) {
            var evidence = new Evidence(clock.now(), endpoint.toString(), Duration.ZERO);
            return EndpointView.Silent.of(endpoint, evidence, Silence.TUNNEL, missing.get());
        }
        tunnel.ifPresent(way -> way.awaitLogins(endpoint));
        return blameTunnelIfDown(endpoint, observeInKnownApi(endpoint, deadline, observer));
    }

    /// A missing answer counts against the member only if the tunnel to it works.
    private EndpointView blameTunnelIfDown(Url endpoint, EndpointView view) {
        return view instanceof EndpointView.Silent(_, var evidence, var kind, _, _)
                        && (kind == Silence.TIMEOUT || kind == Silence.TLS || kind == Silence.OTHER)
                ? tunnel.flatMap(way -> way.findFailure(endpoint))
                        .<EndpointView>map(why -> EndpointView.Silent.of(endpoint, evidence, Silence.TUNNEL, why))
                        .orElse(view)
                : view;
    }

    /// Uses the API that the endpoint spoke last. Only an answer that does not fit makes it ask again, because
    /// a silent endpoint would use up the whole deadline.
    private EndpointView observeInKnownApi(Url endpoint, Duration deadline, Function<EtcdPort, EndpointView> observer) {
        var time = GrpcDeadlines.after(deadline);
        var before = apiByEndpoint.getOrDefault(endpoint, Generation.V3);
        var view = observer.apply(clientFor(before));
        if (view instanceof EndpointView.Answered) {
            apiByEndpoint.putIfAbsent(endpoint, before);
        }
        if (!mayBeWrongApi(view, before)) {
            return view;
        }
        // If `/version` answers, a handshake has just worked. The one before may have tried to resume a bad session.
        var handshakeFailed = view.isSilent(Silence.TLS);
        return detectGeneration(endpoint, GrpcDeadlines.remaining(time).dividedBy(2))
                .filter(now -> now != before || handshakeFailed)
                .map(now -> clientFor(now).observe(endpoint, GrpcDeadlines.remaining(time)))
                .orElse(view);
    }

    @Override
    public EndpointView poll(Url endpoint, Duration within) {
        return withV2Store(within, deadline -> pollInKnownApi(endpoint, deadline));
    }

    private EndpointView pollInKnownApi(Url endpoint, Duration deadline) {
        if (apiByEndpoint.get(endpoint) != Generation.V3 || credentials.fetch().isPresent()) {
            return observeWith(endpoint, deadline, port -> port.poll(endpoint, deadline));
        }
        var time = GrpcDeadlines.after(deadline);
        var view = grpc.poll(endpoint, deadline);
        return mayBeWrongApi(view, Generation.V3)
                ? observeWith(
                        endpoint,
                        GrpcDeadlines.remaining(time),
                        port -> port.observe(endpoint, GrpcDeadlines.remaining(time)))
                : blameTunnelIfDown(endpoint, view);
    }

    @Override
    public void onDisconnect(Runnable listener) {
        grpc.onDisconnect(listener);
    }

    @Override
    public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        return http.readV2Hash(endpoint, upToIndex, NetworkDeadline.of(deadline));
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration within) {
        var deadline = NetworkDeadline.of(within);
        var time = GrpcDeadlines.after(deadline);
        return clientFor(findGeneration(endpoint, deadline))
                .readHash(endpoint, revision, GrpcDeadlines.remaining(time));
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration within, Function<KeySpace, T> reading) {
        var deadline = NetworkDeadline.of(within);
        var time = GrpcDeadlines.after(deadline);
        return clientFor(findGeneration(endpoint, deadline)).readKeys(endpoint, GrpcDeadlines.remaining(time), reading);
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return grpc.readLastChange(snapshot);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration within) {
        var deadline = NetworkDeadline.of(within);
        var time = GrpcDeadlines.after(deadline);
        return clientFor(findGeneration(endpoint, deadline)).readStoredMembers(endpoint, GrpcDeadlines.remaining(time));
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration within) {
        var deadline = NetworkDeadline.of(within);
        var time = GrpcDeadlines.after(deadline);
        return clientFor(findGeneration(endpoint, deadline)).probeAdminRights(endpoint, GrpcDeadlines.remaining(time));
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        var isCostly = tunnel.filter(SshTunnelPort::isCostlyToOpen).isPresent();
        var within = isCostly && deadline.compareTo(MIN_COSTLY_VITALS_TIME) < 0 ? MIN_COSTLY_VITALS_TIME : deadline;
        return grpc.readVitals(endpoint, parts, NetworkDeadline.of(within));
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration within) {
        var deadline = NetworkDeadline.of(within);
        var time = GrpcDeadlines.after(deadline);
        return clientFor(findGeneration(via, deadline)).call(call, via, GrpcDeadlines.remaining(time));
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        var stallTimeout = NetworkDeadline.of(still);
        return clientFor(findGeneration(via, stallTimeout)).save(call, via, stallTimeout, transfer);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return grpc.openChangeWatch(endpoint);
    }

    @Override
    public Snapshot prepareRestore(Snapshot snapshot, Clients clients) throws IOException {
        return grpc.prepareRestore(snapshot, clients);
    }

    @Override
    public Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return grpc.readLoginRequired(endpoint, NetworkDeadline.of(deadline));
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return grpc.isIntact(snapshot);
    }

    @Override
    public List<Snapshot> listSnapshots() {
        return grpc.listSnapshots();
    }

    @Override
    public void close() {
        grpc.close();
        http.close();
        tunnel.ifPresent(SshTunnelPort::close);
    }

    private Generation findGeneration(Url endpoint, Duration deadline) {
        return Optional.ofNullable(apiByEndpoint.get(endpoint))
                .or(() -> detectGeneration(endpoint, deadline.dividedBy(DETECTION_DIVISOR)))
                .orElse(Generation.V3);
    }

    private EtcdPort clientFor(Generation generation) {
        return switch (generation) {
            case V2 -> http;
            case V3 -> grpc;
        };
    }

    /// Checks whether the wrong API may have been used. That shows as a broken connection, a failed handshake or an
    /// odd answer. An upgraded member may still serve the v2 API, and reports its new version there.
    private static boolean mayBeWrongApi(EndpointView view, Generation triedApi) {
        return switch (view) {
            case EndpointView.Answered answered -> answered.status().version().generation() != triedApi;
            case EndpointView.Silent silent -> silent.kind() == Silence.TLS || silent.kind() == Silence.OTHER;
        };
    }

    /// Asks `/version` for the generation and remembers it. Empty if no etcd answers in time.
    private Optional<Generation> detectGeneration(Url endpoint, Duration within) {
        var spoken =
                http.readVersion(endpoint, within).map(said -> said.speaksV2Only() ? Generation.V2 : Generation.V3);
        spoken.ifPresent(generation -> apiByEndpoint.put(endpoint, generation));
        return spoken;
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        return grpc.openKeyReader(endpoint, NetworkDeadline.of(deadline));
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        return grpc.openKeyWriter(via, NetworkDeadline.of(deadline));
    }
}
