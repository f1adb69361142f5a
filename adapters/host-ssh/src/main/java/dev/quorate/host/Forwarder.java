package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.HostView.Obstacle;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.transport.TransportException;
import org.jspecify.annotations.Nullable;

/// One SSH connection that only forwards: to a jump host, or to a member's host for its etcd. All users share it, so
/// sshd sees one login (MaxStartups) and no session (MaxSessions). After a break, the next user connects anew.
final class Forwarder implements IdleConnections.Connection {
    /// A login may outlast the observation that began it. Then the next one has the connection.
    private static final Duration LOGIN = Duration.ofSeconds(6);

    private static final Duration ECHO = Duration.ofMillis(1500);

    /// A snapshot has at most this much under way. More would delay the keepalives behind it on a slow link.
    private static final int WINDOW_BYTES = 1 << 20;

    private final SshSettings.Login login;
    private final Optional<Forwarder> jump;
    private final UnaryOperator<Answer.NotSent> blame;
    private final Dialer dialer;
    private final IdleConnections idle;

    private @Nullable CompletableFuture<Dialer.Dialed> dial;
    private Optional<Answer.NotSent> lastFailure = Optional.empty();
    private int users;
    private boolean closed;

    /// `blame` rewords a failure of this sshd for callers that tunnel through it.
    Forwarder(
            SshSettings.Login login,
            Optional<Forwarder> jump,
            UnaryOperator<Answer.NotSent> blame,
            Dialer dialer,
            IdleConnections idle) {
        this.login = login;
        this.jump = jump;
        this.blame = blame;
        this.dialer = dialer;
        this.idle = idle;
    }

    /// Connects from there. Throws [NoWay] if an sshd on the way is at fault, and otherwise what a direct connection
    /// would throw.
    ForwardedSocket open(Address host, int port, Deadline deadline) throws IOException {
        enter();
        try {
            try {
                return openOnce(host, port, deadline);
            } catch (ConnectionException | TransportException stale) {
                // Only a request shows that sshd has restarted since the last keepalive.
                return openOnce(host, port, deadline);
            }
        } catch (ConnectionException | TransportException e) {
            leave();
            throw new NoWay(broke());
        } catch (IOException | RuntimeException e) {
            leave();
            throw e;
        }
    }

    private ForwardedSocket openOnce(Address host, int port, Deadline deadline) throws IOException {
        var client = switch (outcome(dialing(), deadline).orElseThrow(SocketTimeoutException::new)) {
            case Dialer.Open(var open) -> open;
            case Dialer.Closed(var why) -> throw new NoWay(blamed(why));
        };
        var channel = new ForwardedChannel(client.getConnection(), host, port);
        try {
            channel.open(deadline);
            return new ForwardedSocket(channel, broke(), this::leave);
        } catch (OpenFailException e) {
            throw refused(e, host + ":" + port);
        } catch (IOException e) {
            channel.abandon();
            if (channel.isBroken()) {
                forget(client);
            }
            throw e;
        }
    }

    /// The protocol has one code for all failures to connect, so the system's own words decide. Words that we do not
    /// know prove nothing about the target.
    private IOException refused(OpenFailException refusal, String target) {
        var said = String.valueOf(refusal.getMessage()).toLowerCase(Locale.ROOT);
        if (refusal.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED) {
            return new NoWay(blamed(new Answer.NotSent(
                    Obstacle.OTHER,
                    "its sshd forbids forwarding to " + target,
                    "Allow that in sshd_config (AllowTcpForwarding, PermitOpen), and for the bot's key in"
                            + " authorized_keys (port-forwarding, permitopen).")));
        }
        if (said.contains("connection refused")) {
            return new ConnectException();
        }
        if (said.contains("no route to host") || said.contains("host is unreachable")) {
            return new NoRouteToHostException();
        }
        if (said.contains("timed out")) {
            return new SocketTimeoutException();
        }
        var quoted = said.replaceAll("[^a-z0-9 ]", "");
        return new NoWay(blamed(new Answer.NotSent(
                Obstacle.OTHER,
                "it cannot connect to " + target + " (" + quoted.substring(0, Math.min(quoted.length(), 80)) + ")",
                "Check that it can resolve and reach " + target + ".")));
    }

