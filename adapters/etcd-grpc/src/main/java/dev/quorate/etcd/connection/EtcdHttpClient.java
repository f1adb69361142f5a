package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.network.Sockets;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.SshTunnelPort;
import io.netty.handler.ssl.JdkSslContext;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Credentials;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/// HTTP to the members of one cluster, directly or through its tunnel. It uses no proxy and follows no redirect,
/// so each request goes to the member that was named. Thread-safe.
public final class EtcdHttpClient {
    private final TlsContextCache contextCache;
    private final Optional<SshTunnelPort> tunnel;
    private final Map<Url, ConnectionPool> sharedPools = new ConcurrentHashMap<>();

    public EtcdHttpClient(TlsContextCache contextCache, Optional<SshTunnelPort> tunnel) {
        this.contextCache = contextCache;
        this.tunnel = tunnel;
    }

    /// Whether the tunnel is so costly to open that `openForReads` keeps a connection for the next reads.
    public boolean sharesConnections() {
        return tunnel.filter(SshTunnelPort::isCostlyToOpen).isPresent();
    }

    /// Returns a connection that nobody else has used or will use. It connects at the first request.
    public EtcdHttpConnection open(Url endpoint, Optional<EtcdAccess.Login> login, Duration within) {
        var pool = newPool();
        return open(endpoint, login, within, pool, pool::evictAll);
    }

    /// Returns a connection for requests that change nothing. Through a costly tunnel it may be that of earlier
    /// reads.
    public EtcdHttpConnection openForReads(Url endpoint, Optional<EtcdAccess.Login> login, Duration within) {
        return sharesConnections()
                ? open(endpoint, login, within, sharedPools.computeIfAbsent(endpoint, _ -> newPool()), () -> {})
                : open(endpoint, login, within);
    }

    private static ConnectionPool newPool() {
        return new ConnectionPool(1, GrpcDialer.REUSE_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    private EtcdHttpConnection open(
            Url endpoint, Optional<EtcdAccess.Login> login, Duration within, ConnectionPool pool, Runnable onClose) {
        var deadline = Deadline.afterExactly(within);
        var way = tunnel.filter(one -> one.carries(endpoint));
        var tls = findTls(endpoint);
        var client = new OkHttpClient.Builder()
                .connectionPool(pool)
                // The socket finds the member and does the TLS, so OkHttp resolves no name and sees plain HTTP.
                .socketFactory(Sockets.factoryOf(() -> new MemberSocket(endpoint, way, tls)))
                .dns(_ -> List.of(InetAddress.getLoopbackAddress()))
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .proxy(Proxy.NO_PROXY)
                .followRedirects(false)
                // Connecting stays on the caller's thread, where an interrupt ends it.
                .fastFallback(false)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .build();
        var far = way.map(one -> one.remoteUrl(endpoint)).orElse(endpoint);
        var request = new Request.Builder()
                .url("http://member")
                .header("Host", URI.create(far.toString()).getRawAuthority());
        // The v2 API takes the password itself, with each request.
        login.ifPresent(own -> request.header(
                "Authorization", Credentials.basic(own.user(), own.password().get(), StandardCharsets.UTF_8)));
        return new EtcdHttpConnection(client, request.build(), deadline, onClose);
    }

    private Optional<SSLContext> findTls(Url endpoint) {
        return endpoint.scheme().equals("https")
                ? Optional.of(((JdkSslContext) contextCache.context()).context())
                : Optional.empty();
    }
}
