package dev.quorate.chat.slack.inbound;

import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps Socket Mode connected with our own supervisor. It asks for a URL, connects, waits for Slack's hello, and
/// repeats when the connection ends. If Slack asks for a new connection, the old one stays until the new one gets its
/// hello.
final class SocketTransport implements SlackTransport {
    static final Duration PING_INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(SocketTransport.class);
    private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);
    private static final int CONCURRENCY = 16;

    private final Network network;
    private final InboundApi api;
    private final Function<BotIdentity, BoltBridge> bridgeFactory;
    private final Clock clock;
    private final Duration pingInterval;
    private final Reconnector reconnector;
    private final SharedAppDetector sharedApp;
    private volatile Optional<SocketSession> currentSession = Optional.empty();

    SocketTransport(
            Network network,
            InboundApi api,
            Function<BotIdentity, BoltBridge> bridgeFactory,
            Clock clock,
            Duration pingInterval) {
        this.network = network;
        this.api = api;
        this.bridgeFactory = bridgeFactory;
        this.clock = clock;
        this.pingInterval = pingInterval;
        this.reconnector = new Reconnector("Slack", clock);
        this.sharedApp = new SharedAppDetector(clock);
    }

    @Override
    public void start() {
        reconnector.start("slack-socket", this::reconnectLoop);
    }

    /// A socket that Slack wants replaced may close before its replacement is open.
    @Override
    public ConnectionState connectionState() {
        var state = reconnector.state();
        return state instanceof ConnectionState.Ready
                        && currentSession.filter(SocketSession::isOpen).isEmpty()
                ? new ConnectionState.Connecting("the socket was lost")
                : state;
    }

    @Override
    public List<String> listWarnings() {
        return sharedApp.listWarnings();
    }

    @Override
    public void close() {
        reconnector.stop(HELLO_TIMEOUT);
        replaceSession(Optional.empty());
    }

    private void reconnectLoop() throws InterruptedException {
        var boltBridge = bridgeFactory.apply(reconnector.retryUntilAllowed(api::fetchIdentity));
        var tries = 0;
        while (!reconnector.isStopped()) {
            reconnector.backOff(tries);
            var address = reconnector.retryUntilAllowed(api::fetchSocketUrl);
            if (reconnector.isStopped()) {
                return;
            }
            var since = clock.elapsed();
            var greeted = connect(address, boltBridge);
            if (greeted.isPresent()) {
                sharedApp.onConnect(hasOtherConnections(greeted.get()));
                replaceSession(greeted);
                reconnector.setState(new ConnectionState.Ready("connected by Socket Mode"));
                LOG.info("Slack: connected by Socket Mode");
                awaitEnd(greeted.get(), boltBridge);
            }
            tries = greeted.isPresent()
                    ? Reconnector.countFailedTries(tries, clock.elapsed().minus(since))
                    : tries + 1;
        }
    }

    private void awaitEnd(SocketSession first, BoltBridge boltBridge) throws InterruptedException {
        var session = first;
        while (session.staysAliveFor(pingInterval)) {
            if (sharedApp.tryBeginRecount()) {
                session = recountConnections(boltBridge).orElse(session);
            }
            if (reconnector.isStopped()) {
                return;
            }
        }
        if (!session.isRefreshRequested()) {
            reconnector.setState(new ConnectionState.Connecting("the socket was lost"));
            replaceSession(Optional.empty());
            LOG.warn("Slack: the socket was lost; connecting again");
        }
    }

    /// Replaces the session, to get a new hello. Returns empty if that fails; the old session then stays.
    private Optional<SocketSession> recountConnections(BoltBridge boltBridge) throws InterruptedException {
        if (!(api.fetchSocketUrl() instanceof Result.Done<String>(var address)) || reconnector.isStopped()) {
            return Optional.empty();
        }
        var greeted = connect(address, boltBridge);
        if (greeted.isPresent()) {
            sharedApp.onRecount(hasOtherConnections(greeted.get()));
            replaceSession(greeted);
        }
        return greeted;
    }

    /// Slack's count includes the new session, and the one that it is about to replace.
    private boolean hasOtherConnections(SocketSession fresh) {
        var ours = currentSession.filter(SocketSession::isOpen).isPresent() ? 2 : 1;
        return fresh.connectionCount() > ours;
    }

    private Optional<SocketSession> connect(String address, BoltBridge boltBridge) throws InterruptedException {
        try {
            var session = new SocketSession(network, address, boltBridge, CONCURRENCY, this::trySendOnCurrent);
            if (awaitHello(session)) {
                return Optional.of(session);
            }
            LOG.warn("Slack did not say hello on a new socket");
        } catch (URISyntaxException _) {
            LOG.warn("Slack handed out an address that is none");
        }
        if (currentSession.isEmpty()) {
            reconnector.setState(new ConnectionState.Connecting("the socket did not open"));
        }
        return Optional.empty();
    }

    /// Waits for Slack's hello. Retires the session if none arrives, or if we are closed meanwhile.
    private static boolean awaitHello(SocketSession session) throws InterruptedException {
        var isGreeted = false;
        try {
            isGreeted = session.connectAndAwaitHello(NetworkDeadline.of(HELLO_TIMEOUT));
            return isGreeted;
        } finally {
            if (!isGreeted) {
                session.drainAndClose(Duration.ZERO);
            }
        }
    }

    private boolean trySendOnCurrent(String text) {
        return currentSession.filter(session -> session.trySend(text)).isPresent();
    }

    private void replaceSession(Optional<SocketSession> fresh) {
        var old = currentSession;
        currentSession = fresh;
        old.ifPresent(
                session -> Thread.ofVirtual().start(() -> session.drainAndClose(NetworkDeadline.of(DRAIN_TIMEOUT))));
    }
}
