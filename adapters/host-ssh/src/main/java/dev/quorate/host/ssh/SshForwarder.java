package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.host.script.ScriptOutcome;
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
final class SshForwarder implements IdleConnections.Connection {
    /// A login may outlast the observation that began it. Then the next one has the connection.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(6);

    private static final Duration KEEPALIVE_TIMEOUT = Duration.ofMillis(1500);

    /// A snapshot has at most this much under way. More would delay the keepalives behind it on a slow link.
    private static final int WINDOW_BYTES = 1 << 20;

    private final SshSettings.Login login;
    private final Optional<SshForwarder> jump;
    private final UnaryOperator<ScriptOutcome.NotSent> blame;
    private final SshDialer dialer;
    private final IdleConnections idle;

    private @Nullable CompletableFuture<SshDialer.Result> dial;
    private Optional<ScriptOutcome.NotSent> lastFailure = Optional.empty();
    private int openSockets;
    private boolean closed;

    /// `blame` rewords a failure of this sshd for callers that tunnel through it.
    SshForwarder(
            SshSettings.Login login,
            Optional<SshForwarder> jump,
            UnaryOperator<ScriptOutcome.NotSent> blame,
            SshDialer dialer,
            IdleConnections idle) {
        this.login = login;
        this.jump = jump;
        this.blame = blame;
        this.dialer = dialer;
        this.idle = idle;
    }

    /// Connects from there. Throws [ForwardingException] if an sshd on the way is at fault, and otherwise what a
    /// direct connection would throw.
    ForwardedSocket open(Address host, int port, Deadline deadline) throws IOException {
        countSocketOpened();
        try {
            try {
                return openOnce(host, port, deadline);
            } catch (ConnectionException | TransportException stale) {
                // Only a request shows that sshd has restarted since the last keepalive.
                return openOnce(host, port, deadline);
            }
        } catch (ConnectionException | TransportException e) {
            countSocketClosed();
            throw new ForwardingException(brokenFailure());
        } catch (IOException | RuntimeException e) {
            countSocketClosed();
            throw e;
        }
    }

    private ForwardedSocket openOnce(Address host, int port, Deadline deadline) throws IOException {
        var client = switch (awaitResult(joinOrStartDial(), deadline).orElseThrow(SocketTimeoutException::new)) {
            case SshDialer.Connected(var open) -> open;
            case SshDialer.Failed(var why) -> throw new ForwardingException(attributeFailure(why));
        };
        var channel = new ForwardedChannel(client.getConnection(), host, port);
        try {
            channel.open(deadline);
            return new ForwardedSocket(channel, brokenFailure(), this::countSocketClosed);
        } catch (OpenFailException e) {
            throw translateRefusal(e, host + ":" + port);
        } catch (IOException e) {
            channel.abandon();
            if (channel.isBroken()) {
                dropIfCurrent(client);
            }
            throw e;
        }
    }

