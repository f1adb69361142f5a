package dev.quorate.deploy.serve;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A web server on loopback that keeps the bodies it is sent. While it `hangs`, it answers nothing.
public final class RecordingServer implements AutoCloseable {
    public final List<String> bodies = new CopyOnWriteArrayList<>();
    volatile boolean hangs;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    public RecordingServer() throws IOException {
        server.createContext("/", call -> {
            if (!hangs) {
                try (call) {
                    bodies.add(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    call.sendResponseHeaders(200, -1);
                }
            }
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
