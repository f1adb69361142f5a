package dev.quorate.etcd;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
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
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;

/// One cluster's etcd, over the v2 API, whatever version its members say they run. Every observation and call has a
/// connection of its own.
final class HttpEtcd implements EtcdPort, AutoCloseable {
    private final Clock clock;
    private final Optional<EtcdAccess.Login> login;
    private final EtcdHttpClient client;
    private final DeadlineExecutor executor;
    private final V2StoreReader storeReader;

    HttpEtcd(EtcdAccess access, Clock clock, EtcdHttpClient client) {
        this.clock = clock;
        login = access.login();
        this.client = client;
        executor = new DeadlineExecutor("etcd-v2-", clock);
        storeReader =
                new V2StoreReader(executor, (endpoint, deadline) -> client.openForReads(endpoint, login, deadline));
    }

    /// Returns the endpoint's version. Empty if no etcd reports one in time.
    Optional<ReportedVersion> readVersion(Url endpoint, Duration deadline) {
        return executor.runWithin(deadline, () -> {
                    try (var http = client.open(endpoint, login, deadline)) {
                        return ReportedVersion.parse(http.get("/version"));
                    } catch (IOException | TlsContextCache.UnusableFilesException e) {
                        return Optional.<ReportedVersion>empty();
                    }
                })
                .flatMap(reported -> reported);
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        DeadlineExecutor.ObservationTask reader = () -> {
            try (var http = client.open(endpoint, login, deadline)) {
                return new V2MemberObserver(http, clock, deadline).observe();
            }
        };
        return executor.observe(endpoint, deadline, reader, e -> NoAnswerCause.ofHttpFailure(e, deadline));
    }

    /// Adds the v2 store to an answer that has come through either API.
    EndpointView addV2Store(EndpointView view, Duration timeLeft) {
        return storeReader.addTo(view, timeLeft);
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return new DataHash.Unable("etcd 2 has no database");
    }

    @Override
    public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        Callable<DataHash> hashing = () -> {
            try (var http = client.open(endpoint, login, deadline)) {
                return V2KeyHasher.hash(http, upToIndex);
            } catch (IOException | TlsContextCache.UnusableFilesException e) {
                return new DataHash.Failed(
                        NoAnswerCause.ofHttpFailure(e, deadline).clause());
            }
        };
        return executor.runWithin(deadline, hashing)
                .orElseGet(() ->
                        new DataHash.Failed(NoAnswerCause.timeout(deadline).clause()));
    }

    /// etcd 2 keeps no history of its keys.
    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return Optional.of(reading.apply(KeySpace.NONE));
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return Optional.empty();
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return switch (call) {
            case EtcdCall.Remove(var member) ->
                sendChange(call, "DELETE", "/v2/members/" + member.hex(), "", via, deadline);
            case EtcdCall.Add(var peerUrl, var learner) ->
                learner
                        ? V2Outcomes.refuseUnsupported(via, "no learners")
                        : sendChange(call, "POST", "/v2/members", peerUrlsJson(peerUrl), via, deadline);
            case EtcdCall.Update(var member, var peerUrl) ->
                sendChange(call, "PUT", "/v2/members/" + member.hex(), peerUrlsJson(peerUrl), via, deadline);
            case EtcdCall.TryWrite _ -> V2Outcomes.refuseUnsupported(via, "no leases");
            case EtcdCall.Promote _ -> V2Outcomes.refuseUnsupported(via, "no learners");
            case EtcdCall.MoveLeader _ -> V2Outcomes.refuseUnsupported(via, "no leadership transfer");
            case EtcdCall.Compact _, EtcdCall.Defragment _ -> V2Outcomes.refuseUnsupported(via, "no database file");
            case EtcdCall.DisarmCorrupt _, EtcdCall.DisarmAlarms _, EtcdCall.DisarmNoSpace _ ->
                V2Outcomes.refuseUnsupported(via, "no alarms");
            case EtcdCall.Save _ -> V2Outcomes.refuseUnsupported(via, "no snapshots");
        };
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return observe(endpoint, deadline);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return new StoredMembers.Unread("its database cannot be read through the v2 API");
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return new Probe.Result.Untried("the v2 API cannot check this");
    }

    /// Metrics and certificates do not depend on the API, so [EtcdApiRouter] never asks here.
    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return Vitals.NONE;
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return call(call, via, still);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        throw new IOException(endpoint + " speaks only the v2 API, which has no revisions");
    }

    /// Always false, because the v2 API makes no snapshots.
    @Override
    public boolean isIntact(Snapshot snapshot) {
        return false;
    }

    /// The v2 API makes no snapshots; the data copies of etcd 2 stay on their hosts.
    @Override
    public List<Snapshot> listSnapshots() {
        return List.of();
    }

    @Override
    public void close() {
        executor.close();
    }

    private CallOutcome sendChange(EtcdCall call, String method, String path, String body, Url via, Duration deadline) {
        return executor.runWithin(deadline, () -> {
                    try (var http = client.open(via, login, deadline)) {
                        return V2Outcomes.of(http.change(method, path, body), call);
                    } catch (IOException e) {
                        return V2Outcomes.fromException(e, via, deadline);
                    } catch (TlsContextCache.UnusableFilesException e) {
                        return GrpcOutcomes.notSent(e, via, deadline);
                    }
                })
                .orElseGet(() -> GrpcOutcomes.timedOut(deadline));
    }

    private static String peerUrlsJson(Url peerUrl) {
        return "{\"peerURLs\":[\"" + peerUrl + "\"]}";
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        throw new IOException("etcd 2 keeps no history of its keys");
    }
}
