package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.endpoints.EndpointView.Current;
import dev.quorate.core.cluster.endpoints.EndpointView.NotCurrent;
import dev.quorate.core.cluster.endpoints.EndpointView.Reading;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.EndpointView.Status;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.text.Amounts;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.ChannelLease;
import dev.quorate.etcd.connection.ChannelPool;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.PooledChannel;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/// Observes one member: Status, a linearizable read, then the list and the alarms. It uses raw stubs, because jetcd's
/// client opens another channel for Status, cannot ask for a linearizable list and knows no CORRUPT.
final class GrpcMemberObserver {
    private static final String NO_LEADER = "it has no leader";

    /// Time reserved for fetching the member's own list if the linearizable read times out.
    private static final Duration LOCAL_MEMBERS_TIME = Duration.ofMillis(300);

    /// Time reserved for what a member tells without a login.
    private static final Duration ANONYMOUS_TIME = Duration.ofMillis(700);
    /// A member that has a quorum reads from it in less.
    private static final Duration QUORUM_READ_TIME = Duration.ofMillis(200);

    /// With etcd's default timeout, members elect within this time.
    private static final Duration ELECTION_TIME = Duration.ofSeconds(2);

    /// A connection that has timed out gets a third of the next poll to show that it lives.
    private static final int LIVENESS_DIVISOR = 3;

    private final GrpcDialer dialer;
    private final AuthTokens authTokens;
    private final AnonymousStatusReader statusReader;
    private final ChannelPool pool = new ChannelPool();
    private volatile Runnable onDisconnect = () -> {};

    private final Map<Url, Leaderless> leaderless = new ConcurrentHashMap<>();

    /// A member was seen without a leader at this Raft index. Until `electionEnds` it is worth waiting for one.
    private record Leaderless(long raftIndex, Deadline electionEnds) {}

    GrpcMemberObserver(GrpcDialer dialer, AuthTokens authTokens, AnonymousStatusReader statusReader) {
        this.dialer = dialer;
        this.authTokens = authTokens;
        this.statusReader = statusReader;
    }

    /// What a member has answered. If Status fails, the observer throws instead.
    record Observation(Status status, Reading reading) {}

    Observation observe(Url endpoint, Duration within) throws NoStatusException {
        var deadline = GrpcDeadlines.after(within);
        var lease = dialer.lease(endpoint, within);
        try {
            return observeOnChannel(lease, endpoint, deadline, within);
        } catch (StatusRuntimeException e) {
            // A token can expire between two calls. Only a new connection tells why an old one has broken.
            if ((authTokens.hasLogin() && CallFailure.of(e).needsNewToken()) || (lease.isReused() && !isTimeout(e))) {
                return observeOnChannel(dialer.leaseNew(endpoint, within), endpoint, deadline, within);
            }
            throw e;
        }
    }

    /// Reuses the pooled connection. If that turns out to be broken, a new one gets the rest of the time.
    Observation poll(Url endpoint, Duration within) throws NoStatusException {
        var deadline = GrpcDeadlines.after(within);
        var old = pool.take(endpoint);
        var usable = old.filter(connection -> connection.isUsable(within.dividedBy(LIVENESS_DIVISOR)));
        if (usable.isEmpty()) {
            old.ifPresent(PooledChannel::close);
        }
        try {
            return pollPooled(usable.orElseGet(() -> dial(endpoint, within)), endpoint, deadline, within);
        } catch (StatusRuntimeException e) {
            if (!isTimeout(e)
                    && !deadline.isExpired()
                    && (usable.isPresent() || CallFailure.of(e).needsNewToken())) {
                return pollPooled(dial(endpoint, within), endpoint, deadline, within);
            }
            throw e;
        }
    }

    void onDisconnect(Runnable listener) {
        onDisconnect = listener;
    }

    /// Its callbacks do not block, and the last one comes when our own threads have ended.
    private PooledChannel dial(Url endpoint, Duration within) {
        return new PooledChannel(
                dialer.channelBuilder(endpoint, within).directExecutor().build(), () -> onDisconnect.run());
    }

    /// Keeps the connection after a timeout, even amid its handshake: a new one would add to the load that may have
    /// caused the timeout.
    private Observation pollPooled(PooledChannel connection, Url endpoint, Deadline deadline, Duration within)
            throws NoStatusException {
        try {
            return pollOnChannel(connection, endpoint, deadline, within);
        } catch (StatusRuntimeException e) {
            if (isTimeout(e)) {
                connection.recordTimeout();
            } else {
                connection.close();
            }
            throw e;
        } finally {
            pool.release(endpoint, connection);
        }
    }

