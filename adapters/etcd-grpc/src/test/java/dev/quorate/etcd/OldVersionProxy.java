package dev.quorate.etcd;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.quorate.core.cluster.members.Url;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/// A proxy that imitates an older etcd: HTTP/1.1 only, a different `/version`, and the v2 API of a real current member
/// behind it. etcd 2 itself is not available here.
final class OldVersionProxy implements AutoCloseable {
    private static final List<String> HEADERS =
            List.of("X-Etcd-Cluster-Id", "X-Etcd-Index", "X-Raft-Index", "X-Raft-Term");

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient client = HttpClient.newHttpClient();
    private final HttpServer server;
    private final String scheme;
    private final Url backend;
    private final AtomicInteger withoutStatistics = new AtomicInteger();
    private final CountDownLatch thaw = new CountDownLatch(1);
    private volatile boolean frozen;
    private volatile String version;

    private OldVersionProxy(HttpServer server, String scheme, Url backend, String version) {
        this.server = server;
        this.scheme = scheme;
        this.backend = backend;
        this.version = version;
        server.setExecutor(executor);
        server.createContext("/", this::answer);
        server.start();
    }

    /// `version` is the whole response to `/version`.
    static OldVersionProxy of(Url backend, String version) throws IOException {
        return new OldVersionProxy(HttpServer.create(loopback(), 0), "http", backend, version);
    }

    /// Creates the proxy with TLS; it requires a client certificate.
    static OldVersionProxy secured(Url backend, String version, Certificates authority) throws IOException {
        var server = HttpsServer.create(loopback(), 0);
        var context = context(authority);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                var wanted = context.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        return new OldVersionProxy(server, "https", backend, version);
    }

    static String of(String server, String cluster) {
        return "{\"etcdserver\":\"" + server + "\",\"etcdcluster\":\"" + cluster + "\"}";
    }

    Url url() {
        return new Url(scheme, "127.0.0.1", server.getAddress().getPort());
    }

    void says(String other) {
        version = other;
    }

    /// Withholds the statistics this many times, as etcd does when it cannot write one of their rates.
    void losesItsStatistics(int times) {
        withoutStatistics.set(times);
    }

    /// From this call on, the proxy accepts connections and never responds.
    void freezes() {
        frozen = true;
    }

    boolean hasItsStatistics() {
        return withoutStatistics.get() <= 0;
    }

    @Override
    public void close() {
        thaw.countDown();
        server.stop(0);
        client.shutdownNow();
        executor.shutdownNow();
    }

    private static InetSocketAddress loopback() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private static SSLContext context(Certificates authority) throws IOException {
        var context = SslContextBuilder.forServer(
                        authority.certificate("server").toFile(),
                        authority.key("server").toFile())
                .trustManager(authority.ca().toFile())
                .clientAuth(ClientAuth.REQUIRE)
                .sslProvider(SslProvider.JDK)
                .build();
        return ((JdkSslContext) context).context();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (frozen) {
                thaw.await();
            } else if (exchange.getRequestURI().getPath().equals("/version")) {
                send(exchange, 200, version.getBytes(StandardCharsets.UTF_8));
            } else if (exchange.getRequestURI().getPath().equals("/v2/stats/self")
                    && withoutStatistics.getAndDecrement() > 0) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, -1);
            } else {
                handOn(exchange);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void handOn(HttpExchange exchange) throws IOException {
        var request = HttpRequest.newBuilder(URI.create(backend.toString() + exchange.getRequestURI()))
                .header("Content-Type", "application/json")
                .method(
                        exchange.getRequestMethod(),
                        BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
                .build();
        try {
            var answer = client.send(request, BodyHandlers.ofByteArray());
            HEADERS.forEach(header -> answer.headers()
                    .firstValue(header)
                    .ifPresent(value -> exchange.getResponseHeaders().set(header, value)));
            send(exchange, answer.statusCode(), answer.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException(e));
        }
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }
}
