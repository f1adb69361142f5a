package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.port.Deadline;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One connection to a host. It is opened on first use, reused, and discarded and reopened after any failure.
public final class SshConnection implements ScriptRunner, IdleConnections.Connection, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SshConnection.class);

    /// sshd refuses the eleventh session of a connection (MaxSessions 10); we stay clear of it.
    private static final int MAX_CHANNELS = 8;

    /// A command starts within this time or never, because another bot acts ten seconds after our lease ends.
    public static final Duration START_TIMEOUT = Duration.ofSeconds(8);

    /// The failures that a jump host can cause too.
    private static final Set<Obstacle> AMBIGUOUS_OBSTACLES =
            Set.of(Obstacle.TIMEOUT, Obstacle.UNREACHABLE, Obstacle.OTHER);

    private final SshSettings.Login login;
    private final Optional<SshForwarder> jump;
    private final SshDialer dialer;
    private final Semaphore channelPermits = new Semaphore(MAX_CHANNELS, true);
    private final ReentrantLock dialLock = new ReentrantLock();
    private final AtomicReference<@Nullable SSHClient> client = new AtomicReference<>();
    private final Set<RemoteExecution> executions = ConcurrentHashMap.newKeySet();
    private final Set<SSHClient> retiredClients = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private final IdleConnections idle;

    SshConnection(SshSettings.Login login, Optional<SshForwarder> jump, SshDialer dialer, IdleConnections idle) {
        this.idle = idle;
        this.login = login;
        this.jump = jump;
        this.dialer = dialer;
    }

    /// A channel on a live connection, or the reason why there is none.
    public sealed interface ChannelResult {}

    public record Channel(SSHClient client, Session session) implements ChannelResult {}

    record NoChannel(ScriptOutcome.NotSent why) implements ChannelResult {}

    public String user() {
        return login.user();
    }

    @Override
    public String explainNoStart() {
        return "sudo without a password does not work for " + user();
    }

    @Override
    public String adviseOnNoStart() {
        return "Allow it in /etc/sudoers.d.";
    }

    @Override
    public ScriptOutcome run(ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline deadline) {
        var sending = deadline.orSooner(START_TIMEOUT);
        if (!acquireChannel(sending)) {
            return new ScriptOutcome.NotSent(
                    Obstacle.TIMEOUT,
                    MAX_CHANNELS + " of my commands are already running there, and none finished in time",
                    "Wait for them, or see why the host is so slow.");
        }
        var execution = new RemoteExecution(this, command, reader, sending);
        executions.add(execution);
        var start = System.nanoTime();
        try {
            return blameJumpHost(execution.runUntil(deadline));
        } finally {
            var millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            LOG.debug("ran {} on {} in {} ms", command.script().title(), login.address(), millis);
            executions.remove(execution);
            dropRetired();
            releaseChannel();
        }
    }

    /// A jump host that hangs looks like a host that hangs, and only the latter may count as gone.
    private ScriptOutcome blameJumpHost(ScriptOutcome answer) {
        return switch (answer) {
            case ScriptOutcome.Exited _ -> answer;
            case ScriptOutcome.NotSent notSent when !AMBIGUOUS_OBSTACLES.contains(notSent.obstacle()) -> answer;
            case ScriptOutcome.NotSent notSent ->
                jump.flatMap(SshForwarder::findFailure).orElse(notSent);
            case ScriptOutcome.Lost _ ->
                jump.flatMap(SshForwarder::findFailure)
                        .<ScriptOutcome>map(failure -> new ScriptOutcome.Lost(failure.obstacle(), failure.why()))
                        .orElse(answer);
        };
    }

    public boolean acquireChannel(Deadline deadline) {
        try {
            return channelPermits.tryAcquire(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void releaseChannel() {
        channelPermits.release();
        idle.markUsed(this);
    }

    @Override
    public void disconnectIfIdle() {
        if (channelPermits.tryAcquire(MAX_CHANNELS)) {
            drop(client.get());
            channelPermits.release(MAX_CHANNELS);
        }
    }

    /// Opens a channel. A failure here means that nothing was sent, so a stale connection is replaced and the request
    /// is retried once. `onClient` receives each connection before it is used.
    public ChannelResult openChannel(Deadline deadline, Consumer<SSHClient> onClient) {
        var kept = client.get();
        if (kept != null && SshDialer.isAlive(kept)) {
            onClient.accept(kept);
            try {
                return new Channel(kept, kept.startSession());
            } catch (IOException | RuntimeException e) {
                drop(kept);
            }
        }
        return switch (dial(deadline, onClient)) {
            case SshDialer.Failed(var why) -> new NoChannel(why);
            case SshDialer.Connected(var fresh) -> startSession(fresh);
        };
    }

    private ChannelResult startSession(SSHClient fresh) {
        try {
            return new Channel(fresh, fresh.startSession());
        } catch (IOException | RuntimeException e) {
            drop(fresh);
            return new NoChannel(new ScriptOutcome.NotSent(
                    Obstacle.OTHER,
                    "it accepts my login, but refuses to run commands",
                    "Check MaxSessions and ForceCommand in the host's sshd_config, and read sshd's log."));
        }
    }

    private SshDialer.Result dial(Deadline deadline, Consumer<SSHClient> onClient) {
        if (!tryLock(deadline)) {
            return new SshDialer.Failed(new ScriptOutcome.NotSent(
                    Obstacle.TIMEOUT, "the SSH connection timed out", "Check that the host is up and not frozen."));
        }
        try {
            var kept = client.get();
            if (kept != null && SshDialer.isAlive(kept)) {
                onClient.accept(kept);
                return new SshDialer.Connected(kept);
            }
            return closed
                    ? SshDialer.shutdownFailure()
                    : dialer.dial(login, jump, deadline, onClient.andThen(client::set));
        } finally {
            dialLock.unlock();
        }
    }

    private boolean tryLock(Deadline deadline) {
        try {
            return dialLock.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Starts nothing more on this connection, and discards it when the commands that use it have ended.
    void closeWhenUnused(@Nullable SSHClient suspectClient) {
        if (suspectClient != null) {
            client.compareAndSet(suspectClient, null);
            retiredClients.add(suspectClient);
            dropRetired();
        }
    }

    private void dropRetired() {
        retiredClients.stream()
                .filter(old -> executions.stream().noneMatch(execution -> execution.usesClient(old)))
                .forEach(this::drop);
    }

    /// Discards a connection, even one that is still being established.
    public void drop(@Nullable SSHClient broken) {
        if (broken != null) {
            client.compareAndSet(broken, null);
            retiredClients.remove(broken);
            SshDialer.disconnect(broken);
        }
    }

    @Override
    public void close() {
        closed = true;
        drop(client.get());
        retiredClients.forEach(this::drop);
    }
}
