package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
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
final class SshDialer {
    /// A frozen host is noticed after three unanswered keepalives, sent two seconds apart.
    private static final int KEEPALIVE_SECONDS = 2;

    private static final Duration MAX_SILENCE = Duration.ofSeconds(6);

    /// How long closing a channel, or a request of the protocol, may wait for the other side.
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    /// OpenSSH's penalties on our address for a connection without a login, and for a refused key.
    private static final Duration NO_LOGIN_PENALTY = Duration.ofSeconds(1);

    private static final Duration REFUSED_KEY_PENALTY = Duration.ofSeconds(5);

    /// The shortest time for which OpenSSH turns an address away.
    private static final Duration MIN_BLOCK_TIME = Duration.ofSeconds(15);

    /// sshj has no code for this failure. The group is the host's offer, as far as it is safe to quote.
    private static final Pattern NO_COMMON_ALGORITHM =
            Pattern.compile("Unable to reach a settlement of \\w+: \\[.*?] and \\[([\\w@., -]{0,300})");

    static final String CHECK_HOST_ADVICE =
            "Check that the host is up and not frozen, and that no firewall drops my packets.";
    static final ScriptOutcome.NotSent NO_ROUTE = new ScriptOutcome.NotSent(
            Obstacle.UNREACHABLE,
            "there is no route to the host",
            "Check that the host is powered on and its network is up.");

    private static final Logger LOG = org.slf4j.LoggerFactory.getLogger(SshDialer.class);

    private final Clock clock;
    private final LoginBackoff backoff;
    private final SshKeyLoader sshKeyLoader = new SshKeyLoader();
    private final Set<String> loggedProblems = ConcurrentHashMap.newKeySet();
    private final HostKeyRecorder recorder = new HostKeyRecorder();
    private final DefaultConfig config = SshAlgorithms.newConfig();

    SshDialer(Clock clock) {
        this.clock = clock;
        this.backoff = new LoginBackoff(clock);
        HostCertificates.configure(config);
        recorder.configure(config);
        config.setLoggerFactory(new NoOpLoggerFactory());
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        // An sshd that rejects us with our data unread resets the connection, and its own message is lost.
        config.setWaitForServerIdentBeforeSendingClientIdent(true);
    }

    /// A connection, or why there is none.
    sealed interface Result {}

    record Connected(SSHClient client) implements Result {}

    record Failed(ScriptOutcome.NotSent why) implements Result {}

    /// Connects, through `jump` if there is one. `onClient` gets the client first, so that a caller that runs out of
    /// time can close it.
    Result dial(SshSettings.Login login, Optional<SshForwarder> jump, Deadline deadline, Consumer<SSHClient> onClient) {
        KnownHostsFile knownHosts;
        try {
            knownHosts = KnownHostsFile.read(login.knownHosts());
        } catch (IOException e) {
            return failure(
                    Obstacle.HOST_KEY,
                    "the known-hosts file " + login.knownHosts() + " cannot be read",
                    "Put the host keys into it, one per line as ssh-keyscan prints them. Make it readable for the"
                            + " bot's user.");
        }
        if (knownHosts.brokenRevocation().isPresent()) {
            return failure(
                    Obstacle.HOST_KEY,
                    "I cannot read the revoked key in "
                            + knownHosts.describeLine(
                                    knownHosts.brokenRevocation().get()) + ", so I trust no host of that file",
                    "Write it as `@revoked HOSTS TYPE KEY` on one line, without a byte order mark. If you delete the"
                            + " line, the key is no longer revoked.");
        }
        var pinned = new PinnedHostKeys(knownHosts, login, recorder, clock);
        var client = new SSHClient(config);
        SshCredentials credentials;
        try {
            credentials = SshCredentials.of(login, client, sshKeyLoader, clock.now(), deadline);
        } catch (UnusableKeyException e) {
            return new Failed(e.toOutcome());
        }
        var refused = backoff.findRefusal(login);
        if (refused.isPresent()) {
            return refused.get();
        }
        onClient.accept(client);
        var result = connect(client, login, jump, pinned, deadline)
                .<Result>map(failure -> failure)
                .orElseGet(() -> authenticate(client, login, credentials));
        if (result instanceof Failed) {
            disconnect(client);
        }
        return result;
    }

    static boolean isAlive(SSHClient client) {
        return client.isConnected() && client.isAuthenticated();
    }

