package dev.quorate.chat.console;

import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The queue of lines for one client. `put` never blocks: a client that reads too slowly gets a last line that says
/// so, and is disconnected.
final class SendQueue {
    static final int MAX_QUEUED_LINES = 10_000;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final String END_MARKER = "";
    private static final Logger LOG = LoggerFactory.getLogger(SendQueue.class);

    private final SocketChannel channel;
    private final String overflowLine;
    private final BlockingQueue<String> queuedLines = new LinkedBlockingQueue<>(MAX_QUEUED_LINES + 2);
    private final Thread writer;
    private boolean closed;

    /// `overflowLine` is the last line of a client that is dropped.
    SendQueue(SocketChannel channel, String overflowLine) {
        this.channel = channel;
        this.overflowLine = overflowLine;
        this.writer = Thread.ofVirtual().name("console-writer").unstarted(this::writeLoop);
    }

    void start() {
        writer.start();
    }

    synchronized void put(String line) {
        if (closed) {
            return;
        }
        if (queuedLines.size() >= MAX_QUEUED_LINES) {
            LOG.info("a client that left {} lines unread was dropped", MAX_QUEUED_LINES);
            queuedLines.clear();
            queuedLines.add(overflowLine);
            closeAfterQueued();
            return;
        }
        queuedLines.add(line);
    }

    /// Writes what is waiting, then closes the connection; cuts it off if that takes too long.
    synchronized void closeAfterQueued() {
        if (closed) {
            return;
        }
        closed = true;
        queuedLines.add(END_MARKER);
        Thread.ofVirtual().name("console-farewell").start(this::closeAfterTimeout);
    }

    /// Waits until everything is written or the time is up.
    void awaitWritten(Duration atMost) throws InterruptedException {
        if (!writer.join(atMost)) {
            LOG.debug("a client did not read its last lines in time");
        }
    }

    private void writeLoop() {
        try (channel) {
            for (var line = queuedLines.take(); !line.equals(END_MARKER); line = queuedLines.take()) {
                ConsoleProtocol.writeLine(channel, line);
            }
        } catch (IOException e) {
            LOG.debug("a client went away while it was written to", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeAfterTimeout() {
        try {
            awaitWritten(NetworkDeadline.of(CLOSE_TIMEOUT));
            channel.close();
        } catch (IOException e) {
            LOG.debug("a connection was closed already", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
