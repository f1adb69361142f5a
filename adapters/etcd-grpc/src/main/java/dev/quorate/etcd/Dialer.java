package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.SshTunnelPort;
import io.etcd.jetcd.Client;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/// Opens a new connection to exactly one endpoint for each observation or call. A reused connection could be stale
/// after an outage, with its own back-off. A new one costs about a millisecond and is never stale.
final class Dialer implements AutoCloseable {
    private static final long QUIET_MILLIS = 250;
    private static final long LONGEST_MILLIS = 2000;

    private final Trust trust;
    private final Optional<SshTunnelPort> tunnel;
    private final ExecutorService executor;
    private final EventLoops shared;
    private final EventLoopGroup loops;

    Dialer(Trust trust, Optional<SshTunnelPort> tunnel, ExecutorService executor, EventLoops shared) {
        this.shared = shared;
        this.loops = shared.take();
        this.trust = trust;
        this.tunnel = tunnel;
        this.executor = executor;
    }

    /// Returns a bare channel, for the calls that jetcd's client gets wrong. It connects on the first call.
    ManagedChannel channel(Url endpoint, Duration connectWithin) {
        return builder(endpoint, connectWithin).build();
    }

    /// Connects, and waits until the member itself has spoken. The kernel accepts connections for a frozen one too.
    static boolean connects(ManagedChannel channel, Deadline deadline) {
        var state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            var changed = new CompletableFuture<Boolean>();
            channel.notifyWhenStateChanged(state, () -> changed.complete(true));
            Waits.answer(changed, deadline);
            state = channel.getState(true);
        }
        return state == ConnectivityState.READY;
    }

    NettyChannelBuilder builder(Url endpoint, Duration connectWithin) {
        var builder = tunnel.map(way -> through(way, endpoint))
                .orElseGet(() -> NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
                        .channelType(NioSocketChannel.class))
                .eventLoopGroup(loops)
                .executor(executor)
                .offloadExecutor(executor)
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.clamp(connectWithin.toMillis(), 1, Integer.MAX_VALUE))
                // Members are dialed directly, even if the runtime is configured with a web proxy.
                .proxyDetector(_ -> null)
                .disableRetry();
        if (isTls(endpoint)) {
            builder.sslContext(trust.context());
        } else {
            builder.usePlaintext();
        }
        return builder;
    }

    /// The name is not resolved here. TLS checks the certificate against it.
    private static NettyChannelBuilder through(SshTunnelPort tunnel, Url endpoint) {
        var far = tunnel.remoteUrl(endpoint);
        return NettyChannelBuilder.forAddress(InetSocketAddress.createUnresolved(far.host(), far.port()))
                .channelFactory(() -> new TunneledChannel(tunnel, endpoint));
    }

    /// jetcd can only connect directly. Behind a tunnel, its calls have to be led into this channel.
    Optional<ManagedChannel> detour(Url endpoint, Duration connectWithin) {
        return tunnel.map(_ -> channel(endpoint, connectWithin));
    }

    /// jetcd's client, for the calls that it gets right.
    Client client(Url endpoint, Duration connectWithin, List<ClientInterceptor> interceptors) {
        var builder = Client.builder()
                .target("dns:///" + authority(endpoint))
                .authority(authority(endpoint))
                .loadBalancerPolicy("pick_first")
                .executorService(executor)
                .waitForReady(false)
                .connectTimeout(connectWithin)
                // etcd answers pings without calls with GOAWAY too_many_pings.
                .keepaliveWithoutCalls(false)
                // jetcd counts retries here, not attempts.
                .retryMaxAttempts(0)
                .interceptors(interceptors);
        if (isTls(endpoint)) {
            builder.sslContext(trust.context());
        }
        return builder.build();
    }

    @Override
    public void close() {
        shared.giveBack();
    }

    /// Shuts the loops down without waiting. gRPC complains loudly if its loop ends before the last connections close.
    static void end(EventLoopGroup loops) {
        var _ = loops.shutdownGracefully(QUIET_MILLIS, LONGEST_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static boolean isTls(Url endpoint) {
        return endpoint.scheme().equals("https");
    }

    private static String authority(Url endpoint) {
        return endpoint.toString().substring(endpoint.scheme().length() + "://".length());
    }
}