    static Failed shutdownFailure() {
        return failure(Obstacle.OTHER, "the bot is shutting down", "Ask again when it is back.");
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
    private Optional<Failed> connect(
            SSHClient client,
            SshSettings.Login login,
            Optional<SshForwarder> jump,
            PinnedHostKeys pinned,
            Deadline deadline) {
        var banner = new SshBanner();
        try {
            client.setSocketFactory(
                    jump.isEmpty()
                            ? banner.newSocketFactory()
                            : banner.newSocketFactory(jump.get().open(login.address(), login.port(), deadline)));
            client.addHostKeyVerifier(pinned);
            client.setConnectTimeout(deadline.remainingMillis());
            client.setTimeout(deadline.remainingMillis());
            client.getTransport().setTimeoutMs(deadline.remainingMillis());
            enableKeepAlive(client);
            client.connect(login.address().value(), login.port());
            if (jump.isEmpty()) {
                // Otherwise a small packet waits until the one before it is acknowledged.
                client.getSocket().setTcpNoDelay(true);
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.of(pinned.rejection()
                    .map(no -> failure(Obstacle.HOST_KEY, no.why(), no.instead()))
                    .or(() -> findAlgorithmMismatch(e))
                    .map(failure -> backoff.recordRefusal(login, failure, NO_LOGIN_PENALTY))
                    .orElseGet(() -> banner.reportsPenalty()
                            ? backoff.recordRefusal(login, penaltyFailure(), MIN_BLOCK_TIME)
                            : explainFailure(e, login.port())));
        }
    }

    private Result authenticate(SSHClient client, SshSettings.Login login, SshCredentials credentials) {
        try {
            client.auth(login.user(), credentials.authMethods());
            credentials.problems().stream()
                    .filter(loggedProblems::add)
                    .forEach(flaw -> LOG.warn("{}; another key still works", flaw));
            client.getConnection()
                    .setTimeoutMs(
                            Math.toIntExact(NetworkDeadline.of(REQUEST_TIMEOUT).toMillis()));
            client.getSocket().setSoTimeout(0);
            // Make closing discard undelivered data. Otherwise the kernel would keep sending it for minutes, and an
            // action could get our start signal after we have given up on it.
            client.getSocket().setSoLinger(true, 0);
            return new Connected(client);
        } catch (IOException | RuntimeException e) {
            return isRefusal(e) || credentials.hasAgentDeclined()
                    ? backoff.recordRefusal(login, new Failed(credentials.explainRefusal()), REFUSED_KEY_PENALTY)
                    : explainFailure(e, login.port());
        }
    }

    /// sshj throws the same exception when the connection is lost during login, but then it has a cause.
    private static boolean isRefusal(Exception failure) {
        return failure instanceof UserAuthException && failure.getCause() == null;
    }

    /// Enables keepalives. Must run before the client connects, because the client reads the setting only then.
    private static void enableKeepAlive(SSHClient client) {
        if (client.getConnection().getKeepAlive() instanceof KeepAliveRunner runner) {
            runner.setMaxAliveCount(
                    Math.toIntExact(NetworkDeadline.of(MAX_SILENCE).toSeconds() / KEEPALIVE_SECONDS));
            runner.setKeepAliveInterval(KEEPALIVE_SECONDS);
        }
    }

    private static Optional<Failed> findAlgorithmMismatch(Exception failure) {
        return NO_COMMON_ALGORITHM
                .matcher(String.valueOf(failure.getMessage()))
                .results()
                .findFirst()
                .map(offer -> failure(
                        Obstacle.LOGIN,
                        "its sshd offers only algorithms that I do not use: " + offer.group(1),
                        "Allow OpenSSH's default algorithms in sshd_config, and give the host an Ed25519 key with"
                                + " `ssh-keygen -A`. Then reload sshd."));
    }

    private static Failed explainFailure(Exception failure, int port) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case SocketTimeoutException _, TimeoutException _ -> {
                    return failure(
                            Obstacle.TIMEOUT, "it does not answer on port " + port + " in time", CHECK_HOST_ADVICE);
                }
                case ForwardingException exception -> {
                    return new Failed(exception.failure());
                }
                case NoRouteToHostException _ -> {
                    return new Failed(NO_ROUTE);
                }
                case ConnectException _ -> {
                    return failure(
                            Obstacle.UNREACHABLE,
                            "it refuses connections on port " + port,
                            "Check that sshd runs there and listens on that port.");
                }
                case UnknownHostException _ -> {
                    return failure(
                            Obstacle.UNREACHABLE, "its name cannot be resolved", "Use its IP address, or fix DNS.");
                }
                default -> {}
            }
        }
        return failure(
                Obstacle.UNREACHABLE,
                "it closed the connection before the login",
                "Read sshd's log on the host. Possible causes: sshd is starting or overloaded, the account is locked,"
                        + " or sshd blocks my address (PerSourcePenalties).");
    }

    private static Failed penaltyFailure() {
        return failure(
                Obstacle.LOGIN,
                "its sshd has temporarily blocked my address after failed logins (PerSourcePenalties)",
                "Wait up to 10 minutes, or restart sshd there. Read sshd's log to see why the logins failed, and fix"
                        + " that. Then add the bot's address to PerSourcePenaltyExemptList in sshd_config.");
    }

    private static Failed failure(Obstacle obstacle, String why, String instead) {
        return new Failed(new ScriptOutcome.NotSent(obstacle, why, instead));
    }

    /// Silences sshj, which logs a stack trace for each broken connection. We report those that matter in words.
    private static final class NoOpLoggerFactory implements LoggerFactory {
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
