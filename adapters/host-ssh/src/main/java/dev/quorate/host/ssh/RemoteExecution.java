package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.port.Deadline;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;

/// One command on one channel, from opening to exit status. The caller gets an answer by the deadline whatever the
/// network does. A command that still hangs is dropped with its connection, as a channel cannot be closed alone.
final class RemoteExecution {
    private static final int MAX_STDERR = 64 * 1024;

    /// On a broken network the kernel resends our start signal until we disconnect. So we disconnect unless the
    /// action confirms its start in time. The signal is sent within 8 s of the lease check, so with this
    /// extra second the action starts within 9 s. Another bot acts 10 s after that check at the earliest.
    private static final Duration SIGNAL_GRACE = Duration.ofSeconds(1);

    private final SshConnection ssh;
    private final ScriptCommand command;
    private final StreamDrainer.PrefixReader reader;
    private final Deadline sendDeadline;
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
    /// - `sendDeadline`: the deadline for starting the command
    RemoteExecution(
            SshConnection ssh, ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline sendDeadline) {
        this.ssh = ssh;
        this.command = command;
        this.reader = reader;
        this.sendDeadline = sendDeadline;
    }

    ScriptOutcome runUntil(Deadline deadline) {
        var task = Deadline.start(() -> openAndRun(deadline));
        try {
            return task.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            var answer = timeoutOutcome();
            disconnect();
            return answer;
        } catch (InterruptedException e) {
            var answer = hasStartedOrCancel()
                    ? lostOutcome("the bot is shutting down")
                    : notSentOutcome(Obstacle.OTHER, "the bot is shutting down");
            disconnect();
            Thread.currentThread().interrupt();
            return answer;
        } catch (ExecutionException e) {
            throw new IllegalStateException("an SSH call failed by a bug of ours", e.getCause());
        }
    }

    private ScriptOutcome openAndRun(Deadline deadline) throws InterruptedException {
        return switch (ssh.openChannel(sendDeadline, client -> connection = client)) {
            case SshConnection.NoChannel(var why) -> why;
            case SshConnection.Channel(_, var session) -> {
                try {
                    yield runInSession(session, deadline);
                } catch (IOException e) {
                    disconnect();
                    yield deadline.isOver() ? timeoutOutcome() : lostOutcome("the connection broke");
                }
            }
        };
    }

    /// An action does nothing when it is sent. It reports when sudo has let it through, and starts on our signal. The
    /// signal is sent before the `sendDeadline` deadline or never.
    private ScriptOutcome runInSession(Session session, Deadline deadline) throws IOException, InterruptedException {
        var start = System.nanoTime();
        var isAct = command.script().changesHost();
        if (!isAct && !tryStart()) {
            disconnect();
            return timeoutOutcome();
        }
        var process = session.exec(command.toShellLine(ssh.user(), deadline.remaining()));
        var ready = new ReadySignal();
        var out = new StreamDrainer(process.getInputStream(), isAct ? ready : reader, ScriptOutcome.MAX_STDOUT);
        var err = new StreamDrainer(process.getErrorStream(), MAX_STDERR);
        if (isAct && !(ready.awaitReady(sendDeadline.remaining()) && tryStart())) {
            disconnect();
            return notStartedOutcome();
        }
        if (isAct) {
            Thread.ofVirtual().name("ssh-word").start(() -> cancelUnlessStarted(out));
        }
        writeStdin(process, deadline);
        if (!out.awaitEnd(deadline.remaining()) || !err.awaitEnd(deadline.remaining())) {
            throw new IOException("the streams broke off");
        }
        process.join(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
        var status = process.getExitStatus();
        return status == null
                ? lostOutcome("the command ended without an exit status")
                : new ScriptOutcome.Exited(status, out.text(), err.text(), Duration.ofNanos(System.nanoTime() - start));
    }

    private boolean tryStart() {
        return !sendDeadline.isOver() && stage.compareAndSet(Stage.OPENING, Stage.BEGUN);
    }

    /// Disconnects unless the action confirms its start in time. Each action confirms before it does anything.
    private void cancelUnlessStarted(StreamDrainer out) {
        try {
            if (!out.awaitData(sendDeadline.plus(SIGNAL_GRACE).remaining())) {
                disconnect();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// A command that ends without reading its stdin is not an error here; its exit status gives the result.
    private void writeStdin(Session.Command process, Deadline deadline) {
        try (var stdin = new StdinWriter(process, this::disconnect, deadline)) {
            command.writeStdin(stdin, sendDeadline.plus(SIGNAL_GRACE).remaining());
        } catch (IOException e) {
            // The streams and the exit status show the result.
        }
    }

    boolean usesClient(SSHClient client) {
        return client.equals(connection);
    }

    /// An action is cut off at once, so that it cannot start late. A read that is late harms nobody, and must not end
    /// the other commands on its connection.
    private void disconnect() {
        if (command.script().changesHost()) {
            ssh.drop(connection);
        } else {
            ssh.closeWhenUnused(connection);
        }
    }

    private ScriptOutcome timeoutOutcome() {
        return hasStartedOrCancel()
                ? new ScriptOutcome.Lost(Obstacle.TIMEOUT, "no answer came in time")
                : notSentOutcome(Obstacle.TIMEOUT, "it does not answer in time");
    }

    /// Returns whether the command has started. If it has not, this call ensures that it never does.
    private boolean hasStartedOrCancel() {
        return !stage.compareAndSet(Stage.OPENING, Stage.ABANDONED) && stage.get() == Stage.BEGUN;
    }

    private static ScriptOutcome lostOutcome(String why) {
        return new ScriptOutcome.Lost(Obstacle.OTHER, why);
    }

    private static ScriptOutcome notStartedOutcome() {
        return new ScriptOutcome.NotSent(
                Obstacle.TIMEOUT,
                "my command did not start in time",
                "Check whether sudo hangs there. It often waits for a DNS or LDAP server that is down.");
    }

    private static ScriptOutcome notSentOutcome(Obstacle obstacle, String why) {
        return new ScriptOutcome.NotSent(obstacle, why, SshDialer.CHECK_HOST_ADVICE);
    }
}
