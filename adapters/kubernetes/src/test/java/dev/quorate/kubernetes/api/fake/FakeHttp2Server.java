package dev.quorate.kubernetes.api.fake;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;

/// Answers every request of HTTP/2 with an empty object, and counts its connections.
public final class FakeHttp2Server implements AutoCloseable {
    private static final int PREFACE_BYTES = 24;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_OF_STREAM = 1;
    private static final int END_OF_HEADERS = 4;
    private static final byte STATUS_200 = (byte) 0x88;

    private final ServerSocket listener;
    private final AtomicInteger accepted = new AtomicInteger();
    private volatile int lastSilenced;

    public FakeHttp2Server(TestAuthority authority) throws IOException {
        listener = authority
                .newContext()
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    public String url() {
        return "https://127.0.0.1:" + listener.getLocalPort();
    }

    public int countAccepted() {
        return accepted.get();
    }

    /// As when a load balancer has forgotten them. New connections work.
    public void silenceOpenConnections() {
        lastSilenced = accepted.get();
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                var socket = (SSLSocket) listener.accept();
                var number = accepted.incrementAndGet();
                Thread.ofVirtual().start(() -> serve(socket, number));
            }
        } catch (IOException _) {
            // The server is closed.
        }
    }

    private void serve(SSLSocket socket, int number) {
        socket.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
        try (socket) {
            var in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(PREFACE_BYTES);
            send(socket, SETTINGS, 0, 0);
            while (!socket.isClosed()) {
                var lengthAndKind = in.readInt();
                in.skipNBytes(1);
                var stream = in.readInt();
                in.skipNBytes(lengthAndKind >>> 8);
                if ((lengthAndKind & 0xff) == HEADERS && number > lastSilenced) {
                    send(socket, HEADERS, END_OF_HEADERS, stream, STATUS_200);
                    send(socket, DATA, END_OF_STREAM, stream, (byte) '{', (byte) '}');
                }
            }
        } catch (IOException _) {
            // The client has hung up.
        }
    }

    private static void send(SSLSocket socket, int kind, int flags, int stream, byte... content) throws IOException {
        var frame = ByteBuffer.allocate(9 + content.length).putInt((content.length << 8) | kind);
        socket.getOutputStream()
                .write(frame.put((byte) flags).putInt(stream).put(content).array());
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
