package dev.quorate.etcd.connection;

import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// A connection that is reused for polls, with its login. One caller uses it at a time.
public final class PooledChannel {
    /// A proxy keeps the connection open across a restore, after which a member waits forever to check an old token.
    private static final int USES_BEFORE_TOKEN_CHECK = 3;

    private final ManagedChannel channel;
    private Optional<Channel> authedChannel = Optional.empty();
    private int usesWithoutRead;
    private boolean hasTimedOut;

    public PooledChannel(ManagedChannel channel) {
        this.channel = channel;
    }

    public PooledChannel(ManagedChannel channel, Runnable onDisconnect) {
        this(channel);
        listenForDisconnect(ConnectivityState.IDLE, onDisconnect);
    }

    private void listenForDisconnect(ConnectivityState before, Runnable onDisconnect) {
        channel.notifyWhenStateChanged(before, () -> {
            var now = channel.getState(false);
            if (channel.isShutdown()) {
                return;
            }
            // Only an established connection goes back to IDLE. A failed connect ends in TRANSIENT_FAILURE.
            if (before == ConnectivityState.READY || now == ConnectivityState.IDLE) {
                onDisconnect.run();
            }
            listenForDisconnect(now, onDisconnect);
        });
    }

    public ManagedChannel channel() {
        return channel;
    }

    /// Checking the token at each use would turn a late answer into a new login.
    public Channel authenticate(Supplier<Channel> login) {
        if (usesWithoutRead++ >= USES_BEFORE_TOKEN_CHECK || authedChannel.isEmpty()) {
            authedChannel = Optional.of(login.get());
        }
        return authedChannel.orElseThrow();
    }

    public void recordSuccessfulRead() {
        usesWithoutRead = 0;
    }

    public void recordTimeout() {
        hasTimedOut = true;
    }

    /// False if it is broken, or waits out gRPC's back-off. After a timeout it may also be half-open, so it must carry
    /// an answer within this time.
    public boolean isUsable(Duration within) {
        if (hasTimedOut && isOpen()) {
            hasTimedOut = !answersWithin(within);
        }
        return !hasTimedOut && isOpen();
    }

    private boolean isOpen() {
        var state = channel.getState(false);
        return state == ConnectivityState.READY || state == ConnectivityState.CONNECTING;
    }

    /// A member lists the members from memory. A denial is an answer too.
    private boolean answersWithin(Duration within) {
        try {
            ClusterGrpc.newBlockingStub(channel)
                    .withDeadline(GrpcDeadlines.after(within))
                    .memberList(MemberListRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            return CallFailure.of(e).code() != Status.Code.DEADLINE_EXCEEDED;
        }
    }

    public void close() {
        channel.shutdownNow();
    }
}
