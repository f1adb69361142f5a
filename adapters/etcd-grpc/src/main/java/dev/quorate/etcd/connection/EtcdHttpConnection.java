package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLContext;

/// HTTP to one member, for one observation or call with one deadline. It follows no redirects and never retries, so
/// each request goes to this member, once.
public final class EtcdHttpConnection implements AutoCloseable {
    private static final int MAX_BODY_BYTES = 1 << 20;
    /// With `--metrics=extensive` a member's metrics come near a megabyte.
    private static final int MAX_METRICS_BYTES = 4 << 20;

    private static final String JSON = "application/json";

    private final EtcdHttpTransport transport;
    private final Url endpoint;
    private final Optional<String> authorization;
    private final long deadlineNanos;

    private EtcdHttpConnection(
            EtcdHttpTransport transport, Url endpoint, Optional<String> authorization, Duration within) {
        this.transport = transport;
        this.endpoint = endpoint;
        this.authorization = authorization;
        this.deadlineNanos = System.nanoTime() + within.toNanos();
    }

    public static EtcdHttpConnection open(
            Url endpoint,
            TlsContextCache contextCache,
            Optional<SshTunnelPort> tunnel,
            Optional<EtcdAccess.Login> login,
            ExecutorService executor,
            Duration within) {
        var tls = findTls(endpoint, contextCache);
        var transport = tunnel.<EtcdHttpTransport>map(
                        way -> new TunneledHttpTransport(way, endpoint, tls, Optional.empty()))
                .orElseGet(() -> DirectHttpTransport.of(tls, executor, within));
        return new EtcdHttpConnection(transport, endpoint, login.map(EtcdHttpConnection::basicAuthHeader), within);
    }

    /// Only for requests that change nothing: one is sent again if the connection from `idle` turns out to be broken.
    public static EtcdHttpConnection reuse(
            Url endpoint,
            TlsContextCache contextCache,
            SshTunnelPort tunnel,
            Optional<EtcdAccess.Login> login,
            IdleSockets idle,
            Duration within) {
        var transport = new TunneledHttpTransport(tunnel, endpoint, findTls(endpoint, contextCache), Optional.of(idle));
        return new EtcdHttpConnection(transport, endpoint, login.map(EtcdHttpConnection::basicAuthHeader), within);
    }

    private static Optional<SSLContext> findTls(Url endpoint, TlsContextCache contextCache) {
        return endpoint.scheme().equals("https")
                ? Optional.of(((JdkSslContext) contextCache.context()).context())
                : Optional.empty();
    }

    /// The v2 API takes the password itself, with each request.
    private static String basicAuthHeader(EtcdAccess.Login login) {
        var text = login.user() + ":" + login.password().get();
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    public EtcdHttpResponse get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    /// Times out `before` ahead of the deadline, to leave time for another request.
    public EtcdHttpResponse get(String path, Duration reservedTime) throws IOException, InterruptedException {
        return transport.send(buildRequest("GET", path, remainingTime().minus(reservedTime)), "", MAX_BODY_BYTES);
    }

    public EtcdHttpResponse getLarge(String path) throws IOException, InterruptedException {
        return transport.send(buildRequest("GET", path, remainingTime()), "", MAX_METRICS_BYTES);
    }

    public EtcdHttpResponse send(String method, String path, String json) throws IOException, InterruptedException {
        return transport.send(buildRequest(method, path, remainingTime()), json, MAX_BODY_BYTES);
    }

    /// Streams a long response. The caller must read and close it before the deadline.
    public EtcdHttpTransport.StreamedResponse stream(String path) throws IOException, InterruptedException {
        return transport.stream(buildRequest("GET", path, remainingTime()));
    }

    private HttpRequest buildRequest(String method, String path, Duration timeLeft) throws HttpTimeoutException {
        if (!timeLeft.isPositive()) {
            throw new HttpTimeoutException("no time is left");
        }
        var request = HttpRequest.newBuilder(URI.create(endpoint + path))
                .method(method, BodyPublishers.noBody())
                .header("Content-Type", JSON)
                .timeout(timeLeft);
        authorization.ifPresent(value -> request.header("Authorization", value));
        return request.build();
    }

    private Duration remainingTime() {
        return Duration.ofNanos(deadlineNanos - System.nanoTime());
    }

    /// Aborts any running request.
    @Override
    public void close() {
        transport.close();
    }
}
