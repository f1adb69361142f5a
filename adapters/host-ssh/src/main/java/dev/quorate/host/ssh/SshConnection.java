package dev.quorate.host.ssh;

import dev.quorate.core.cluster.HostView.Obstacle;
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

/// One connection to a host. It is opened on first use, reused, and discarded and reopened after any failure.
public final class SshConnection implements IdleConnections.Connection, AutoCloseable {
    /// sshd refuses the eleventh session of a connection (MaxSessions 10); we stay clear of it.
    private static final int MOST_CHANNELS = 8;

    /// A command starts within this time or never, because another bot acts ten seconds after our lease ends.
    private static final Duration START_TIMEOUT = Duration.ofSeconds(8);

    /// The failures that a jump host can cause too.
    private static final Set<Obstacle> DOUBTFUL = Set.of(Obstacle.TIMEOUT, Obstacle.UNREACHABLE, Obstacle.OTHER);

    private final SshSettings.Login login;
    private final Optional<SshForwarder> jump;
    private final SshDialer dialer;
    private final Semaphore channels = new Semaphore(MOST_CHANNELS, true);
    private final ReentrantLock dialing = new ReentrantLock();
    private final AtomicReference<@Nullable SSHClient> client = new AtomicReference<>();
    private final Set<RemoteExecution> running = ConcurrentHashMap.newKeySet();
    private final Set<SSHClient> retired = ConcurrentHashMap.newKeySet();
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

    public ScriptOutcome run(ScriptCommand command, Deadline deadline) {
        return run(command, _ -> {}, deadline);
    }

    /// Runs a command whose output is too long for a [ScriptOutcome]: `reader` reads stdout as it arrives.
    public ScriptOutcome run(ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline deadline) {
        var sending = deadline.orSooner(START_TIMEOUT);
        if (!acquireChannel(sending)) {
            return new ScriptOutcome.NotSent(
                    Obstacle.TIMEOUT,
                    MOST_CHANNELS + " commands of ours already run there and none ended in time",
                    "Wait for them, or see why the host is so slow.");
        }
        var execution = new RemoteExecution(this, command, reader, sending);
        running.add(execution);
        try {
            return blameJumpHost(execution.runUntil(deadline));
        } finally {
            running.remove(execution);
            dropRetired();
            releaseChannel();
        }
    }

    /// A jump host that hangs looks like a host that hangs, and only the latter may count as gone.
    private ScriptOutcome blameJumpHost(ScriptOutcome answer) {
        return switch (answer) {
            case ScriptOutcome.Exited _ -> answer;
            case ScriptOutcome.NotSent notSent when !DOUBTFUL.contains(notSent.obstacle()) -> answer;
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
            return channels.tryAcquire(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void releaseChannel() {
        channels.release();
        idle.markUsed(this);
    }

    @Override
    public void disconnectIfIdle() {
        if (channels.tryAcquire(MOST_CHANNELS)) {
            drop(client.get());
            channels.release(MOST_CHANNELS);
        }
    }

    /// Opens a channel. A failure here means that nothing was sent, so a stale connection is replaced and the request
    /// is retried once. `trying` receives each connection before it is used.
    public ChannelResult openChannel(Deadline deadline, Consumer<SSHClient> trying) {
        var kept = client.get();
        if (kept != null && SshDialer.isAlive(kept)) {
            trying.accept(kept);
            try {
                return new Channel(kept, kept.startSession());
            } catch (IOException | RuntimeException e) {
                drop(kept);
            }
        }
        return switch (dial(deadline, trying)) {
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
                    "it lets us log in and then refuses to run anything",
                    "See MaxSessions, ForceCommand and what sshd on the host logs."));
        }
    }

    private SshDialer.Result dial(Deadline deadline, Consumer<SSHClient> trying) {
        if (!tryLock(deadline)) {
            return new SshDialer.Failed(new ScriptOutcome.NotSent(
                    Obstacle.TIMEOUT, "connecting takes too long", "Check that the host is up and not frozen."));
        }
        try {
            var kept = client.get();
            if (kept != null && SshDialer.isAlive(kept)) {
                trying.accept(kept);
                return new SshDialer.Connected(kept);
            }
            return closed
                    ? SshDialer.shutdownFailure()
                    : dialer.dial(login, jump, deadline, trying.andThen(client::set));
        } finally {
            dialing.unlock();
        }
    }

    private boolean tryLock(Deadline deadline) {
        try {
            return dialing.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Starts nothing more on this connection, and discards it when the commands that use it have ended.
    void closeWhenUnused(@Nullable SSHClient doubtful) {
        if (doubtful != null) {
            client.compareAndSet(doubtful, null);
            retired.add(doubtful);
            dropRetired();
        }
    }

    private void dropRetired() {
        retired.stream()
                .filter(old -> running.stream().noneMatch(execution -> execution.usesClient(old)))
                .forEach(this::drop);
    }

    /// Discards a connection, even one that is still being established.
    public void drop(@Nullable SSHClient broken) {
        if (broken != null) {
            client.compareAndSet(broken, null);
            retired.remove(broken);
            SshDialer.disconnect(broken);
        }
    }

    @Override
    public void close() {
        closed = true;
        drop(client.get());
        retired.forEach(this::drop);
    }
}
