package dev.quorate.host;

import dev.quorate.core.cluster.HostView.Obstacle;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;

/// One command on one channel, from opening to exit status. The caller gets an answer by the deadline whatever the
/// network does. A command that still hangs is dropped with its connection, as a channel cannot be closed alone.
final class RemoteExecution {
    /// An observation prints about 20 KiB, plus a few files of at most 64 KiB each. Parsing a hostile answer takes
    /// thirty times its length in memory.
    private static final int MOST_OUTPUT = 512 * 1024;

    private static final int MOST_COMPLAINT = 64 * 1024;

    /// On a broken network the kernel resends our start signal until we disconnect. So we disconnect unless the
    /// action confirms its start in time. The signal is sent within 8 s of the lease check, so with this
    /// extra second the action starts within 9 s. Another bot acts 10 s after that check at the earliest.
    private static final Duration ON_ITS_WAY = Duration.ofSeconds(1);

    private final SshConnection link;
    private final Command command;
    private final StreamDrainer.Condition sip;
    private final Deadline sending;
    /// The first update wins: either the command may start, or the caller has given up and it must never start.
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.OPENING);

    /// The connection that this command uses or is opening; null while it waits for other commands.
    private volatile @Nullable SSHClient connection;

    private enum Stage {
        OPENING,
        BEGUN,
        ABANDONED
    }

    /// - `reader`: reads a read-only script's stdout first; the answer holds the start of what it leaves unread
    /// - `sending`: the deadline for starting the command
    RemoteExecution(SshConnection link, Command command, StreamDrainer.Condition sip, Deadline sending) {
        this.link = link;
        this.command = command;
        this.sip = sip;
        this.sending = sending;
    }

    Answer within(Deadline deadline) {
        var task = new FutureTask<>(() -> go(deadline));
        Thread.ofVirtual().name("ssh-visit").start(task);
        try {
            return task.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            var answer = outOfTime();
            disconnect();
            return answer;
        } catch (InterruptedException e) {
            var answer =
                    hasBegun() ? lost("the bot is shutting down") : notSent(Obstacle.OTHER, "the bot is shutting down");
            disconnect();
            Thread.currentThread().interrupt();
            return answer;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a visit failed by a bug of ours", e.getCause());
        }
    }

    private Answer go(Deadline deadline) throws InterruptedException {
        return switch (link.open(sending, client -> connection = client)) {
            case SshConnection.NoChannel(var why) -> why;
            case SshConnection.Channel(_, var session) -> {
                try {
                    yield exchange(session, deadline);
                } catch (IOException e) {
                    disconnect();
                    yield deadline.remaining().isZero() ? outOfTime() : lost("the connection broke");
                }
            }
        };
    }

    /// An action does nothing when it is sent. It reports when sudo has let it through, and starts on our signal. The
    /// signal is sent before the `sending` deadline or never.
    private Answer exchange(Session session, Deadline deadline) throws IOException, InterruptedException {
        var start = System.nanoTime();
        var isAct = command.script().changes();
        if (!isAct && !mayBegin()) {
            disconnect();
            return outOfTime();
        }
        var running = session.exec(command.line(link.user(), deadline.remaining()));
        var ready = new Readiness();
        var out = new StreamDrainer(running.getInputStream(), isAct ? ready : sip, MOST_OUTPUT);
        var err = new StreamDrainer(running.getErrorStream(), MOST_COMPLAINT);
        if (isAct && !(ready.isSettledIn(sending.remaining()) && mayBegin())) {
            disconnect();
            return heldBack();
        }
        if (isAct) {
            Thread.ofVirtual().name("ssh-word").start(() -> takeBackUnlessBegun(out));
        }
        feed(running, deadline);
        if (!out.endsIn(deadline.remaining()) || !err.endsIn(deadline.remaining())) {
            throw new IOException("the streams broke off");
        }
        running.join(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
        var status = running.getExitStatus();
        return status == null
                ? lost("the command ended without an exit status")
                : new Answer.Exited(status, out.text(), err.text(), Duration.ofNanos(System.nanoTime() - start));
    }

    private boolean mayBegin() {
        return !sending.remaining().isZero() && stage.compareAndSet(Stage.OPENING, Stage.BEGUN);
    }

    /// Disconnects unless the action confirms its start in time. Each action confirms before it does anything.
    private void takeBackUnlessBegun(StreamDrainer out) {
        try {
            if (!out.beginsIn(sending.later(ON_ITS_WAY).remaining())) {
                disconnect();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// A command that ends without reading its stdin is not an error here; its exit status gives the result.
    private void feed(Session.Command running, Deadline deadline) {
        try (var stdin = new StdinWriter(running, this::disconnect, deadline)) {
            command.feed(stdin, sending.later(ON_ITS_WAY).remaining());
        } catch (IOException e) {
            // The streams and the exit status show the result.
        }
    }

    boolean uses(SSHClient client) {
        return client.equals(connection);
    }

    /// An action is cut off at once, so that it cannot start late. A read that is late harms nobody, and must not end
    /// the other commands on its connection.
    private void disconnect() {
        if (command.script().changes()) {
            link.drop(connection);
        } else {
            link.retire(connection);
        }
    }

    private Answer outOfTime() {
        return hasBegun()
                ? new Answer.Lost(Obstacle.TIMEOUT, "no answer came in time")
                : notSent(Obstacle.TIMEOUT, "it does not answer in time");
    }

    /// Returns whether the command has started. If it has not, this call ensures that it never does.
    private boolean hasBegun() {
        return !stage.compareAndSet(Stage.OPENING, Stage.ABANDONED) && stage.get() == Stage.BEGUN;
    }

    private static Answer lost(String why) {
        return new Answer.Lost(Obstacle.OTHER, why);
    }

    private static Answer heldBack() {
        return new Answer.NotSent(
                Obstacle.TIMEOUT,
                "our command did not start in time",
                "Check whether sudo hangs there. It often waits for a DNS or LDAP server that is down.");
    }

    private static Answer notSent(Obstacle obstacle, String why) {
        return new Answer.NotSent(obstacle, why, Dialer.CHECK_HOST);
    }
}