    /// Gives each sshd on the way its own time for the login. Returns whether all are connected.
    boolean awaitLogins() {
        if (!jump.map(Forwarder::awaitLogins).orElse(true)) {
            return false;
        }
        CompletableFuture<Dialer.Dialed> current;
        synchronized (this) {
            if (lastFailure.isPresent()) {
                return false;
            }
            current = dialing();
        }
        return outcome(current, Deadline.in(LOGIN))
                .filter(Dialer.Open.class::isInstance)
                .isPresent();
    }

    /// Finds out whether this sshd or one before it is why something behind it was silent.
    Optional<Answer.NotSent> trouble() {
        return jump.flatMap(Forwarder::trouble).or(() -> ownTrouble().map(this::blamed));
    }

    private Optional<Answer.NotSent> ownTrouble() {
        CompletableFuture<Dialer.Dialed> current;
        synchronized (this) {
            // Only the first failure is waited for.
            if (dial == null || lastFailure.isPresent()) {
                return lastFailure;
            }
            current = dial;
        }
        return switch (outcome(current, Deadline.in(LOGIN)).orElse(null)) {
            case Dialer.Open(var client) -> answers(client) ? Optional.empty() : Optional.of(silent());
            case Dialer.Closed(var why) -> Optional.of(why);
            case null -> Optional.of(silent());
        };
    }

    /// sshd refuses this request, which shows that it is alive too.
    private static boolean answers(SSHClient client) {
        var echo = new CompletableFuture<Boolean>();
        Thread.ofVirtual().name("ssh-echo").start(() -> {
            try {
                echo.complete(client.getConnection()
                                .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
                                .tryRetrieve(ECHO.toMillis(), TimeUnit.MILLISECONDS)
                        != null);
            } catch (ConnectionException | TransportException e) {
                echo.complete(e.getCause() == null && Dialer.isAlive(client));
            }
        });
        return outcome(echo, Deadline.in(ECHO)).orElse(false);
    }

    private static Answer.NotSent silent() {
        return new Answer.NotSent(Obstacle.TIMEOUT, "it does not answer in time", Dialer.CHECK_HOST);
    }

    private Answer.NotSent broke() {
        return blamed(new Answer.NotSent(
                Obstacle.OTHER,
                "the connection to it broke",
                "Check that sshd runs there. I connect again by myself."));
    }

    /// A failure of an earlier jump host stays attributed to that host.
    private Answer.NotSent blamed(Answer.NotSent failure) {
        return failure.obstacle() == Obstacle.JUMP_HOST ? failure : blame.apply(failure);
    }

    /// Returns the live connection, joins the login that is under way, or begins one.
    private synchronized CompletableFuture<Dialer.Dialed> dialing() {
        if (closed) {
            return CompletableFuture.completedFuture(Dialer.goingDown());
        }
        if (dial == null
                || (dial.isDone() && !(dial.join() instanceof Dialer.Open(var client) && Dialer.isAlive(client)))) {
            drop();
            dial = CompletableFuture.supplyAsync(
                    this::logIn, task -> Thread.ofVirtual().name("ssh-dial").start(task));
        }
        return dial;
    }

    private Dialer.Dialed logIn() {
        var dialed = dialer.dial(login, jump, Deadline.in(LOGIN), _ -> {});
        if (dialed instanceof Dialer.Open(var client)) {
            client.getConnection().setWindowSize(WINDOW_BYTES);
        }
        synchronized (this) {
            lastFailure = dialed instanceof Dialer.Closed(var why) ? Optional.of(why) : Optional.empty();
        }
        return dialed;
    }

    private static <T> Optional<T> outcome(CompletableFuture<T> future, Deadline deadline) {
        try {
            return Optional.of(future.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a login failed by a bug of ours", e.getCause());
        }
    }

    private synchronized void enter() {
        users++;
    }

    private void leave() {
        synchronized (this) {
            users--;
        }
        idle.used(this);
    }

    private synchronized void forget(SSHClient broken) {
        if (dial != null && dial.isDone() && dial.join().equals(new Dialer.Open(broken))) {
            drop();
        }
    }

    @Override
    public synchronized void disconnectIfIdle() {
        if (users == 0) {
            drop();
        }
    }

    synchronized void close() {
        closed = true;
        drop();
    }

    private synchronized void drop() {
        if (dial != null) {
            var _ = dial.thenAccept(dialed -> {
                if (dialed instanceof Dialer.Open(var client)) {
                    Dialer.disconnect(client);
                }
            });
            dial = null;
        }
    }
}
