package dev.quorate.host;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.HostReader.JournalTail;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptLineReader;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.SshConnection;
import dev.quorate.host.ssh.StreamDrainer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows a unit's journal line by line on its own thread. After a broken connection it resumes after the last line
/// or, if no line has arrived yet, at the time when following started.
final class JournalFollower implements JournalTail {
    private static final Logger LOG = LoggerFactory.getLogger(JournalFollower.class);

    /// How long starting may block the caller, whose next action is the one that people want the journal of. A slower
    /// start continues in the background and loses nothing: we request all entries since we started.
    private static final Duration START_WAIT = Duration.ofMillis(5);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    /// The host ends a reader after this time, and we restart it. This limits what a dead bot leaves running.
    private static final Duration MAX_READ_TIME = Duration.ofHours(1);

    private static final Duration STOP_WAIT = Duration.ofMillis(900);

    /// Well below the size at which an answer is cut.
    private static final int MAX_OUTPUT_BYTES = 128 * 1024;

    private final SshConnection connection;
    private final String unit;
    private final String container;
    private final Clock clock;
    private final JournalLineParser parser;
    private final long startNanos = System.nanoTime();
    private final CountDownLatch commandSent = new CountDownLatch(1);
    private final Thread thread;
    private volatile boolean closed;
    private volatile @Nullable OutputStream stdin;

    private JournalFollower(
            SshConnection connection, String unit, String container, Clock clock, JournalLineParser parser) {
        this.container = container;
        this.connection = connection;
        this.unit = unit;
        this.clock = clock;
        this.parser = parser;
        // Uses a platform thread. A flood of lines keeps the reader busy for minutes, and a virtual thread yields its
        // core only when it blocks. On a machine with few cores, votes would not be acknowledged.
        this.thread = Thread.ofPlatform().daemon().name("journal of " + unit).unstarted(this::followUntilClosed);
    }

    /// `container` names a podman container whose log may be a file, or is empty.
    static JournalTail start(
            SshConnection connection, String unit, String container, Clock clock, JournalLineParser parser) {
        if (!ScriptArguments.isUnit(unit)) {
            LOG.warn("cannot follow the journal: the unit name contains characters that are not allowed");
            return JournalTail.NONE;
        }
        var following = new JournalFollower(connection, unit, container, clock, parser);
        following.thread.start();
        following.awaitCommandSent();
        return following;
    }

    /// The log file of a container is not in the journal, and a flood does not fit into one answer.
    @Override
    public boolean catchUp() {
        if (!container.isEmpty() || Container.isKubelet(unit) || parser.startMicros() == 0) {
            return false;
        }
        var command =
                ScriptCommand.of(HostScript.JOURNAL_REST, unit, parser.cursor(), Long.toString(parser.startMicros()));
        if (connection.run(command, Deadline.after(CONNECT_TIMEOUT)) instanceof ScriptOutcome.Exited rest
                && rest.status() == 0
                && rest.out().length() < MAX_OUTPUT_BYTES) {
            parser.acceptFinalEntries(rest.out().lines().toList());
            return true;
        }
        return false;
    }

    @Override
    public void close() {
        closed = true;
        closeStdin();
        Thread.ofVirtual().name("end of the journal of " + unit).start(this::stopReader);
    }

    /// Ends the reader thread. The caller does not wait for this and receives no more lines.
    private void stopReader() {
        try {
            if (!thread.join(STOP_WAIT)) {
                thread.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitCommandSent() {
        try {
            var _ = commandSent.await(START_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void followUntilClosed() {
        try {
            while (!closed) {
                connectAndRead();
                if (!closed) {
                    clock.pause(RETRY_PAUSE);
                }
            }
        } catch (InterruptedException e) {
            // `close` interrupted a thread that did not end in time, or the bot is shutting down.
        }
    }

    private void connectAndRead() throws InterruptedException {
        var deadline = Deadline.after(CONNECT_TIMEOUT);
        if (!connection.acquireChannel(deadline)) {
            return;
        }
        try {
            if (connection.openChannel(deadline, _ -> {}) instanceof SshConnection.Channel(var client, var session)) {
                try {
                    readSession(session);
                } catch (IOException e) {
                    LOG.debug("the journal of {} broke off, taking it up again", unit);
                    if (!closed) {
                        connection.drop(client);
                    }
                }
            }
        } finally {
            connection.releaseChannel();
        }
    }

    private void readSession(Session session) throws IOException {
        var age = Long.toString(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanos));
        parser.beginConnection();
        var from = parser.startMicros() > 0 ? Long.toString(parser.startMicros()) : "";
        var command = ScriptCommand.of(HostScript.FOLLOW, unit, parser.cursor(), age, from, container);
        var running = session.exec(command.toStreamingShellLine(connection.user(), MAX_READ_TIME));
        stdin = running.getOutputStream();
        commandSent.countDown();
        if (closed) {
            closeStdin();
        }
        // Unless stderr is drained, it blocks stdout.
        var _ = new StreamDrainer(running.getErrorStream(), 1024);
        forwardLines(running.getInputStream());
        running.close();
    }

    private void forwardLines(InputStream out) throws IOException {
        var reader = new ScriptLineReader(out);
        for (var line = reader.readLine(); line != null; line = reader.readLine()) {
            if (!closed) {
                parser.accept(line);
            }
        }
    }

    /// The reader on the host ends when its stdin does; closing the channel alone would leave it running.
    private void closeStdin() {
        var input = stdin;
        if (input != null) {
            try {
                input.close();
            } catch (IOException e) {
                // The connection is gone, and with it the reader's stdin.
            }
        }
    }
}
