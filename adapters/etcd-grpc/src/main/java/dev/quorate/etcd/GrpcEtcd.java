package dev.quorate.etcd;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One cluster's etcd, over gRPC. Safe for many threads at once; every observation and call has a connection of its
/// own. Only polls reuse theirs.
final class GrpcEtcd implements EtcdPort, AutoCloseable {
    private final CallThreads calling;
    private final Dialer dialer;
    private final Look look;
    private final HashCall hashCall;
    private final RootCheck rootCheck;
    private final VitalsCall vitalsCall;
    private final Calls calls;
    private final SnapshotDirectory snapshotDirectory;
    private final Logins logins;
    private final SnapshotLogins snapshotLogins;

    GrpcEtcd(EtcdAccess access, Clock clock) {
        calling = new CallThreads("etcd-", clock);
        var trust = new Trust(access.tls());
        dialer = new Dialer(trust, access.tunnel(), calling.threads(), access.loops());
        snapshotDirectory = new SnapshotDirectory(access.snapshotDirectory());
        snapshotLogins = new SnapshotLogins(access);
        logins = new Logins(access.login(), dialer, calling.threads());
        look = new Look(dialer, logins, new PublicStatus(trust, access.tunnel(), calling.threads()));
        hashCall = new HashCall(logins);

        rootCheck = new RootCheck(logins);
        vitalsCall = new VitalsCall(
                access, trust, rootCheck, new ContentsCall(dialer, logins, access.snapshotDirectory()), calling, clock);
        calls = new Calls(dialer, logins, new SnapshotSaver(snapshotDirectory, dialer, clock));
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return calling.look(
                endpoint, deadline, () -> look.at(endpoint, deadline), e -> SilenceCause.of(e, endpoint, deadline));
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return calling.look(
                endpoint,
                deadline,
                () -> look.briefly(endpoint, deadline),
                e -> SilenceCause.of(e, endpoint, deadline));
    }

    @Override
    public void onDisconnect(Runnable listener) {
        look.onDisconnect(listener);
    }

    @Override
    public DataHash hash(Url endpoint, long revision, Duration deadline) {
        return calling.within(deadline, () -> hashCall.at(endpoint, revision, deadline))
                .orElseGet(() -> new DataHash.Failed(SilenceCause.late(deadline).clause()));
    }

    @Override
    public Shared hasChange(StoredChange change, Url endpoint, Duration deadline) {
        return calling.within(deadline, () -> new History(logins).has(change, endpoint, deadline))
                .orElse(Shared.UNKNOWN);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return calling.within(deadline, () -> new StoredList(logins).at(endpoint, deadline))
                .orElseGet(() ->
                        new StoredMembers.Unread(SilenceCause.late(deadline).clause()));
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return calling.within(deadline, () -> rootCheck.of(endpoint, deadline)).orElse(RootCheck.UNANSWERED);
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return vitalsCall.at(endpoint, parts, deadline);
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return calls.make(call, via, deadline, TransferListener.TO_THE_END);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return calls.make(call, via, still, transfer);
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return Checksum.ofFile(Path.of(snapshot.path())).equals(Optional.of(snapshot.sha256()));
    }

    @Override
    public List<Snapshot> snapshots() {
        return snapshotLogins.added(snapshotDirectory.snapshots(), logins.hasToken());
    }

    @Override
    public void close() {
        calling.close();
        look.close();
        dialer.close();
    }
}
