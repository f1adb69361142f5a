package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.userauth.UserAuthException;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/// Opens SSH connections with a pinned host key, our key and keepalives. Explains each failure in words; sshj also
/// throws RuntimeExceptions for damaged files and lost connections. Backs off from a host that refuses us.
final class Dialer {
    /// A frozen host is noticed after three unanswered keepalives, sent two seconds apart.
    private static final int SIGN_OF_LIFE_SECONDS = 2;

    private static final int SIGNS_OF_LIFE = 3;

    /// How long closing a channel, or a request of the protocol, may wait for the other side.
    private static final int REQUEST_MILLIS = 3000;

    /// OpenSSH's penalties on our address for a connection without a login, and for a refused key.
    private static final Duration FOR_LEAVING = Duration.ofSeconds(1);

    private static final Duration FOR_A_REFUSED_KEY = Duration.ofSeconds(5);

    /// The shortest time for which OpenSSH turns an address away.
    private static final Duration WHILE_TURNED_AWAY = Duration.ofSeconds(15);

    static final String CHECK_HOST =
            "Check that the host is up and not frozen, and that no firewall drops our packets.";
    static final Answer.NotSent NO_ROUTE = new Answer.NotSent(
            Obstacle.UNREACHABLE,
            "there is no route to it",
            "Check that the host is powered on and its network is up.");

    private static final Logger LOG = org.slf4j.LoggerFactory.getLogger(Dialer.class);

    private final Clock clock;
    private final Backoff backoff;
    private final KeyFiles keyFiles = new KeyFiles();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final DefaultConfig config = new DefaultConfig();

    Dialer(Clock clock) {
        this.clock = clock;
        this.backoff = new Backoff(clock);
        EcdsaName.register();
        config.setLoggerFactory(new Silence());
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        // An sshd that rejects us with our data unread resets the connection, and its own message is lost.
        config.setWaitForServerIdentBeforeSendingClientIdent(true);
    }

    /// A connection, or why there is none.
    sealed interface Dialed {}

    record Open(SSHClient client) implements Dialed {}

    record Closed(Answer.NotSent why) implements Dialed {}

    /// Connects, through `jump` if there is one. `dialing` gets the client first, so that a caller that runs out of
    /// time can close it.
    Dialed dial(SshSettings.Login login, Optional<Forwarder> jump, Deadline deadline, Consumer<SSHClient> dialing) {
        PinnedKeys pinned;
        try {
            pinned = new PinnedKeys(
                    Files.readString(login.knownHosts()).replace("\ufeff", ""), config.getLoggerFactory());
        } catch (IOException | RuntimeException e) {
            return closed(
                    Obstacle.HOST_KEY,
                    "the known-hosts file " + login.knownHosts() + " cannot be read",
                    "Put the host keys into it, one per line as ssh-keyscan prints them. Make it readable for the"
                            + " bot's user.");
        }
        var client = new SSHClient(config);
        Credentials credentials;
        try {
            credentials = Credentials.of(login, client, keyFiles, clock.now(), deadline);
        } catch (UnusableKeyException e) {
            return new Closed(e.answer());
        }
        var refused = backoff.answer(login);
        if (refused.isPresent()) {
            return refused.get();
        }
        dialing.accept(client);
        var dialed = connect(client, login, jump, pinned, deadline)
                .<Dialed>map(failure -> failure)
                .orElseGet(() -> authenticate(client, login, credentials));
        if (dialed instanceof Closed) {
            disconnect(client);
        }
        return dialed;
    }

    static Socket directly(Address host, int port, Deadline deadline) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(new InetSocketAddress(host.value(), port), deadline.remainingMillis());
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static boolean isAlive(SSHClient client) {
        return client.isConnected() && client.isAuthenticated();
    }

    static Closed goingDown() {
        return closed(Obstacle.OTHER, "the bot is shutting down", "Ask again when it is back.");
    }

    /// Disconnects without blocking the caller, because a frozen host can stall that for as long as it is frozen.
    /// Closes the socket first, because a thread that still writes to it holds the locks that disconnecting needs.
    static void disconnect(SSHClient client) {
        Thread.ofVirtual().name("ssh-hang-up").start(() -> {
            try {
                var socket = client.getSocket();
                if (socket != null) {
                    socket.close();
                }
                client.close();
            } catch (IOException e) {
                // The client was being discarded, so there is nobody to report to.
            }
        });
    }