    /// [DeadlineExecutor] interrupts an observation that is too late to notice its own deadline.
    private static boolean isTimeout(StatusRuntimeException thrown) {
        return CallFailure.of(thrown).code() == io.grpc.Status.Code.DEADLINE_EXCEEDED
                || Thread.currentThread().isInterrupted();
    }

    /// Unlike a full observation, it does not wait for an election to end.
    private Observation pollOnChannel(PooledChannel connection, Url endpoint, Deadline deadline, Duration within)
            throws NoStatusException {
        try {
            var authed = connection.authenticate(
                    () -> authTokens.authenticate(connection.channel(), endpoint, deadline, ANONYMOUS_TIME));
            var answer = requestStatus(authed, deadline);
            var status = toStatus(answer);
            var reading = lacksLeader(status)
                    ? new NotCurrent(NO_LEADER, readLocalMembers(authed, deadline))
                    : readFromQuorum(authed, deadline, status, within, answer.getErrorsCount() > 0);
            if (lacksLeader(status)) {
                noteLeaderless(endpoint, status, ELECTION_TIME);
            }
            if (reading instanceof Current) {
                connection.recordSuccessfulRead();
            }
            return new Observation(status, reading);
        } catch (AuthTokens.NoTokenException noToken) {
            return observeWithoutLogin(connection.channel(), endpoint, deadline, within, noToken);
        }
    }

    void close() {
        pool.close();
    }

    private Observation observeOnChannel(ChannelLease lease, Url endpoint, Deadline deadline, Duration within)
            throws NoStatusException {
        var channel = lease.channel();
        try {
            var authed = authTokens.authenticate(channel, endpoint, deadline, ANONYMOUS_TIME);
            var status = readStatus(authed, deadline);
            var reading = isStillLeaderless(endpoint, status)
                    ? new NotCurrent(NO_LEADER, readLocalMembers(authed, deadline))
                    : readFromQuorum(authed, deadline, status, within, true);
            if (lacksLeader(status) && reading instanceof NotCurrent) {
                noteLeaderless(endpoint, status, Duration.ZERO);
            }
            if (!deadline.isExpired()) {
                lease.keep();
            }
            return new Observation(status, reading);
        } catch (AuthTokens.NoTokenException noToken) {
            return observeWithoutLogin(channel, endpoint, deadline, within, noToken);
        } finally {
            lease.close();
        }
    }

    /// Each wait for an election delays the recovery. So only the first observation of an outage waits, and not even
    /// that if the polls have seen the time pass. Any leader since then would have raised the index.
    private boolean isStillLeaderless(Url endpoint, Status status) {
        var known = leaderless.get(endpoint);
        return lacksLeader(status)
                && known != null
                && known.raftIndex() == status.raftIndex()
                && known.electionEnds().isExpired();
    }

    private void noteLeaderless(Url endpoint, Status status, Duration wait) {
        leaderless.merge(
                endpoint,
                new Leaderless(status.raftIndex(), GrpcDeadlines.after(wait)),
                (old, now) ->
                        old.raftIndex() == now.raftIndex() && old.electionEnds().isBefore(now.electionEnds())
                                ? old
                                : now);
    }

    private static boolean lacksLeader(Status status) {
        return status.leader().isNobody() && !status.learner();
    }

    /// A member that cannot log us in is not down. Older releases tell their status to anybody, and so does every
    /// release if authentication is off or our certificate names a user.
    private Observation observeWithoutLogin(
            Channel channel, Url endpoint, Deadline deadline, Duration within, AuthTokens.NoTokenException noToken)
            throws NoStatusException {
        if (CallFailure.of(noToken).code() == io.grpc.Status.Code.DEADLINE_EXCEEDED && hasQuorum(channel, deadline)) {
            throw new NoStatusException(Silence.DENIED, "it has a quorum, but has not answered my login yet");
        }
        var why = explainFailedRead(noToken, within);
        try {
            return new Observation(
                    readStatus(channel, deadline), new NotCurrent(why, readLocalMembers(channel, deadline)));
        } catch (StatusRuntimeException e) {
            if (!CallFailure.of(e).isDenial()) {
                throw e;
            }
        }
        var status = statusReader
                .readStatus(channel, endpoint, deadline)
                .orElseThrow(() -> new NoStatusException(Silence.OTHER, "etcd runs, but cannot log me in: " + why));
        return new Observation(status, NotCurrent.of(why));
    }

    /// etcd asks the quorum first and checks permissions afterwards, so a denied read proves a quorum too.
    private static boolean hasQuorum(Channel channel, Deadline deadline) {
        try {
            readRevision(channel, deadline.minimum(GrpcDeadlines.after(QUORUM_READ_TIME)));
            return true;
        } catch (StatusRuntimeException e) {
            return CallFailure.of(e).isDenial();
        }
    }

