package dev.quorate.etcd;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import dev.quorate.etcd.snapshot.RestoreCopyWriter;
import dev.quorate.etcd.snapshot.SnapshotChecksum;
import dev.quorate.etcd.snapshot.SnapshotDirectory;
import dev.quorate.etcd.snapshot.SnapshotLoginVerifier;
import dev.quorate.etcd.snapshot.SnapshotSaver;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// One cluster's etcd, over gRPC. Safe for many threads at once; every observation and call has a connection of its
/// own. Only polls, and reads through a costly tunnel, reuse theirs.
final class GrpcEtcd implements EtcdPort, AutoCloseable {
    private final DeadlineExecutor executor;
    private final GrpcDialer dialer;
    private final GrpcMemberObserver observer;
    private final KvHashReader hashReader;
    private final RootRoleProbe rootCheck;
    private final EndpointVitalsReader vitalsReader;
    private final LoginProbe loginProbe;
    private final MutatingCalls calls;
    private final RestoreCopyWriter restoreCopies;
    private final SnapshotDirectory snapshotDirectory;
    private final AuthTokens authTokens;
    private final SnapshotLoginVerifier snapshotLogins;
    private final EtcdHttpClient httpClient;

    GrpcEtcd(EtcdAccess access, Clock clock) {
        executor = new DeadlineExecutor("etcd-", clock);
        var contextCache = new TlsContextCache(access.tls());
        dialer = new GrpcDialer(contextCache, access.tunnel(), executor.threads(), access.loops());
        snapshotDirectory = new SnapshotDirectory(access.snapshotDirectory());
        snapshotLogins = new SnapshotLoginVerifier(access);
        authTokens = new AuthTokens(access.login(), dialer, executor.threads());
        httpClient = new EtcdHttpClient(contextCache, access.tunnel());
        observer = new GrpcMemberObserver(dialer, authTokens, new AnonymousStatusReader(httpClient));
        hashReader = new KvHashReader(authTokens);

        rootCheck = new RootRoleProbe(authTokens);
        var contents = new KeyspaceReader(dialer, authTokens, access.snapshotDirectory());
        vitalsReader = new EndpointVitalsReader(
                access, httpClient, rootCheck, contents, executor, clock, new AtomicReference<>(Optional.empty()));
        loginProbe = new LoginProbe(dialer, authTokens, vitalsReader);
        restoreCopies = new RestoreCopyWriter(access, snapshotDirectory);
        calls = new MutatingCalls(dialer, authTokens, new SnapshotSaver(snapshotDirectory, dialer, clock));
    }

    EtcdHttpClient httpClient() {
        return httpClient;
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return observeWith(endpoint, deadline, () -> observer.observe(endpoint, deadline));
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return observeWith(endpoint, deadline, () -> observer.poll(endpoint, deadline));
    }

    private EndpointView observeWith(Url endpoint, Duration deadline, DeadlineExecutor.ObservationTask reader) {
        return executor.observe(endpoint, deadline, reader, e -> NoAnswerCause.of(e, endpoint, deadline));
    }

    @Override
    public void onDisconnect(Runnable listener) {
        observer.onDisconnect(listener);
    }

    @Override
    public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        return new DataHash.Unable("gRPC does not show v2 keys");
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return executor.runWithin(deadline, () -> hashReader.readHash(endpoint, revision, deadline))
                .orElseGet(() ->
                        new DataHash.Failed(NoAnswerCause.timeout(deadline).clause()));
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return executor.runWithin(deadline, () -> {
                    try {
                        return Optional.of(authTokens.callMember(
                                endpoint, deadline, (channel, end) -> reading.apply(new GrpcKeySpace(channel, end))));
                    } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException _) {
                        return Optional.<T>empty();
                    }
                })
                .flatMap(read -> read);
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return snapshotDirectory.lastChange(snapshot);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return executor.runWithin(deadline, () -> new StoredMembersReader(authTokens).readMembers(endpoint, deadline))
                .orElseGet(() ->
                        new StoredMembers.Unread(NoAnswerCause.timeout(deadline).clause()));
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return executor.runWithin(deadline, () -> rootCheck.check(endpoint, deadline))
                .orElse(RootRoleProbe.UNANSWERED);
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return vitalsReader.readVitals(endpoint, parts, deadline);
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return calls.execute(call, via, deadline, TransferListener.ALWAYS_CONTINUE);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return calls.execute(call, via, still, transfer);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return GrpcChangeWatch.open(endpoint, dialer, authTokens);
    }

    @Override
    public Snapshot prepareRestore(Snapshot snapshot, Clients clients) throws IOException {
        return restoreCopies.prepare(snapshot, clients);
    }

    @Override
    public Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return executor.runWithin(deadline, () -> loginProbe.isRequired(endpoint, deadline))
                .flatMap(read -> read);
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return SnapshotChecksum.ofFile(Path.of(snapshot.path())).equals(Optional.of(snapshot.sha256()));
    }

    @Override
    public List<Snapshot> listSnapshots() {
        return snapshotLogins.addLoginResults(snapshotDirectory.snapshots(), authTokens.hasToken());
    }

    @Override
    public void close() {
        executor.close();
        observer.close();
        dialer.close();
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        return new GrpcKeyValueReader(endpoint, deadline, dialer, authTokens);
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        return new GrpcKeyValueWriter(via, deadline, dialer, authTokens);
    }
}
