package dev.quorate.host;

import dev.quorate.core.cluster.HostView.Obstacle;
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
final class SshConnection implements IdleConnections.Connection, AutoCloseable {
    /// sshd refuses the eleventh session of a connection (MaxSessions 10); we stay clear of it.
    private static final int MOST_CHANNELS = 8;

    /// A command starts within this time or never, because another bot acts ten seconds after our lease ends.
    private static final Duration SOON = Duration.ofSeconds(8);

    /// The failures that a jump host can cause too.
    private static final Set<Obstacle> DOUBTFUL = Set.of(Obstacle.TIMEOUT, Obstacle.UNREACHABLE, Obstacle.OTHER);

    private final SshSettings.Login login;
    private final Optional<Forwarder> jump;
    private final Dialer dialer;
    private final Semaphore channels = new Semaphore(MOST_CHANNELS, true);
    private final ReentrantLock dialing = new ReentrantLock();
    private final AtomicReference<@Nullable SSHClient> client = new AtomicReference<>();
    private final Set<RemoteExecution> running = ConcurrentHashMap.newKeySet();
    private final Set<SSHClient> retired = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private final IdleConnections idle;

    SshConnection(SshSettings.Login login, Optional<Forwarder> jump, Dialer dialer, IdleConnections idle) {
        this.idle = idle;
        this.login = login;
        this.jump = jump;
        this.dialer = dialer;
    }

    /// A channel on a live connection, or the reason why there is none.
    sealed interface Opened {}

    record Channel(SSHClient client, Session session) implements Opened {}

    record NoChannel(Answer.NotSent why) implements Opened {}

    String user() {
        return login.user();
    }

    Answer run(Command command, Deadline deadline) {
        return run(command, _ -> {}, deadline);
    }

    /// Runs a command whose output is too long for an [Answer]: `reader` reads stdout as it arrives.
    Answer run(Command command, StreamDrainer.Condition sip, Deadline deadline) {
        var sending = deadline.orSooner(SOON);
        if (!enter(sending)) {
            return new Answer.NotSent(
                    Obstacle.TIMEOUT,
                    MOST_CHANNELS + " commands of ours already run there and none ended in time",
                    "Wait for them, or see why the host is so slow.");
        }
        var execution = new RemoteExecution(this, command, sip, sending);
        running.add(execution);
        try {
            return blamed(execution.within(deadline));
        } finally {
            running.remove(execution);
            dropUnused();
            leave();
        }
    }

    /// A jump host that hangs looks like a host that hangs, and only the latter may count as gone.
    private Answer blamed(Answer answer) {
        return switch (answer) {
            case Answer.Exited _ -> answer;
            case Answer.NotSent(var obstacle, _, _) ->
                DOUBTFUL.contains(obstacle)
                        ? jump.flatMap(Forwarder::trouble)
                                .<Answer>map(why -> why)
                                .orElse(answer)
                        : answer;
            case Answer.Lost _ ->
                jump.flatMap(Forwarder::trouble)
                        .<Answer>map(trouble -> new Answer.Lost(trouble.obstacle(), trouble.why()))
                        .orElse(answer);
        };
    }

    boolean enter(Deadline deadline) {
        try {
            return channels.tryAcquire(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void leave() {
        channels.release();
        idle.used(this);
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
    Opened open(Deadline deadline, Consumer<SSHClient> trying) {
        var kept = client.get();
        if (kept != null && Dialer.isAlive(kept)) {
            trying.accept(kept);
            try {
                return new Channel(kept, kept.startSession());
            } catch (IOException | RuntimeException e) {
                drop(kept);
            }
        }
        return switch (dial(deadline, trying)) {
            case Dialer.Closed(var why) -> new NoChannel(why);
            case Dialer.Open(var fresh) -> openOn(fresh);
        };
    }

    private Opened openOn(SSHClient fresh) {
        try {
            return new Channel(fresh, fresh.startSession());
        } catch (IOException | RuntimeException e) {
            drop(fresh);
            return new NoChannel(new Answer.NotSent(
                    Obstacle.OTHER,
                    "it lets us log in and then refuses to run anything",
                    "See MaxSessions, ForceCommand and what sshd on the host logs."));
        }
    }

    private Dialer.Dialed dial(Deadline deadline, Consumer<SSHClient> trying) {
        if (!lock(deadline)) {
            return new Dialer.Closed(new Answer.NotSent(
                    Obstacle.TIMEOUT, "connecting takes too long", "Check that the host is up and not frozen."));
        }
        try {
            var kept = client.get();
            if (kept != null && Dialer.isAlive(kept)) {
                trying.accept(kept);
                return new Dialer.Open(kept);
            }
            return closed ? Dialer.goingDown() : dialer.dial(login, jump, deadline, trying.andThen(client::set));
        } finally {
            dialing.unlock();
        }
    }

    private boolean lock(Deadline deadline) {
        try {
            return dialing.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Starts nothing more on this connection, and discards it when the commands that use it have ended.
    void retire(@Nullable SSHClient doubtful) {
        if (doubtful != null) {
            client.compareAndSet(doubtful, null);
            retired.add(doubtful);
            dropUnused();
        }
    }

    private void dropUnused() {
        retired.stream()
                .filter(old -> running.stream().noneMatch(execution -> execution.uses(old)))
                .forEach(this::drop);
    }

    /// Discards a connection, even one that is still being established.
    void drop(@Nullable SSHClient broken) {
        if (broken != null) {
            client.compareAndSet(broken, null);
            retired.remove(broken);
            Dialer.disconnect(broken);
        }
    }

    @Override
    public void close() {
        closed = true;
        drop(client.get());
        retired.forEach(this::drop);
    }
}
