package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.EndpointView.Current;
import dev.quorate.core.cluster.EndpointView.NotCurrent;
import dev.quorate.core.cluster.EndpointView.Reading;
import dev.quorate.core.cluster.EndpointView.Silence;
import dev.quorate.core.cluster.EndpointView.Status;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// Observes one member, over a connection of its own: Status, a linearizable read, then the list and the alarms. Raw
/// stubs: jetcd's client opens another channel for Status, cannot ask for a linearizable list and knows no CORRUPT.
final class Look {
    private static final String NO_LEADER = "it has no leader";

    /// Time reserved for fetching the member's own list if the linearizable read times out.
    private static final Duration FOR_ITS_OWN_LIST = Duration.ofMillis(300);

    /// Time reserved for what a member tells without a login.
    private static final Duration WITHOUT_LOGIN = Duration.ofMillis(700);
    /// A member that has a quorum reads from it in less.
    private static final Duration QUORUM_READ = Duration.ofMillis(200);

    /// A connection that has timed out gets a third of the next poll to show that it lives.
    private static final int SHARE_AFTER_TIMEOUT = 3;

    private final Dialer dialer;
    private final Logins logins;
    private final PublicStatus publicStatus;
    private final KeptChannels kept = new KeptChannels();
    private volatile Runnable onDisconnect = () -> {};

    Look(Dialer dialer, Logins logins, PublicStatus publicStatus) {
        this.dialer = dialer;
        this.logins = logins;
        this.publicStatus = publicStatus;
    }

    /// What a member has answered. If Status fails, the observer throws instead.
    record Seen(Status status, Reading reading) {}

    Seen at(Url endpoint, Duration within) throws NoStatusException {
        var deadline = Waits.deadline(within);
        try {
            return once(endpoint, deadline, within);
        } catch (StatusRuntimeException e) {
            // A token can expire between two calls.
            if (logins.isConfigured() && Failure.of(e).wantsNewToken()) {
                return once(endpoint, deadline, within);
            }
            throw e;
        }
    }

    /// Reuses the pooled connection. If that turns out to be broken, a new one gets the rest of the time.
    Seen briefly(Url endpoint, Duration within) throws NoStatusException {
        var deadline = Waits.deadline(within);
        var old = kept.take(endpoint);
        var usable = old.filter(connection -> connection.isUsable(within.dividedBy(SHARE_AFTER_TIMEOUT)));
        if (usable.isEmpty()) {
            old.ifPresent(KeptChannel::close);
        }
        try {
            return over(usable.orElseGet(() -> dial(endpoint, within)), endpoint, deadline, within);
        } catch (StatusRuntimeException e) {
            if (!isTimeout(e)
                    && !deadline.isExpired()
                    && (usable.isPresent() || Failure.of(e).wantsNewToken())) {
                return over(dial(endpoint, within), endpoint, deadline, within);
            }
            throw e;
        }
    }

    void onDisconnect(Runnable listener) {
        onDisconnect = listener;
    }

    /// Its callbacks do not block, and the last one comes when our own threads have ended.
    private KeptChannel dial(Url endpoint, Duration within) {
        return new KeptChannel(dialer.builder(endpoint, within).directExecutor().build(), () -> onDisconnect.run());
    }

    /// Keeps the connection after a timeout, even amid its handshake: a new one would add to the load that may have
    /// caused the timeout.
    private Seen over(KeptChannel connection, Url endpoint, Deadline deadline, Duration within)
            throws NoStatusException {
        try {
            return glance(connection, endpoint, deadline, within);
        } catch (StatusRuntimeException e) {
            if (isTimeout(e)) {
                connection.noteTimeout();
            } else {
                connection.close();
            }
            throw e;
        } finally {
            kept.keep(endpoint, connection);
        }
    }

    /// [CallThreads] interrupts an observation that is too late to notice its own deadline.
    private static boolean isTimeout(StatusRuntimeException thrown) {
        return Failure.of(thrown).code() == io.grpc.Status.Code.DEADLINE_EXCEEDED
                || Thread.currentThread().isInterrupted();
    }

    /// Unlike a full observation, it does not wait for an election to end.
    private Seen glance(KeptChannel connection, Url endpoint, Deadline deadline, Duration within)
            throws NoStatusException {
        try {
            var line = connection.loggedIn(() -> logins.on(connection.channel(), endpoint, deadline, WITHOUT_LOGIN));
            var answer = statusAnswer(line, deadline);
            var status = status(answer);
            var reading = status.leader().isNobody() && !status.learner()
                    ? new NotCurrent(NO_LEADER, itsOwnList(line, deadline))
                    : reading(line, deadline, status, within, answer.getErrorsCount() > 0);
            if (reading instanceof Current) {
                connection.noteRead();
            }
            return new Seen(status, reading);
        } catch (Logins.NotNow noToken) {
            return withoutLogin(connection.channel(), endpoint, deadline, within, noToken);
        }
    }

    void close() {
        kept.close();
    }

    private Seen once(Url endpoint, Deadline deadline, Duration within) throws NoStatusException {
        var channel = dialer.channel(endpoint, within);
        try {
            var line = logins.on(channel, endpoint, deadline, WITHOUT_LOGIN);
            var status = status(line, deadline);
            return new Seen(status, reading(line, deadline, status, within, true));
        } catch (Logins.NotNow noToken) {
            return withoutLogin(channel, endpoint, deadline, within, noToken);
        } finally {
            channel.shutdownNow();
        }
    }

