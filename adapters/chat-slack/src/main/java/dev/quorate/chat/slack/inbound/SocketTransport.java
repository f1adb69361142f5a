package dev.quorate.chat.slack.inbound;

import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps Socket Mode connected with our own supervisor. It asks for a URL, connects, waits for Slack's hello, and
/// repeats when the connection ends. If Slack asks for a new connection, the old one stays until the new one gets its
/// hello.
final class SocketTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(SocketTransport.class);
    private static final Duration FOR_HELLO = Duration.ofSeconds(10);
    private static final Duration FOR_WORK = Duration.ofSeconds(3);
    private static final int CONCURRENCY = 16;

    private final Network network;
    private final InboundApi api;
    private final Function<BotIdentity, Intake> intakes;
    private final Clock clock;
    private final Reconnector reconnector;
    private volatile Optional<Session> current = Optional.empty();

    SocketTransport(Network network, InboundApi api, Function<BotIdentity, Intake> intakes, Clock clock) {
        this.network = network;
        this.api = api;
        this.intakes = intakes;
        this.clock = clock;
        this.reconnector = new Reconnector("Slack", clock);
    }

    @Override
    public void start() {
        reconnector.start("slack-socket", this::keepUp);
    }

    /// A socket that Slack wants replaced may close before its replacement is open.
    @Override
    public ConnectionState reach() {
        var state = reconnector.state();
        return state instanceof ConnectionState.Ready
                        && current.filter(Session::isOpen).isEmpty()
                ? new ConnectionState.Connecting("the socket was lost")
                : state;
    }

    @Override
    public void close() {
        reconnector.stop(FOR_HELLO);
        replaceBy(Optional.empty());
    }

    private void keepUp() throws InterruptedException {
        var intake = intakes.apply(reconnector.retryUntilAllowed(api::self));
        var tries = 0;
        while (!reconnector.isStopped()) {
            reconnector.backOff(tries);
            var address = reconnector.retryUntilAllowed(api::socketAddress);
            if (reconnector.isStopped()) {
                return;
            }
            var since = clock.elapsed();
            var greeted = connected(address, intake);
            if (greeted.isPresent()) {
                replaceBy(greeted);
                reconnector.report(new ConnectionState.Ready("connected by Socket Mode"));
                LOG.info("Slack: connected by Socket Mode");
                await(greeted.get());
            }
            tries = greeted.isPresent()
                    ? Reconnector.countTries(tries, clock.elapsed().minus(since))
                    : tries + 1;
        }
    }

    private void await(Session session) throws InterruptedException {
        session.awaitEnd();
        if (session.isRefreshed()) {
            LOG.info("Slack asks for a new socket");
        } else {
            reconnector.report(new ConnectionState.Connecting("the socket was lost"));
            replaceBy(Optional.empty());
            LOG.warn("Slack: the socket was lost; connecting again");
        }
    }

    private Optional<Session> connected(String address, Intake intake) throws InterruptedException {
        try {
            var session = new Session(network, address, intake, CONCURRENCY, this::sentElsewhere);
            if (isGreeted(session)) {
                return Optional.of(session);
            }
            LOG.warn("Slack did not say hello on a new socket");
        } catch (URISyntaxException _) {
            LOG.warn("Slack handed out an address that is none");
        }
        if (current.isEmpty()) {
            reconnector.report(new ConnectionState.Connecting("the socket did not open"));
        }
        return Optional.empty();
    }

    /// Waits for Slack's hello. Retires the session if none arrives, or if we are closed meanwhile.
    private static boolean isGreeted(Session session) throws InterruptedException {
        var isGreeted = false;
        try {
            isGreeted = session.greeted(FOR_HELLO);
            return isGreeted;
        } finally {
            if (!isGreeted) {
                session.retire(Duration.ZERO);
            }
        }
    }

    private boolean sentElsewhere(String text) {
        return current.filter(session -> session.sent(text)).isPresent();
    }

    private void replaceBy(Optional<Session> fresh) {
        var old = current;
        current = fresh;
        old.ifPresent(session -> Thread.ofVirtual().start(() -> session.retire(FOR_WORK)));
    }
}
