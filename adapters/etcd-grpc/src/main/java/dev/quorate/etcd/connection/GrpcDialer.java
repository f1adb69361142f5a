package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/// Opens a new connection to exactly one endpoint for each observation or call. A reused connection could be stale
/// after an outage, with its own back-off. A direct one costs about a millisecond and is never stale. Only reads
/// through a costly tunnel share theirs.
public final class GrpcDialer implements AutoCloseable {
    private static final long SHUTDOWN_QUIET_MILLIS = 250;
    private static final long SHUTDOWN_MAX_MILLIS = 2000;

    /// Through a costly tunnel, a connection waits this long for the next read. That spans a diagnosis' two samples.
    static final Duration REUSE_TIME = Duration.ofSeconds(8);

    private final TlsContextCache contextCache;
    private final Optional<SshTunnelPort> tunnel;
    private final ExecutorService executor;
    private final SharedEventLoops shared;
    private final EventLoopGroup loops;
    private final Map<Url, ChannelLease.Shared> latest = new ConcurrentHashMap<>();

    public GrpcDialer(
            TlsContextCache contextCache,
            Optional<SshTunnelPort> tunnel,
            ExecutorService executor,
            SharedEventLoops shared) {
        this.shared = shared;
        this.loops = shared.acquire();
        this.contextCache = contextCache;
        this.tunnel = tunnel;
        this.executor = executor;
    }

    /// Returns a bare channel, for the calls that jetcd's client gets wrong. It connects on the first call.
    public ManagedChannel openChannel(Url endpoint, Duration connectWithin) {
        return channelBuilder(endpoint, connectWithin).build();
    }

    /// Returns a connection for calls that change nothing. Through a costly tunnel it may be that of other reads.
    public ChannelLease lease(Url endpoint, Duration connectWithin) {
        return Optional.ofNullable(latest.get(endpoint))
                .flatMap(ChannelLease.Shared::join)
                .orElseGet(() -> leaseNew(endpoint, connectWithin));
    }

    public ChannelLease leaseNew(Url endpoint, Duration connectWithin) {
        if (!isCostlyToDial()) {
            return leaseAlone(endpoint, connectWithin);
        }
        var builder = channelBuilder(endpoint, connectWithin).idleTimeout(REUSE_TIME.toSeconds(), TimeUnit.SECONDS);
        var fresh = new ChannelLease.Shared(builder.build(), false);
        var lease = fresh.leaseFirst();
        Optional.ofNullable(latest.put(endpoint, fresh)).ifPresent(ChannelLease.Shared::retire);
        return lease;
    }

    /// Returns a new connection that nobody else gets, and that ends with the lease.
    ChannelLease leaseAlone(Url endpoint, Duration connectWithin) {
        return new ChannelLease.Shared(openChannel(endpoint, connectWithin), true).leaseFirst();
    }

    public boolean isCostlyToDial() {
        return tunnel.filter(SshTunnelPort::isCostlyToOpen).isPresent();
    }

    /// Connects, and waits until the member itself has spoken. The kernel accepts connections for a frozen one too.
    public static boolean awaitConnection(ManagedChannel channel, Deadline deadline) {
        var state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            var changed = new CompletableFuture<Boolean>();
            channel.notifyWhenStateChanged(state, () -> changed.complete(true));
            GrpcDeadlines.await(changed, deadline);
            state = channel.getState(true);
        }
        return state == ConnectivityState.READY;
    }

    public NettyChannelBuilder channelBuilder(Url endpoint, Duration connectWithin) {
        var builder = findTunnel(endpoint)
                .map(way -> tunnelBuilder(way, endpoint))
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
            builder.sslContext(contextCache.context());
        } else {
            builder.usePlaintext();
        }
        return builder;
    }

    private Optional<SshTunnelPort> findTunnel(Url endpoint) {
        return tunnel.filter(way -> way.carries(endpoint));
    }

    /// The name is not resolved here. TLS checks the certificate against it.
    private static NettyChannelBuilder tunnelBuilder(SshTunnelPort tunnel, Url endpoint) {
        var far = tunnel.remoteUrl(endpoint);
        return NettyChannelBuilder.forAddress(InetSocketAddress.createUnresolved(far.host(), far.port()))
                .channelFactory(() -> new TunneledChannel(tunnel, endpoint));
    }

    /// jetcd can only connect directly. Behind a tunnel, its calls have to be led into this channel.
    Optional<ManagedChannel> openTunnelChannel(Url endpoint, Duration connectWithin) {
        return findTunnel(endpoint).map(_ -> openChannel(endpoint, connectWithin));
    }

    /// jetcd's client, for the calls that it gets right.
    Client openClient(Url endpoint, Duration connectWithin, List<ClientInterceptor> interceptors) {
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
            builder.sslContext(contextCache.context());
        }
        return builder.build();
    }

    @Override
    public void close() {
        latest.values().forEach(ChannelLease.Shared::retire);
        shared.release();
    }

    /// Shuts the loops down without waiting. gRPC complains loudly if its loop ends before the last connections close.
    public static void shutDown(EventLoopGroup loops) {
        var _ = loops.shutdownGracefully(SHUTDOWN_QUIET_MILLIS, SHUTDOWN_MAX_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static boolean isTls(Url endpoint) {
        return endpoint.scheme().equals("https");
    }

    private static String authority(Url endpoint) {
        return endpoint.toString().substring(endpoint.scheme().length() + "://".length());
    }
}
