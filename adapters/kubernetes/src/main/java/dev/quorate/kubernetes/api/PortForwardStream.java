package dev.quorate.kubernetes.api;

import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// One forwarded connection in the protocol `v4.channel.k8s.io`. A message begins with its channel, 0 for data and 1
/// for errors. Each channel begins with the port's number, in two bytes.
///
/// It holds one piece of a message at a time, and takes the next when that has been read.
final class PortForwardStream implements ChannelSocket.Receiver {
    static final String PROTOCOL = "v4.channel.k8s.io";

    private static final int DATA = 0;
    private static final int ERRORS = 1;
    private static final int PORT_BYTES = 2;
    private static final int MAX_ERROR_CHARS = 4096;

    /// A write can fail before the reason for that has been read.
    private static final Duration REASON_WAIT = Duration.ofMillis(500);

    private final ChannelSocket socket;
    private final Supplier<IOException> refusal;
    private final Supplier<IOException> breakage;
    private final int[] portBytesSeen = new int[2];
    private final StringBuilder error = new StringBuilder();

    private ByteBuffer unread = ByteBuffer.allocate(0);
    private boolean hasReceived;
    private boolean hasEnded;
    private boolean isBroken;
    private boolean isClosed;

    /// `refusal` is thrown if nothing listens in the pod, and `breakage` if the way to the pod fails.
    PortForwardStream(ChannelSocket socket, Supplier<IOException> refusal, Supplier<IOException> breakage) {
        this.socket = socket;
        this.refusal = refusal;
        this.breakage = breakage;
    }

    @Override
    public synchronized void receive(int from, ByteBuffer piece, boolean isLast) throws InterruptedException {
        var channel = from == DATA ? DATA : ERRORS;
        while (piece.hasRemaining() && portBytesSeen[channel] < PORT_BYTES) {
            piece.get();
            portBytesSeen[channel]++;
        }
        if (channel == DATA && piece.hasRemaining()) {
            unread = piece;
            hasReceived = true;
        } else {
            if (error.length() < MAX_ERROR_CHARS) {
                error.append(StandardCharsets.ISO_8859_1.decode(piece));
            }
            hasEnded |= isLast && !error.isEmpty();
        }
        notifyAll();
        while (unread.hasRemaining() && !isClosed) {
            wait();
        }
    }

    @Override
    public synchronized void end(boolean isAbrupt) {
        isBroken |= isAbrupt && !hasEnded;
        hasEnded = true;
        notifyAll();
    }

    /// The protocol reports a closed port, and has no word for an open one. So this waits a moment for the report.
    synchronized void awaitRefusal(Deadline until) throws IOException {
        if (awaitNews(Optional.of(until)) && !hasReceived) {
            throwIfFailed();
        }
    }

    /// Without a deadline it waits until the connection is closed.
    synchronized int read(byte[] into, int from, int length, Optional<Deadline> until) throws IOException {
        if (!awaitNews(until)) {
            throw new SocketTimeoutException("Read timed out");
        }
        if (isClosed || !unread.hasRemaining()) {
            throwIfFailed();
            return -1;
        }
        var count = Math.min(length, unread.remaining());
        unread.get(into, from, count);
        if (!unread.hasRemaining()) {
            notifyAll();
        }
        return count;
    }

    /// Returns when the bytes are on their way, so a peer that does not read holds up the writer.
    void write(byte[] bytes, int from, int length) throws IOException {
        try {
            socket.send(DATA, bytes, from, length);
        } catch (IOException _) {
            awaitRefusal(Deadline.after(REASON_WAIT));
            throw new SocketException("Broken pipe");
        }
    }

    private synchronized boolean awaitNews(Optional<Deadline> until) throws InterruptedIOException {
        try {
            while (!unread.hasRemaining() && !hasEnded && !isClosed) {
                if (until.filter(Deadline::isOver).isPresent()) {
                    return false;
                }
                wait(until.map(Deadline::remainingMillis).orElse(0));
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /// A refusal promises that etcd got nothing, so no other error may pass for one.
    private synchronized void throwIfFailed() throws IOException {
        if (isClosed) {
            throw new SocketException("Socket closed");
        }
        var isRefused = error.toString().toLowerCase(Locale.ROOT).contains("connection refused")
                || ApiFailures.NO_SANDBOX.matcher(error).find();
        if (isRefused && !hasReceived) {
            throw refusal.get();
        }
        if (error.indexOf("connection reset") >= 0 || error.indexOf("broken pipe") >= 0) {
            throw new SocketException("Connection reset");
        }
        if (isBroken || !error.isEmpty()) {
            throw breakage.get();
        }
    }

    void close() {
        synchronized (this) {
            isClosed = true;
            notifyAll();
        }
        socket.close();
    }
}
