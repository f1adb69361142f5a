package dev.quorate.kubernetes.api.fake;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A proxy for HTTP's CONNECT and for SOCKS5. Whatever it is asked for, it connects to one port of this machine.
public final class FakeProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<String> targets = new CopyOnWriteArrayList<>();
    private final int port;
    private final String socksLogin;

    /// `socksLogin` is `USER:PASSWORD`, or empty.
    public FakeProxy(int port, String socksLogin) throws IOException {
        this.port = port;
        this.socksLogin = socksLogin;
        Thread.ofVirtual().start(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// What it was asked for, as `HOST:PORT`.
    public List<String> targets() {
        return List.copyOf(targets);
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                var socket = listener.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            var in = new DataInputStream(client.getInputStream());
            targets.add(in.readByte() == 5 ? acceptSocks(in, client) : acceptConnect(in, client));
            try (var server = new Socket(InetAddress.getLoopbackAddress(), port)) {
                Thread.ofVirtual().start(() -> copy(server, client));
                copy(client, server);
            }
        } catch (IOException _) {
            // One side has hung up.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException _) {
            // One side has hung up.
        }
    }

    private static String acceptConnect(DataInputStream in, Socket client) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        return head.toString().split(" ", -1)[1];
    }

    private String acceptSocks(DataInputStream in, Socket client) throws IOException {
        var out = client.getOutputStream();
        var method = socksLogin.isEmpty() ? 0 : 2;
        var isOffered = readText(in).indexOf(method) >= 0;
        out.write(new byte[] {5, (byte) (isOffered ? method : 0xff)});
        if (!socksLogin.isEmpty()) {
            in.skipNBytes(1);
            var isRight = socksLogin.equals(readText(in) + ":" + readText(in));
            out.write(new byte[] {1, (byte) (isRight ? 0 : 1)});
        }
        in.skipNBytes(3);
        var host =
                in.readByte() == 1 ? InetAddress.getByAddress(in.readNBytes(4)).getHostAddress() : readText(in);
        var target = host + ":" + in.readUnsignedShort();
        out.write(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return target;
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readUnsignedByte()), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
