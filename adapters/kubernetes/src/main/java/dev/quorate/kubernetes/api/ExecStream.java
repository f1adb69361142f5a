package dev.quorate.kubernetes.api;

import dev.quorate.core.port.Deadline;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The streams of one command in the protocol `v5.channel.k8s.io`. The last message is the status. It holds one piece
/// of stdout at a time, and takes the next when that has been read.
final class ExecStream extends InputStream implements ChannelSocket.Receiver {
    static final String PROTOCOL = "v5.channel.k8s.io";
    static final int MAX_TEXT_BYTES = 64 << 10;

    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int STATUS = 3;
    private static final int END_OF_CHANNEL = 255;

    private final ChannelSocket socket;
    private final Deadline until;
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final ByteArrayOutputStream status = new ByteArrayOutputStream();

    private ByteBuffer unread = ByteBuffer.allocate(0);
    private boolean hasOutput;
    private boolean hasStatus;
    private boolean hasEnded;

    ExecStream(ChannelSocket socket, Deadline until) {
        this.socket = socket;
        this.until = until;
    }

    @Override
    public synchronized void receive(int channel, ByteBuffer piece, boolean isLast) throws InterruptedException {
        if (channel == STDERR || channel == STATUS) {
            var text = channel == STDERR ? err : status;
            var kept = new byte[Math.min(piece.remaining(), MAX_TEXT_BYTES - text.size())];
            piece.get(kept);
            text.writeBytes(kept);
        } else if (channel == STDOUT && piece.hasRemaining()) {
            unread = piece;
            hasOutput = true;
        }
        hasStatus |= isLast && status.size() > 0;
        notifyAll();
        while (unread.hasRemaining() && !hasEnded) {
            wait();
        }
    }

    @Override
    public synchronized void end(boolean isAbrupt) {
        hasEnded = true;
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    /// Reads stdout. It ends only with a status, so that a broken connection does not pass for a short output.
    @Override
    public synchronized int read(byte[] into, int from, int length) throws IOException {
        try {
            while (!unread.hasRemaining() && !hasStatus && !hasEnded && !until.isOver()) {
                wait(until.remainingMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        if (hasStatus && !unread.hasRemaining()) {
            return -1;
        }
        if (until.isOver() || !unread.hasRemaining()) {
            throw until.isOver() ? new SocketTimeoutException() : new SocketException("no status");
        }
        var count = Math.min(length, unread.remaining());
        unread.get(into, from, count);
        if (!unread.hasRemaining()) {
            notifyAll();
        }
        return count;
    }

    /// For one thread. A write returns when its bytes are on their way.
    OutputStream openStdin() {
        var messages = new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                socket.send(STDIN, bytes, from, length);
            }

            @Override
            public void close() throws IOException {
                socket.send(END_OF_CHANNEL, new byte[] {STDIN}, 0, 1);
            }
        };
        return new BufferedOutputStream(messages);
    }

    synchronized boolean hasOutput() {
        return hasOutput || err.size() > 0;
    }

    synchronized String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    synchronized String status() {
        return status.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        socket.close();
        end(true);
    }
}