    /// The protocol has one code for all failures to connect, so the system's own words decide. Words that we do not
    /// know prove nothing about the target.
    private IOException translateRefusal(OpenFailException refusal, String target) {
        var said = String.valueOf(refusal.getMessage()).toLowerCase(Locale.ROOT);
        if (refusal.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED) {
            return new ForwardingException(attributeFailure(new ScriptOutcome.NotSent(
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
        return new ForwardingException(attributeFailure(new ScriptOutcome.NotSent(
                Obstacle.OTHER,
                "it cannot connect to " + target + " (" + quoted.substring(0, Math.min(quoted.length(), 80)) + ")",
                "Check that it can resolve and reach " + target + ".")));
    }

    /// Gives each sshd on the way its own time for the login. Returns whether all are connected.
    boolean awaitLogins() {
        if (!jump.map(SshForwarder::awaitLogins).orElse(true)) {
            return false;
        }
        CompletableFuture<SshDialer.Result> current;
        synchronized (this) {
            if (lastFailure.isPresent()) {
                return false;
            }
            current = joinOrStartDial();
        }
        return awaitResult(current, Deadline.after(LOGIN_TIMEOUT))
                .filter(SshDialer.Connected.class::isInstance)
                .isPresent();
    }

    /// Finds out whether this sshd or one before it is why something behind it was silent.
    Optional<ScriptOutcome.NotSent> findFailure() {
        return jump.flatMap(SshForwarder::findFailure).or(() -> findOwnFailure().map(this::attributeFailure));
    }

    private Optional<ScriptOutcome.NotSent> findOwnFailure() {
        CompletableFuture<SshDialer.Result> current;
        synchronized (this) {
            // Only the first failure is waited for.
            if (dial == null || lastFailure.isPresent()) {
                return lastFailure;
            }
            current = dial;
        }
        return switch (awaitResult(current, Deadline.after(LOGIN_TIMEOUT)).orElse(null)) {
            case SshDialer.Connected(var client) ->
                answersKeepAlive(client) ? Optional.empty() : Optional.of(timeoutFailure());
            case SshDialer.Failed(var why) -> Optional.of(why);
            case null -> Optional.of(timeoutFailure());
        };
    }

    /// sshd refuses this request, which shows that it is alive too.
    private static boolean answersKeepAlive(SSHClient client) {
        var echo = new CompletableFuture<Boolean>();
        Thread.ofVirtual().name("ssh-echo").start(() -> {
            try {
                echo.complete(client.getConnection()
                                .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
                                .tryRetrieve(
                                        NetworkDeadline.of(KEEPALIVE_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
                        != null);
            } catch (ConnectionException | TransportException e) {
                echo.complete(e.getCause() == null && SshDialer.isAlive(client));
            }
        });
        return awaitResult(echo, Deadline.after(KEEPALIVE_TIMEOUT)).orElse(false);
    }

    private static ScriptOutcome.NotSent timeoutFailure() {
        return new ScriptOutcome.NotSent(Obstacle.TIMEOUT, "it does not answer in time", SshDialer.CHECK_HOST_ADVICE);
    }

    private ScriptOutcome.NotSent brokenFailure() {
        return attributeFailure(new ScriptOutcome.NotSent(
                Obstacle.OTHER,
                "the connection to it broke",
                "Check that sshd runs there. I reconnect automatically."));
    }

    /// A failure of an earlier jump host stays attributed to that host.
    private ScriptOutcome.NotSent attributeFailure(ScriptOutcome.NotSent failure) {
        return failure.obstacle() == Obstacle.JUMP_HOST ? failure : blame.apply(failure);
    }

    /// Returns the live connection, joins the login that is under way, or begins one.
    private synchronized CompletableFuture<SshDialer.Result> joinOrStartDial() {
        if (closed) {
            return CompletableFuture.completedFuture(SshDialer.shutdownFailure());
        }
        if (dial == null
                || (dial.isDone()
                        && !(dial.join() instanceof SshDialer.Connected(var client) && SshDialer.isAlive(client)))) {
            disconnect();
            dial = CompletableFuture.supplyAsync(
                    this::logIn, task -> Thread.ofVirtual().name("ssh-dial").start(task));
        }
        return dial;
    }

    private SshDialer.Result logIn() {
        var result = dialer.dial(login, jump, Deadline.after(LOGIN_TIMEOUT), _ -> {});
        if (result instanceof SshDialer.Connected(var client)) {
            client.getConnection().setWindowSize(WINDOW_BYTES);
        }
        synchronized (this) {
            lastFailure = result instanceof SshDialer.Failed(var why) ? Optional.of(why) : Optional.empty();
        }
        return result;
    }

    private static <T> Optional<T> awaitResult(CompletableFuture<T> future, Deadline deadline) {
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

    private synchronized void countSocketOpened() {
        openSockets++;
    }

    private void countSocketClosed() {
        synchronized (this) {
            openSockets--;
        }
        idle.markUsed(this);
    }

    private synchronized void dropIfCurrent(SSHClient broken) {
        if (dial != null && dial.isDone() && dial.join().equals(new SshDialer.Connected(broken))) {
            disconnect();
        }
    }

    @Override
    public synchronized void disconnectIfIdle() {
        if (openSockets == 0) {
            disconnect();
        }
    }

    synchronized void close() {
        closed = true;
        disconnect();
    }

    private synchronized void disconnect() {
        if (dial != null) {
            var _ = dial.thenAccept(result -> {
                if (result instanceof SshDialer.Connected(var client)) {
                    SshDialer.disconnect(client);
                }
            });
            dial = null;
        }
    }
}
