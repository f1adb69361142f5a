package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Compacts or defragments at one member. Both may take minutes, so they use a bare channel that notices a dead host.
record MaintenanceCalls(GrpcDialer dialer, ClientInterceptor login, Url via, Duration within) {
    /// Kept short, so that the check before the call is still valid when the call is sent.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /// etcd allows a ping every 5 s, and a blocked member still answers them.
    private static final long PING_SECONDS = 20;

    /// Compacts in two rounds. etcd 3.4 counts the pages of a compaction as free only after its next write, and under
    /// NOSPACE there is none but the second round.
    CallOutcome compact(long revision) {
        return callMember(authed -> {
            if (revision > 1) {
                compact(authed, revision - 1);
            }
            compact(authed, revision);
            return new CallOutcome.Done(List.of("compacted to revision " + revision));
        });
    }

    /// etcd refuses a revision that is compacted already, but first waits until the member has finished with it.
    private void compact(Channel authed, long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        try {
            var keys = KVGrpc.newBlockingStub(authed).withDeadline(GrpcDeadlines.after(within));
            keys.compact(request.build());
        } catch (StatusRuntimeException e) {
            if (!CallFailure.of(e).mentions("has been compacted")) {
                throw e;
            }
        }
    }

    CallOutcome defragment() {
        return callMember(authed -> {
            try {
                MaintenanceGrpc.newBlockingStub(authed)
                        .withDeadline(GrpcDeadlines.after(within))
                        .defragment(DefragmentRequest.getDefaultInstance());
                return new CallOutcome.Done(List.of("defragmented " + via.host()));
            } catch (StatusRuntimeException e) {
                // The errors of the file system come without a code.
                var failure = CallFailure.of(e);
                if (failure.code() == Status.Code.UNKNOWN && failure.mentions("no space left on device")) {
                    return new CallOutcome.Refused(
                            "The data disk of " + via.host() + " is full, so etcd keeps its old file."
                                    + " Make room there, but keep etcd's `member` directory.");
                }
                throw e;
            }
        });
    }

    private CallOutcome callMember(Function<Channel, CallOutcome> call) {
        var connectWithin = NetworkDeadline.of(CONNECT_TIMEOUT);
        var channel = dialer.channelBuilder(via, connectWithin)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .build();
        try {
            try {
                if (!GrpcDialer.awaitConnection(channel, GrpcDeadlines.after(connectWithin))) {
                    return new CallOutcome.NotNow(via + " does not accept connections; nothing was sent.");
                }
            } catch (StatusRuntimeException e) {
                return GrpcOutcomes.notSent(e, via, connectWithin);
            }
            return call.apply(ClientInterceptors.intercept(channel, login));
        } finally {
            channel.shutdownNow();
        }
    }
}
