package dev.quorate.kubernetes.api;

import dev.quorate.core.port.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import okhttp3.Request;
import okhttp3.Response;
import okio.BufferedSink;
import okio.BufferedSource;
import okio.ByteString;
import okio.Okio;
import okio.Socket;

/// A WebSocket of Kubernetes, on which each message begins with the number of its channel.
///
/// OkHttp's own WebSocket queues what is sent, holds each message whole, and stops reading when a write fails. Here a
/// side that does not read holds up the other, and a command's status still arrives after its stdin has broken.
final class ChannelSocket implements AutoCloseable {
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int MAX_PIECE_BYTES = 32 << 10;
    private static final int NO_CHANNEL = -1;

    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int MAX_SHORT_LENGTH = 125;
    private static final int LENGTH_IN_TWO_BYTES = 126;
    private static final int LENGTH_IN_EIGHT_BYTES = 127;
    private static final ByteString NORMAL_CLOSURE = ByteString.decodeHex("03e8");

    /// Load balancers cut a connection that is silent for a minute. A ping follows within two such intervals.
    private static final Duration PING_INTERVAL = Duration.ofMillis(2500);

    private final Socket socket;
    private final String protocol;
    private final BufferedSource in;
    private final BufferedSink out;
    private final Object reading = new Object();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicBoolean hasReceivedFrame = new AtomicBoolean();
    private volatile boolean isAwaitingFrame;
    private int channel = NO_CHANNEL;

    interface Receiver {
        /// Gets a piece of a message, and may keep it. Nothing more is read until this returns.
        void receive(int channel, ByteBuffer piece, boolean isLast) throws InterruptedException;

        void end(boolean isAbrupt);
    }

    static void askForUpgrade(Request.Builder request, String protocol) {
        request.header("Connection", "Upgrade")
                .header("Upgrade", "websocket")
                .header("Sec-WebSocket-Version", "13")
                .header("Sec-WebSocket-Key", ByteString.of(randomBytes(16)).base64())
                .header("Sec-WebSocket-Protocol", protocol);
    }

    /// `upgrade` has the code 101.
    ChannelSocket(Response upgrade) throws ProtocolException {
        var proof = ByteString.encodeUtf8(upgrade.request().header("Sec-WebSocket-Key") + ACCEPT_SUFFIX);
        var upgraded = upgrade.socket();
        if (upgraded == null || !proof.sha1().base64().equals(upgrade.header("Sec-WebSocket-Accept"))) {
            throw new ProtocolException("the upgrade is not one to a WebSocket");
        }
        socket = upgraded;
        protocol = String.join(",", upgrade.headers("Sec-WebSocket-Protocol"));
        in = Okio.buffer(socket.getSource());
        out = Okio.buffer(socket.getSink());
    }

    private static byte[] randomBytes(int count) {
        var bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /// The protocol that the server has agreed to.
    String protocol() {
        return protocol;
    }

    void startReceiving(Receiver receiver) {
        Thread.ofVirtual().name("kubernetes").start(() -> {
            var pinging = Deadline.start(this::pingUntilClosed);
            var isAbrupt = true;
            try {
                synchronized (reading) {
                    isAbrupt = !receiveUntilClose(receiver).startsWith(NORMAL_CLOSURE);
                }
            } catch (IOException | InterruptedException _) {
                // The connection has broken, or has been closed on our side.
            } finally {
                receiver.end(isAbrupt);
                close();
                pinging.cancel(true);
            }
        });
    }

    /// Pings only a silent connection. A server that has sent everything and closed would answer a ping with a
    /// reset, which drops what is still on its way. A ping that fails ends only the pings.
    private boolean pingUntilClosed() throws IOException, InterruptedException {
        while (!isClosed.get()) {
            Thread.sleep(PING_INTERVAL);
            if (!hasReceivedFrame.getAndSet(false) && isAwaitingFrame) {
                sendFrame(PING, new byte[0]);
            }
        }
        return true;
    }

    /// Returns the content of the frame that closes the WebSocket.
    private ByteString receiveUntilClose(Receiver receiver) throws IOException, InterruptedException {
        while (true) {
            requireOpen();
            isAwaitingFrame = true;
            var head = Byte.toUnsignedInt(in.readByte());
            isAwaitingFrame = false;
            hasReceivedFrame.set(true);
            var kind = head & 0x0f;
            var length = readLength(kind);
            if (kind < CLOSE) {
                receiveData(length, (head & FINAL) != 0, receiver);
                continue;
            }
            var content = in.readByteString(length);
            if (kind == CLOSE) {
                return content;
            }
            if (kind == PING) {
                // A write may block until we read on.
                var _ = Deadline.start(() -> {
                    sendFrame(PONG, content.toByteArray());
                    return true;
                });
            }
        }
    }

    private long readLength(int kind) throws IOException {
        var first = Byte.toUnsignedInt(in.readByte());
        if (first >= MASKED || (kind >= CLOSE && first > MAX_SHORT_LENGTH)) {
            throw new ProtocolException("not a frame of a WebSocket's server");
        }
        return switch (first) {
            case LENGTH_IN_TWO_BYTES -> Short.toUnsignedLong(in.readShort());
            case LENGTH_IN_EIGHT_BYTES -> in.readLong() & Long.MAX_VALUE;
            default -> first;
        };
    }

    private void receiveData(long length, boolean isFinal, Receiver receiver) throws IOException, InterruptedException {
        var left = length;
        if (channel == NO_CHANNEL) {
            if (left == 0) {
                return;
            }
            channel = Byte.toUnsignedInt(in.readByte());
            left--;
        }
        do {
            var piece = in.readByteArray(Math.min(left, MAX_PIECE_BYTES));
            left -= piece.length;
            receiver.receive(channel, ByteBuffer.wrap(piece), isFinal && left == 0);
        } while (left > 0);
        channel = isFinal ? NO_CHANNEL : channel;
    }

    /// Returns when the bytes are on their way, so a peer that does not read holds up the writer until `close`.
    void send(int to, byte[] bytes, int from, int length) throws IOException {
        for (var done = 0; done < length; done += MAX_PIECE_BYTES) {
            var count = Math.min(MAX_PIECE_BYTES, length - done);
            var message = ByteBuffer.allocate(1 + count).put((byte) to).put(bytes, from + done, count);
            sendFrame(BINARY, message.array());
        }
    }

    private synchronized void sendFrame(int kind, byte[] content) throws IOException {
        requireOpen();
        var mask = randomBytes(4);
        for (var at = 0; at < content.length; at++) {
            content[at] ^= mask[at & 3];
        }
        out.writeByte(FINAL | kind);
        if (content.length <= MAX_SHORT_LENGTH) {
            out.writeByte(MASKED | content.length);
        } else {
            out.writeByte(MASKED | LENGTH_IN_TWO_BYTES).writeShort(content.length);
        }
        out.write(mask).write(content).flush();
    }

    private void requireOpen() throws SocketException {
        if (isClosed.get()) {
            throw new SocketException("Socket closed");
        }
    }

    /// Never blocks, and ends a read or a write that does.
    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            socket.cancel();
            Thread.ofVirtual().name("kubernetes").start(this::release);
        }
    }

    /// OkHttp lets go of the connection when both directions are closed. Their buffers are not thread-safe.
    private void release() {
        synchronized (this) {
            closeQuietly(out);
        }
        synchronized (reading) {
            closeQuietly(in);
        }
    }

    private static void closeQuietly(Closeable direction) {
        try {
            direction.close();
        } catch (IOException _) {
            // The connection has ended already.
        }
    }
}