    /// A member that cannot log us in is not down. Older releases tell their status to anybody, and so does every
    /// release if authentication is off or our certificate names a user.
    private Seen withoutLogin(Channel channel, Url endpoint, Deadline deadline, Duration within, Logins.NotNow noToken)
            throws NoStatusException {
        if (Failure.of(noToken).code() == io.grpc.Status.Code.DEADLINE_EXCEEDED && hasQuorum(channel, deadline)) {
            throw new NoStatusException(Silence.DENIED, "it has a quorum, but has not answered my login yet");
        }
        var why = whyNotCurrent(noToken, within);
        try {
            return new Seen(status(channel, deadline), new NotCurrent(why, itsOwnList(channel, deadline)));
        } catch (StatusRuntimeException e) {
            if (!Failure.of(e).isDenial()) {
                throw e;
            }
        }
        var status = publicStatus
                .of(channel, endpoint, deadline)
                .orElseThrow(() -> new NoStatusException(Silence.OTHER, "etcd runs, but cannot log me in: " + why));
        return new Seen(status, new NotCurrent(why));
    }

    /// etcd asks the quorum first and checks permissions afterwards, so a denied read proves a quorum too.
    private static boolean hasQuorum(Channel channel, Deadline deadline) {
        try {
            revision(channel, deadline.minimum(Waits.deadline(QUORUM_READ)));
            return true;
        } catch (StatusRuntimeException e) {
            return Failure.of(e).isDenial();
        }
    }

    private static Status status(Channel line, Deadline deadline) {
        return status(statusAnswer(line, deadline));
    }

    private static StatusResponse statusAnswer(Channel line, Deadline deadline) {
        return MaintenanceGrpc.newBlockingStub(line).withDeadline(deadline).status(StatusRequest.getDefaultInstance());
    }

    private static Status status(StatusResponse answer) {
        return Dialect.status(answer)
                .orElseThrow(() -> io.grpc.Status.UNIMPLEMENTED
                        .withDescription("version " + answer.getVersion())
                        .asRuntimeException());
    }

    /// Listing alarms is an entry in the log, which every member syncs. A status without errors shows that there are
    /// none.
    private static Reading reading(
            Channel line, Deadline deadline, Status status, Duration within, boolean listsAlarms) {
        if (status.learner()) {
            return new NotCurrent("it is a learner");
        }
        try {
            return afterABarrier(line, Waits.before(deadline, FOR_ITS_OWN_LIST), listsAlarms);
        } catch (StatusRuntimeException e) {
            return new NotCurrent(whyNotCurrent(e, within), itsOwnList(line, deadline));
        }
    }

    /// Fetches the list after the read has returned, so that it is at least as new. Listing alarms goes through Raft
    /// anyway, so it need not wait for the read.
    private static Reading afterABarrier(Channel line, Deadline deadline, boolean listsAlarms) {
        Future<AlarmResponse> alarming = listsAlarms
                ? MaintenanceGrpc.newFutureStub(line).withDeadline(deadline).alarm(Dialect.allAlarms())
                : CompletableFuture.completedFuture(AlarmResponse.getDefaultInstance());
        var revision = revision(line, deadline);
        var members = ClusterGrpc.newBlockingStub(line).withDeadline(deadline).memberList(Dialect.currentMembers());
        var alarms = Waits.answer(alarming, deadline);
        return Dialect.members(members)
                .<Reading>map(list -> new Current(revision, list, Dialect.alarms(alarms)))
                .orElseGet(() -> new NotCurrent("it lists a member whose peer URL I cannot read"));
    }

    /// Returns the member list that this member has applied locally, which may be stale.
    private static List<Member> itsOwnList(Channel line, Deadline deadline) {
        try {
            return Dialect.members(ClusterGrpc.newBlockingStub(line)
                            .withDeadline(deadline)
                            .memberList(MemberListRequest.getDefaultInstance()))
                    .orElse(List.of());
        } catch (StatusRuntimeException _) {
            return List.of();
        }
    }

    private static long revision(Channel line, Deadline deadline) {
        return KVGrpc.newBlockingStub(line)
                .withDeadline(deadline)
                .range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(Logins.PROBE_KEY))
                        .setKeysOnly(true)
                        .build())
                .getHeader()
                .getRevision();
    }

    /// Explains a failed read. Rethrows a denial or a broken connection, because neither is a reading.
    private static String whyNotCurrent(StatusRuntimeException thrown, Duration within) {
        var failure = Failure.of(thrown);
        if (failure.isDenial() || failure.cause(IOException.class).isPresent()) {
            throw thrown;
        }
        return switch (failure.code()) {
            case DEADLINE_EXCEEDED -> "it cannot read from a quorum within " + within.toMillis() + " ms";
            case RESOURCE_EXHAUSTED -> "it has too many requests to answer a read";
            case DATA_LOSS -> "it holds corrupt data";
            case UNAVAILABLE, FAILED_PRECONDITION -> unable(failure);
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
                    UNAUTHENTICATED -> "it answers a read with " + failure.code();
        };
    }

    private static String unable(Failure failure) {
        if (failure.isFromLearner()) {
            return "it is a learner";
        }
        return failure.says("no leader") ? NO_LEADER : "it cannot read from a quorum now";
    }
}
