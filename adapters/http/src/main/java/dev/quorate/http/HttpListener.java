package dev.quorate.http;

import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Plain HTTP; TLS is a proxy's job. A connection carries one request and has a deadline, so a slow client cannot keep
/// it. No request is logged, because its address may hold a token.
public final class HttpListener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    /// Room for the cookies of a proxy's login.
    private static final int MAX_HEADER_BYTES = 16 * 1024;

    /// Unless a reply says otherwise, a browser may neither keep it, frame it, nor run or load anything from it.
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Cache-Control", "no-store",
            "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer",
            "X-Content-Type-Options", "nosniff",
            "X-Robots-Tag", "noindex");

    /// - `connections`: further ones wait to be accepted
    /// - `time`: from the start of a connection to its end. A silent one gets a third of it.
    public record Limits(int connections, Duration time) {
        public static final Limits STANDARD = new Limits(128, Duration.ofSeconds(15));
    }

    private final Server server = new Server(newThreadPool());
    private final ServerConnector connector;

    /// Listens at once. On loopback it answers only to `names`; elsewhere scrapers use names that we cannot know.
    ///
    /// - `names`, `routes`: asked at each request, so they may change
    public static HttpListener open(
            InetSocketAddress at, Supplier<AllowedHostNames> names, Supplier<Routes> routes, Limits limits)
            throws IOException {
        var isLocal = at.getAddress().isLoopbackAddress();
        Routes.Handler answer = call -> isLocal && !names.get().allows(call.host())
                ? AllowedHostNames.refusal()
                : routes.get().dispatch(call);
        var listener = new HttpListener(at, limits, answer);
        try {
            listener.server.start();
            return listener;
        } catch (Exception e) {
            listener.close();
            throw new IOException((e.getCause() == null ? e : e.getCause()).getMessage(), e);
        }
    }

    private HttpListener(InetSocketAddress at, Limits limits, Routes.Handler answer) {
        connector = newConnector(server, limits.time());
        connector.setHost(at.getAddress().getHostAddress());
        connector.setPort(at.getPort());
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(limits.connections(), connector));
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback done) {
                var reply = answerSafely(answer, new HttpCall(request));
                return send(reply, response, Callback.from(() -> discardUnreadBody(request, done), done::failed));
            }
        });
        // Jetty's own error page would repeat the request.
        server.setErrorHandler((_, response, done) -> send(
                HttpReply.text(response.getStatus(), HttpStatus.getMessage(response.getStatus())), response, done));
    }

    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("the HTTP listener did not stop", e);
        }
    }

    private static HttpReply answerSafely(Routes.Handler answer, HttpCall call) {
        try {
            return answer.handle(call);
        } catch (IOException e) {
            LOG.debug("a request broke off", e);
            return HttpReply.text(400, "The request is incomplete.");
        } catch (RuntimeException e) {
            LOG.error("an HTTP request failed", e);
            return HttpReply.text(500, "I failed to answer. My log says why.");
        }
    }

    private static boolean send(HttpReply reply, Response response, Callback done) {
        response.setStatus(reply.status());
        SECURITY_HEADERS.forEach(response.getHeaders()::put);
        reply.headers().forEach(response.getHeaders()::put);
        response.write(true, ByteBuffer.wrap(reply.body()), done);
        return true;
    }

    /// Closing a connection on which the client still sends resets it, and the client loses the reply. The deadline of
    /// the connection ends a body that goes on. The reply is out, so a client that leaves early is no failure.
    private static void discardUnreadBody(Request request, Callback done) {
        Content.Source.consumeAll(request, Callback.from(done::succeeded));
    }

    private static QueuedThreadPool newThreadPool() {
        var threads = new QueuedThreadPool(16, 2);
        threads.setName("http");
        threads.setDaemon(true);
        threads.setVirtualThreadsExecutor(Executors.newVirtualThreadPerTaskExecutor());
        return threads;
    }

    private static ServerConnector newConnector(Server server, Duration time) {
        var config = new HttpConfiguration();
        config.setSendServerVersion(false);
        config.setRequestHeaderSize(MAX_HEADER_BYTES);
        config.setPersistentConnectionsEnabled(false);
        var made = new ServerConnector(server, 1, 1, new HttpConnectionFactory(config));
        made.setIdleTimeout(NetworkDeadline.of(time).dividedBy(3).toMillis());
        made.setAcceptQueueSize(64);
        made.addEventListener(new Connection.Listener() {
            @Override
            public void onOpened(Connection opened) {
                var end =
                        made.getScheduler().schedule(() -> opened.getEndPoint().close(), NetworkDeadline.of(time));
                opened.addEventListener(new Connection.Listener() {
                    @Override
                    public void onClosed(Connection closed) {
                        end.cancel();
                    }
                });
            }
        });
        return made;
    }
}