    private static Status readStatus(Channel authed, Deadline deadline) {
        return toStatus(requestStatus(authed, deadline));
    }

    private static StatusResponse requestStatus(Channel authed, Deadline deadline) {
        return MaintenanceGrpc.newBlockingStub(authed)
                .withDeadline(deadline)
                .status(StatusRequest.getDefaultInstance());
    }

    private static Status toStatus(StatusResponse answer) {
        return GrpcMessages.toStatus(answer)
                .orElseThrow(() -> io.grpc.Status.UNIMPLEMENTED
                        .withDescription("version " + answer.getVersion())
                        .asRuntimeException());
    }

    /// Listing alarms is an entry in the log, which every member syncs. A status without errors shows that there are
    /// none.
    private static Reading readFromQuorum(
            Channel authed, Deadline deadline, Status status, Duration within, boolean listsAlarms) {
        if (status.learner()) {
            return NotCurrent.of("it is a learner");
        }
        try {
            return readCurrentState(authed, GrpcDeadlines.shorten(deadline, LOCAL_MEMBERS_TIME), listsAlarms);
        } catch (StatusRuntimeException e) {
            return new NotCurrent(explainFailedRead(e, within), readLocalMembers(authed, deadline));
        }
    }

    /// Fetches the list after the read has returned, so that it is at least as new. Listing alarms goes through Raft
    /// anyway, so it need not wait for the read.
    private static Reading readCurrentState(Channel authed, Deadline deadline, boolean listsAlarms) {
        Future<AlarmResponse> alarming = listsAlarms
                ? MaintenanceGrpc.newFutureStub(authed).withDeadline(deadline).alarm(GrpcMessages.listAlarmsRequest())
                : CompletableFuture.completedFuture(AlarmResponse.getDefaultInstance());
        var revision = readRevision(authed, deadline);
        var members =
                ClusterGrpc.newBlockingStub(authed).withDeadline(deadline).memberList(GrpcMessages.memberListRequest());
        var alarms = GrpcDeadlines.await(alarming, deadline);
        return GrpcMessages.toMembers(members)
                .<Reading>map(list -> new Current(revision, list, GrpcMessages.toAlarms(alarms)))
                .orElseGet(() -> NotCurrent.of("it lists a member whose peer URL I cannot read"));
    }

    /// Returns the member list that this member has applied locally, which may be stale.
    private static List<Member> readLocalMembers(Channel authed, Deadline deadline) {
        try {
            var cluster = ClusterGrpc.newBlockingStub(authed).withDeadline(deadline);
            var answer = cluster.memberList(MemberListRequest.getDefaultInstance());
            return GrpcMessages.toMembers(answer).orElse(List.of());
        } catch (StatusRuntimeException _) {
            return List.of();
        }
    }

    private static long readRevision(Channel authed, Deadline deadline) {
        var key = ByteString.copyFromUtf8(AuthTokens.PROBE_KEY);
        var request = RangeRequest.newBuilder().setKey(key).setKeysOnly(true).build();
        var answer = KVGrpc.newBlockingStub(authed).withDeadline(deadline).range(request);
        return answer.getHeader().getRevision();
    }

    /// Explains a failed read. Rethrows a denial or a broken connection, because neither is a reading.
    private static String explainFailedRead(StatusRuntimeException thrown, Duration within) {
        var failure = CallFailure.of(thrown);
        if (failure.isDenial() || failure.findCause(IOException.class).isPresent()) {
            throw thrown;
        }
        return switch (failure.code()) {
            case DEADLINE_EXCEEDED -> "it cannot read from a quorum within " + Amounts.duration(within);
            case RESOURCE_EXHAUSTED -> "it has too many requests to answer a read";
            case DATA_LOSS -> "it holds corrupt data";
            case UNAVAILABLE, FAILED_PRECONDITION -> explainUnavailable(failure);
            case OK,
                    CANCELLED,
                    UNKNOWN,
                    INVALID_ARGUMENT,
                    NOT_FOUND,
                    ALREADY_EXISTS,
                    PERMISSION_DENIED,
                    ABORTED,
                    OUT_OF_RANGE,
                    UNIMPLEMENTED,
                    INTERNAL,
                    UNAUTHENTICATED -> "it fails a read with the error " + failure.code();
        };
    }

    private static String explainUnavailable(CallFailure failure) {
        if (failure.isFromLearner()) {
            return "it is a learner";
        }
        return failure.mentions("no leader") ? NO_LEADER : "it cannot read from a quorum now";
    }
}
