package dev.quorate.chat.slack.inbound;

import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/// HTTP mode: our own listener, behind a proxy that terminates TLS. A connection carries one request and lasts a few
/// seconds at most, so slow clients are disconnected.
final class HttpTransport implements SlackTransport {
    /// Slack itself gives up after 3 s. A deliberately slow client can still occupy all connections. Only the proxy
    /// can identify that client, and docs/start/slack.md says what the proxy must do.
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(4);

    private static final int MAX_HEADER_BYTES = 8 * 1024;

    /// Each connection uses some memory; further ones wait to be accepted.
    static final int MAX_CONNECTIONS = 128;

    private final InboundApi api;
    private final Function<BotIdentity, BoltBridge> bridgeFactory;
    private final Reconnector reconnector;
    private final SignedRequestHandler requestHandler;
    private final Server server = new Server(newThreadPool());
    private final ServerConnector connector;

    HttpTransport(
            InetSocketAddress listen,
            SignatureVerifier signature,
            InboundApi api,
            Function<BotIdentity, BoltBridge> bridgeFactory,
            Clock clock,
            Duration connection) {
        this.api = api;
        this.bridgeFactory = bridgeFactory;
        this.reconnector = new Reconnector("Slack", clock);
        this.requestHandler = new SignedRequestHandler(signature);
        this.connector = newConnector(connection);
        connector.setHost(listen.getHostString());
        connector.setPort(listen.getPort());
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, connector));
        server.setHandler(requestHandler);
        server.setStopTimeout(3_000);
    }

    HttpTransport(
            InetSocketAddress listen,
            SignatureVerifier signature,
            InboundApi api,
            Function<BotIdentity, BoltBridge> bridgeFactory,
            Clock clock) {
        this(listen, signature, api, bridgeFactory, clock, NetworkDeadline.of(CONNECTION_TIMEOUT));
    }

    /// Throws if the address cannot be listened on.
    @Override
    public void start() {
        try {
            server.start();
        } catch (Exception e) {
            throw new IllegalStateException("cannot listen for Slack: " + e.getMessage(), e);
        }
        reconnector.start("slack-http", this::fetchIdentity);
    }

    /// Fetches the bot's identity as soon as Slack answers. Until then, requests are answered with a call to retry.
    private void fetchIdentity() throws InterruptedException {
        requestHandler.startAccepting(bridgeFactory.apply(reconnector.retryUntilAllowed(api::fetchIdentity)));
        reconnector.setState(new ConnectionState.Ready("listening for Slack on port " + port()));
    }

    int port() {
        return connector.getLocalPort();
    }

    @Override
    public ConnectionState connectionState() {
        return reconnector.state();
    }

    @Override
    public void close() {
        reconnector.stop(Duration.ZERO);
        try {
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException("the listener for Slack did not stop: " + e.getMessage(), e);
        }
    }

    private static QueuedThreadPool newThreadPool() {
        var threads = new QueuedThreadPool(16, 2);
        threads.setName("slack-http");
        threads.setVirtualThreadsExecutor(Executors.newVirtualThreadPerTaskExecutor());
        return threads;
    }

    private ServerConnector newConnector(Duration connection) {
        var config = new HttpConfiguration();
        config.setSendServerVersion(false);
        config.setRequestHeaderSize(MAX_HEADER_BYTES);
        config.setPersistentConnectionsEnabled(false);
        var made = new ServerConnector(server, 1, 1, new HttpConnectionFactory(config));
        made.setIdleTimeout(connection.multipliedBy(3).dividedBy(4).toMillis());
        made.setAcceptQueueSize(64);
        made.addEventListener(new Connection.Listener() {
            @Override
            public void onOpened(Connection opened) {
                var end = made.getScheduler()
                        .schedule(() -> opened.getEndPoint().close(), connection.toMillis(), TimeUnit.MILLISECONDS);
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
