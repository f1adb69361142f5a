package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Cluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A jetcd client on one endpoint, logged in, for one piece of work with one deadline.
public record JetcdSession(Client client, Deadline deadline, ClientInterceptor login, Optional<ManagedChannel> tunnel)
        implements AutoCloseable {
    private static final Duration DEADLINE_GRACE = Duration.ofMillis(250);

    /// A call that may take an hour must not wait as long for its login, and then be sent to a changed cluster.
    private static final Duration MAX_LOGIN_TIME = Duration.ofSeconds(30);

    /// Opens a session and logs in if needed. If this throws, nothing but the login was sent.
    public static JetcdSession open(GrpcDialer dialer, AuthTokens authTokens, Url endpoint, Duration within) {
        var deadline = GrpcDeadlines.after(within);
        var login = authTokens
                .obtainFreshToken(endpoint, within.compareTo(MAX_LOGIN_TIME) < 0 ? within : MAX_LOGIN_TIME)
                .toInterceptor();
        var tunnel = dialer.openTunnelChannel(endpoint, within);
        // The first interceptor is the last to see a call.
        var interceptors = List.of(redirectTo(tunnel, deadline), login);
        return new JetcdSession(dialer.openClient(endpoint, within, interceptors), deadline, login, tunnel);
    }

    public Cluster cluster() {
        return client.getClusterClient();
    }

    /// Waits for the answer. gRPC enforces the deadline; a slightly later timeout covers what gRPC may miss.
    public <T> T await(CompletableFuture<T> answer) throws ExecutionException, TimeoutException, InterruptedException {
        return answer.get(
                deadline.timeRemaining(TimeUnit.MILLISECONDS) + DEADLINE_GRACE.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        client.close();
        tunnel.ifPresent(ManagedChannel::shutdownNow);
    }

    /// Sets the deadline on each call. Behind a tunnel, jetcd's own channel gets no call, and so never connects.
    private static ClientInterceptor redirectTo(Optional<ManagedChannel> tunnel, Deadline deadline) {
        return new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return (tunnel.isPresent() ? tunnel.get() : next).newCall(method, options.withDeadline(deadline));
            }
        };
    }
}