    /// Returns why there is no connection, if there is none.
    private Optional<Closed> connect(
            SSHClient client, SshSettings.Login login, Optional<Forwarder> jump, PinnedKeys pinned, Deadline deadline) {
        var banner = new SshBanner();
        try {
            client.setSocketFactory(
                    jump.isEmpty()
                            ? banner.factory()
                            : banner.factory(jump.get().open(login.address(), login.port(), deadline)));
            client.addHostKeyVerifier(pinned);
            client.setConnectTimeout(deadline.remainingMillis());
            client.setTimeout(deadline.remainingMillis());
            client.getTransport().setTimeoutMs(deadline.remainingMillis());
            watch(client);
            client.connect(login.address().value(), login.port());
            if (jump.isEmpty()) {
                // Otherwise a small packet waits until the one before it is acknowledged.
                client.getSocket().setTcpNoDelay(true);
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.of(pinned.objection()
                    .map(no -> backoff.refused(login, closed(Obstacle.HOST_KEY, no.why(), no.instead()), FOR_LEAVING))
                    .orElseGet(() -> banner.isRejecting()
                            ? backoff.refused(login, rejected(), WHILE_TURNED_AWAY)
                            : unreachable(e, login.port())));
        }
    }

    private Dialed authenticate(SSHClient client, SshSettings.Login login, Credentials credentials) {
        try {
            client.auth(login.user(), credentials.offers());
            credentials.flaws().stream()
                    .filter(logged::add)
                    .forEach(flaw -> LOG.warn("{}; another key still works", flaw));
            client.getConnection().setTimeoutMs(REQUEST_MILLIS);
            client.getSocket().setSoTimeout(0);
            // Make closing discard undelivered data. Otherwise the kernel would keep sending it for minutes, and an
            // action could get our start signal after we have given up on it.
            client.getSocket().setSoLinger(true, 0);
            return new Open(client);
        } catch (IOException | RuntimeException e) {
            return isRefusal(e) || credentials.hasAgentDeclined()
                    ? backoff.refused(login, new Closed(credentials.refusal()), FOR_A_REFUSED_KEY)
                    : unreachable(e, login.port());
        }
    }

    /// sshj throws the same exception when the connection is lost during login, but then it has a cause.
    private static boolean isRefusal(Exception failure) {
        return failure instanceof UserAuthException && failure.getCause() == null;
    }

    /// Enables keepalives. Must run before the client connects, because the client reads the setting only then.
    private static void watch(SSHClient client) {
        if (client.getConnection().getKeepAlive() instanceof KeepAliveRunner runner) {
            runner.setMaxAliveCount(SIGNS_OF_LIFE);
            runner.setKeepAliveInterval(SIGN_OF_LIFE_SECONDS);
        }
    }

    private static Closed unreachable(Exception failure, int port) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case SocketTimeoutException _, TimeoutException _ -> {
                    return closed(Obstacle.TIMEOUT, "it does not answer on port " + port + " in time", CHECK_HOST);
                }
                case NoWay noWay -> {
                    return new Closed(noWay.answer());
                }
                case NoRouteToHostException _ -> {
                    return new Closed(NO_ROUTE);
                }
                case ConnectException _ -> {
                    return closed(
                            Obstacle.UNREACHABLE,
                            "it refuses connections on port " + port,
                            "Check that sshd runs there and listens on that port.");
                }
                case UnknownHostException _ -> {
                    return closed(
                            Obstacle.UNREACHABLE, "its name cannot be resolved", "Use its IP address, or fix DNS.");
                }
                default -> {}
            }
        }
        return closed(
                Obstacle.UNREACHABLE,
                "it closed the connection before the login",
                "Read sshd's log on the host. sshd may be starting or overloaded, need other ciphers, have locked the"
                        + " account, or block our address (PerSourcePenalties).");
    }

    private static Closed rejected() {
        return closed(
                Obstacle.LOGIN,
                "its sshd blocks our address for a while, after failed logins (PerSourcePenalties)",
                "Wait up to 10 minutes, or restart sshd there. Fix what failed: its log names it. Then put the bot's"
                        + " address into PerSourcePenaltyExemptList in its sshd_config.");
    }

    private static Closed closed(Obstacle obstacle, String why, String instead) {
        return new Closed(new Answer.NotSent(obstacle, why, instead));
    }

    /// Silences sshj, which logs a stack trace for each broken connection. We report those that matter in words.
    private static final class Silence implements LoggerFactory {
        @Override
        public Logger getLogger(String name) {
            return NOPLogger.NOP_LOGGER;
        }

        @Override
        public Logger getLogger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    }
}
