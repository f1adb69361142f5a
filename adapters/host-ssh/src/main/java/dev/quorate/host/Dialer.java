package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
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

    /// Group read access is left to the configuration, because systemd hands over credentials as group-readable.
    private static final Set<PosixFilePermission> OF_OTHERS =
            Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    /// OpenSSH's penalties on our address for a connection without a login, and for a refused key.
    private static final Duration FOR_LEAVING = Duration.ofSeconds(1);

    private static final Duration FOR_A_REFUSED_KEY = Duration.ofSeconds(5);

    /// The shortest time for which OpenSSH turns an address away.
    private static final Duration WHILE_TURNED_AWAY = Duration.ofSeconds(15);

    private final SshSettings settings;
    private final Backoff backoff;
    private final DefaultConfig config = new DefaultConfig();

    Dialer(SshSettings settings, Clock clock) {
        this.settings = settings;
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

    SshSettings.Login login(Address host) {
        return settings.login(host);
    }

    /// Connects. `dialing` gets the client first, so that a caller that runs out of time can close it.
    Dialed dial(Address host, Deadline deadline, Consumer<SSHClient> dialing) {
        PinnedKeys pinned;
        try {
            pinned = new PinnedKeys(
                    Files.readString(settings.knownHosts()).replace("\ufeff", ""), config.getLoggerFactory());
        } catch (IOException | RuntimeException e) {
            return closed(
                    Obstacle.HOST_KEY,
                    "the known-hosts file " + settings.knownHosts() + " cannot be read",
                    "Put the host keys into it, one per line as ssh-keyscan prints them. Make it readable for the"
                            + " bot's user.");
        }
        var client = new SSHClient(config);
        KeyProvider key;
        try {
            key = key(client);
        } catch (UnusableKeyException e) {
            return closed(Obstacle.LOGIN, e.why, e.instead);
        }
        var refused = backoff.answer(host);
        if (refused.isPresent()) {
            return refused.get();
        }
        dialing.accept(client);
        var dialed = connect(client, host, pinned, key, deadline);
        if (dialed instanceof Closed) {
            disconnect(client);
        }
        return dialed;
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

    private Dialed connect(SSHClient client, Address host, PinnedKeys pinned, KeyProvider key, Deadline deadline) {
        var login = settings.login(host);
        var banner = new SshBanner();
        try {
            client.setSocketFactory(banner.factory());
            client.addHostKeyVerifier(pinned);
            client.setConnectTimeout(deadline.remainingMillis());
            client.setTimeout(deadline.remainingMillis());
            client.getTransport().setTimeoutMs(deadline.remainingMillis());
            watch(client);
            client.connect(host.value(), login.port());
        } catch (IOException | RuntimeException e) {
            return pinned.objection()
                    .map(no -> backoff.refused(host, closed(Obstacle.HOST_KEY, no.why(), no.instead()), FOR_LEAVING))
                    .orElseGet(() -> banner.isRejecting()
                            ? backoff.refused(host, rejected(), WHILE_TURNED_AWAY)
                            : unreachable(e, login.port()));
        }
        return authenticate(client, host, login, key);
    }

    private Dialed authenticate(SSHClient client, Address host, SshSettings.Login login, KeyProvider key) {
        try {
            client.authPublickey(login.user(), key);
            client.getConnection().setTimeoutMs(REQUEST_MILLIS);
            client.getSocket().setSoTimeout(0);
            // Make closing discard undelivered data. Otherwise the kernel would keep sending it for minutes, and an
            // action could get our start signal after we have given up on it.
            client.getSocket().setSoLinger(true, 0);
            return new Open(client);
        } catch (IOException | RuntimeException e) {
            return isRefusal(e)
                    ? backoff.refused(
                            host,
                            closed(
                                    Obstacle.LOGIN,
                                    "it refuses our key for user " + login.user(),
                                    "Add the public key of " + settings.privateKey()
                                            + " to that user's authorized_keys."),
                            FOR_A_REFUSED_KEY)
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

    private KeyProvider key(SSHClient client) throws UnusableKeyException {
        var file = settings.privateKey();
        refuseIfReadableByOthers(file);
        try {
            var key = client.loadKeys(file.toString());
            key.getPrivate();
            return key;
        } catch (IOException | RuntimeException e) {
            throw new UnusableKeyException(
                    "the private key " + file + " cannot be used",
                    "It must be a private key in OpenSSH's format without a passphrase.");
        }
    }

    private static void refuseIfReadableByOthers(Path file) throws UnusableKeyException {
        try {
            if (Files.getPosixFilePermissions(file).stream().anyMatch(OF_OTHERS::contains)) {
                throw new UnusableKeyException(
                        "the private key " + file + " can be read by others", "Run: chmod 0600 " + file);
            }
        } catch (IOException e) {
            throw new UnusableKeyException(
                    "the private key " + file + " cannot be read",
                    "Put the key there, mode 0600, owned by the bot's user.");
        }
    }

    private static Closed unreachable(Exception failure, int port) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case SocketTimeoutException _, TimeoutException _ -> {
                    return closed(
                            Obstacle.TIMEOUT,
                            "it does not answer on port " + port + " in time",
                            "Check that the host is up and not frozen, and that no firewall drops our packets.");
                }
                case NoRouteToHostException _ -> {
                    return closed(
                            Obstacle.UNREACHABLE,
                            "there is no route to it",
                            "Check that the host is powered on and its network is up.");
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

    private static final class UnusableKeyException extends Exception {
        private static final long serialVersionUID = 1;
        private final String why;
        private final String instead;

        UnusableKeyException(String why, String instead) {
            super(why);
            this.why = why;
            this.instead = instead;
        }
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
