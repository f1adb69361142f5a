package dev.quorate.etcd;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.SnapshotReader.TransferListener;
import dev.quorate.core.text.Amounts;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.JetcdSession;
import dev.quorate.etcd.connection.TlsContextCache;
import dev.quorate.etcd.snapshot.SnapshotSaver;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmType;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/// Makes a call that changes the cluster, without retries, and returns its outcome.
record MutatingCalls(GrpcDialer dialer, AuthTokens logins, SnapshotSaver saver) {
    private static final long LEASE_SECONDS = 60;

    /// `transfer` is notified of how much of a snapshot has arrived.
    CallOutcome execute(EtcdCall call, Url via, Duration within, TransferListener transfer) {
        try (var session = JetcdSession.open(dialer, logins, via, within)) {
            return dispatch(call, session, via, within, transfer);
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            return GrpcOutcomes.notSent(e, via, within);
        }
    }

    private CallOutcome dispatch(
            EtcdCall call, JetcdSession session, Url via, Duration within, TransferListener transfer) {
        try {
            return switch (call) {
                case EtcdCall.MoveLeader(var to) -> {
                    session.await(session.client().getMaintenanceClient().moveLeader(to.value()));
                    yield succeeded("moved leadership to " + to.hex());
                }
                case EtcdCall.Remove(var member) -> {
                    var left = session.await(session.cluster().removeMember(member.value()))
                            .getMembers();
                    yield succeeded("removed member " + member.hex() + ", "
                            + Amounts.count(left.size(), "member is", "members are") + " left");
                }
                case EtcdCall.Add(var peerUrl, var learner) -> {
                    var answer = session.await(session.cluster().addMember(toUris(peerUrl), learner));
                    var id = new MemberId(answer.getMember().getId());
                    yield succeeded("added " + (learner ? "learner " : "voter ") + id.hex() + " at " + peerUrl);
                }
                case EtcdCall.Update(var member, var peerUrl) -> {
                    session.await(session.cluster().updateMember(member.value(), toUris(peerUrl)));
                    yield succeeded("member " + member.hex() + " has the peer URL " + peerUrl + " now");
                }
                case EtcdCall.Promote(var member) -> {
                    session.await(session.cluster().promoteMember(member.value()));
                    yield succeeded("promoted learner " + member.hex() + " to voter");
                }
                case EtcdCall.DisarmCorrupt _ -> disarmAlarms(GrpcMessages::isCorrupt, " CORRUPT", via, within);
                case EtcdCall.DisarmAlarms _ -> disarmAlarms(_ -> true, "", via, within);
                case EtcdCall.DisarmNoSpace _ ->
                    disarmAlarms(alarm -> alarm.getAlarm() == AlarmType.NOSPACE, " NOSPACE", via, within);
                case EtcdCall.Compact(var revision) ->
                    new MaintenanceCalls(dialer, session.login(), via, within).compact(revision);
                case EtcdCall.Defragment _ -> new MaintenanceCalls(dialer, session.login(), via, within).defragment();
                case EtcdCall.TryWrite _ -> tryWrite(session);
                case EtcdCall.Save(var fileName) -> saver.save(fileName, session, via, within, transfer);
            };
        } catch (ExecutionException | StatusRuntimeException e) {
            return GrpcOutcomes.of(CallFailure.of(e), call, via, within);
        } catch (TimeoutException _) {
            return GrpcOutcomes.timedOut(within);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new CallOutcome.Unknown("the bot was shut down while it waited for the answer");
        }
    }

    /// Uses a bare channel, because jetcd does not know the CORRUPT alarm.
    private CallOutcome disarmAlarms(Predicate<AlarmMember> which, String kind, Url via, Duration within) {
        return logins.callMaintenanceAlone(via, within, etcd -> {
            var raised = etcd.alarm(GrpcMessages.listAlarmsRequest()).getAlarmsList().stream()
                    .filter(which)
                    .toList();
            raised.forEach(alarm -> etcd.alarm(GrpcMessages.disarmRequest(alarm)));
            return succeeded("disarmed " + Amounts.count(raised.size(), "alarm") + kind);
        });
    }

    /// Sends many writes at once. After a lone start, etcd skips as many writes as its database was ahead of its log:
    /// each takes the place of a lost entry and is never answered.
    private static CallOutcome tryWrite(JetcdSession session)
            throws ExecutionException, TimeoutException, InterruptedException {
        var leases = session.client().getLeaseClient();
        var tried = new ArrayList<CompletableFuture<?>>();
        for (var count = 0; count < AuthTokens.FILLER_WRITES; count++) {
            tried.add(leases.grant(LEASE_SECONDS));
        }
        session.await(CompletableFuture.anyOf(tried.toArray(CompletableFuture[]::new)));
        return succeeded("a test write succeeded");
    }

    private static CallOutcome succeeded(String note) {
        return new CallOutcome.Done(List.of(note));
    }

    private static List<URI> toUris(Url peerUrl) {
        return List.of(URI.create(peerUrl.toString()));
    }
}
