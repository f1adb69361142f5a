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
import dev.quorate.core.port.SshTunnelPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One cluster's etcd, over the v2 API, whatever version its members say they run. Every observation and call has a
/// connection of its own.
final class HttpEtcd implements EtcdPort, AutoCloseable {
    private final Clock clock;
    private final Optional<EtcdAccess.Login> login;
    private final Trust trust;
    private final Optional<SshTunnelPort> tunnel;
    private final CallThreads calling;

    HttpEtcd(EtcdAccess access, Clock clock) {
        this.clock = clock;
        login = access.login();
        tunnel = access.tunnel();
        trust = new Trust(access.tls());
        calling = new CallThreads("etcd-v2-", clock);
    }

    /// Returns the endpoint's version. Empty if no etcd reports one in time.
    Optional<ReportedVersion> version(Url endpoint, Duration deadline) {
        return calling.within(deadline, () -> {
                    try (var line = line(endpoint, deadline)) {
                        return ReportedVersion.of(line.get("/version"));
                    } catch (IOException | Trust.Unusable e) {
                        return Optional.<ReportedVersion>empty();
                    }
                })
                .flatMap(said -> said);
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        CallThreads.StatusReader reader = () -> {
            try (var line = line(endpoint, deadline)) {
                return new HttpLook(line, clock, deadline).seen();
            }
        };
        return calling.look(endpoint, deadline, reader, e -> SilenceCause.overHttp(e, deadline));
    }

    /// Hashes the member's current data, because the v2 API cannot read past revisions.
    @Override
    public DataHash hash(Url endpoint, long revision, Duration deadline) {
        return calling.within(deadline, () -> {
                    try (var line = line(endpoint, deadline)) {
                        return HttpKeys.hash(line, revision);
                    } catch (IOException | Trust.Unusable e) {
                        return new DataHash.Failed(
                                SilenceCause.overHttp(e, deadline).clause());
                    }
                })
                .orElseGet(() -> new DataHash.Failed(SilenceCause.late(deadline).clause()));
    }

    /// Always unknown, because only etcd 3 has a database.
    @Override
    public Shared hasChange(StoredChange change, Url endpoint, Duration deadline) {
        return Shared.UNKNOWN;
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return switch (call) {
            case EtcdCall.Remove(var member) -> sent(call, "DELETE", "/v2/members/" + member.hex(), "", via, deadline);
            case EtcdCall.Add(var peerUrl, var learner) ->
                learner
                        ? HttpReplies.foreign(via, "no learners")
                        : sent(call, "POST", "/v2/members", body(peerUrl), via, deadline);
            case EtcdCall.Update(var member, var peerUrl) ->
                sent(call, "PUT", "/v2/members/" + member.hex(), body(peerUrl), via, deadline);
            case EtcdCall.TryWrite _ -> HttpReplies.foreign(via, "no leases");
            case EtcdCall.Promote _ -> HttpReplies.foreign(via, "no learners");
            case EtcdCall.MoveLeader _ -> HttpReplies.foreign(via, "no leadership transfer");
            case EtcdCall.Compact _, EtcdCall.Defragment _ -> HttpReplies.foreign(via, "no database file");
            case EtcdCall.DisarmCorrupt _, EtcdCall.DisarmAlarms _, EtcdCall.DisarmNoSpace _ ->
                HttpReplies.foreign(via, "no alarms");
            case EtcdCall.Save _ -> HttpReplies.foreign(via, "no snapshots");
        };
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return observe(endpoint, deadline);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return new StoredMembers.Unread("nobody can read its database from here");
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return new Probe.Result.Untried("this API has no way to ask");
    }

    /// Metrics and certificates do not depend on the API, so [EtcdByGeneration] never asks here.
    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return Vitals.NONE;
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return call(call, via, still);
    }

    /// Always false, because the v2 API makes no snapshots.
    @Override
    public boolean isIntact(Snapshot snapshot) {
        return false;
    }

    /// The v2 API makes no snapshots; the data copies of etcd 2 stay on their hosts.
    @Override
    public List<Snapshot> snapshots() {
        return List.of();
    }

    @Override
    public void close() {
        calling.close();
    }

    private CallOutcome sent(EtcdCall call, String method, String path, String body, Url via, Duration deadline) {
        return calling.within(deadline, () -> {
                    try (var line = line(via, deadline)) {
                        return HttpReplies.of(line.send(method, path, body), call);
                    } catch (IOException e) {
                        return HttpReplies.broken(e, via, deadline);
                    } catch (Trust.Unusable e) {
                        return Replies.notSent(e, via, deadline);
                    }
                })
                .orElseGet(() -> Replies.late(deadline));
    }

    private HttpConnection line(Url endpoint, Duration deadline) {
        return HttpConnection.to(endpoint, trust, tunnel, login, calling.threads(), deadline);
    }

    private static String body(Url peerUrl) {
        return "{\"peerURLs\":[\"" + peerUrl + "\"]}";
    }
}
