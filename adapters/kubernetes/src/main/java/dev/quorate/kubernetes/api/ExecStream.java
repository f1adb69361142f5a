package dev.quorate.kubernetes.api;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The streams of one command in the protocol `v5.channel.k8s.io`. A message begins with its channel, and the last
/// one is the status. It holds one piece of stdout at a time, and asks for the next when that has been read.
final class ExecStream extends InputStream implements WebSocket.Listener {
    static final String PROTOCOL = "v5.channel.k8s.io";
    static final int MAX_TEXT_BYTES = 64 << 10;

    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int STATUS = 3;
    private static final int END_OF_CHANNEL = 255;
    private static final int NO_CHANNEL = -1;
    private static final int MAX_MESSAGE_BYTES = 32 << 10;

    private final Deadline until;
    private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final ByteArrayOutputStream status = new ByteArrayOutputStream();

    private int channel = NO_CHANNEL;
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private boolean hasOutput;
    private boolean hasStatus;
    private boolean hasEnded;

    ExecStream(Deadline until) {
        this.until = until;
    }

    @Override
    public void onOpen(WebSocket webSocket) {
        webSocket.request(1);
        opened.complete(webSocket);
    }

    @Override
    public synchronized @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer piece, boolean isLast) {
        if (channel == NO_CHANNEL && piece.hasRemaining()) {
            channel = Byte.toUnsignedInt(piece.get());
        }
        var bytes = new byte[piece.remaining()];
        piece.get(bytes);
        if (channel == STDERR || channel == STATUS) {
            var text = channel == STDERR ? err : status;
            text.write(bytes, 0, Math.min(bytes.length, MAX_TEXT_BYTES - text.size()));
        }
        if (channel == STDOUT && bytes.length > 0) {
            unread = ByteBuffer.wrap(bytes);
            hasOutput = true;
        } else {
            from.request(1);
        }
        hasStatus |= isLast && status.size() > 0;
        channel = isLast ? NO_CHANNEL : channel;
        notifyAll();
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        end();
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable failure) {
        end();
    }

    private synchronized void end() {
        hasEnded = true;
        notifyAll();
    }

    boolean isProtocolAgreed() throws IOException {
        return until.await(opened).getSubprotocol().equals(PROTOCOL);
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
                wait(until.remaining().toMillis() + 1);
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
            until.await(opened).request(1);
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
                for (var done = 0; done < length; done += MAX_MESSAGE_BYTES) {
                    send(STDIN, ByteBuffer.wrap(bytes, from + done, Math.min(MAX_MESSAGE_BYTES, length - done)));
                }
            }

            @Override
            public void close() throws IOException {
                send(END_OF_CHANNEL, ByteBuffer.wrap(new byte[] {STDIN}));
            }
        };
        return new BufferedOutputStream(messages);
    }

    private void send(int to, ByteBuffer bytes) throws IOException {
        var message = ByteBuffer.allocate(1 + bytes.remaining()).put((byte) to).put(bytes);
        var _ = until.await(until.await(opened).sendBinary(message.flip(), true));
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

    /// Also ends a WebSocket that opens later.
    @Override
    public void close() {
        var _ = opened.thenAccept(WebSocket::abort);
    }
}
