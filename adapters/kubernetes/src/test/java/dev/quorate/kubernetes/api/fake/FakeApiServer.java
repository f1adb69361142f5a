package dev.quorate.kubernetes.api.fake;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/// An API server on a port of this machine. It wants a known token or a certificate of its authority.
public final class FakeApiServer implements AutoCloseable {
    public static final String TOKEN = "plain-words-of-alice";

    private final TestAuthority authority;
    private final SSLServerSocket listener;
    private final Thread acceptor;
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final Set<String> anonymousPaths = ConcurrentHashMap.newKeySet();
    private final List<FakeExchange> requests = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile String token = TOKEN;

    public interface Handler {
        void handle(FakeExchange exchange) throws IOException;
    }

    public FakeApiServer(TestAuthority authority) throws IOException {
        this.authority = authority;
        listener = (SSLServerSocket) authority
                .newContext()
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        listener.setWantClientAuth(true);
        on("/version", exchange -> exchange.answer(200, "{\"major\": \"1\"}"));
        acceptor = Thread.ofVirtual().start(this::accept);
    }

    /// `path` has no query. Any other path is not found.
    public void on(String path, Handler handler) {
        handlers.put(path, handler);
    }

    /// For a path that needs no credentials.
    public void onAnonymous(String path, Handler handler) {
        anonymousPaths.add(path);
        on(path, handler);
    }

    public void acceptOnly(String newToken) {
        token = newToken;
    }

    public int port() {
        return listener.getLocalPort();
    }

    public String url() {
        return "https://127.0.0.1:" + listener.getLocalPort();
    }

    /// A kubeconfig for this server and the namespace `store`. `user` has the user's fields as one line of YAML.
    public String kubeconfig(String user) throws IOException {
        return """
            current-context: lab
            contexts: [{name: lab, context: {cluster: lab, user: alice, namespace: store}}]
            clusters: [{name: lab, cluster: {server: "%s", certificate-authority-data: %s}}]
            users: [{name: alice, user: {%s}}]
            """.formatted(url(), authority.readAsBase64("ca.crt"), user);
    }

    public List<FakeExchange> requests() {
        return List.copyOf(requests);
    }

    public int countConnections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                var socket = (SSLSocket) listener.accept();
                connections.incrementAndGet();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException _) {
            // The server is closed.
        }
    }

    private void serve(SSLSocket socket) {
        try (socket) {
            var exchange = new FakeExchange(socket);
            requests.add(exchange);
            var path = exchange.target().replaceFirst("\\?.*", "");
            if (anonymousPaths.contains(path)
                    || exchange.clientCertificate().isPresent()
                    || exchange.header("Authorization").contains("Bearer " + token)) {
                handlers.getOrDefault(path, other -> other.refuse(404, "not found"))
                        .handle(exchange);
            } else {
                exchange.refuse(401, "Unauthorized");
            }
        } catch (IOException _) {
            // The client has hung up.
        } finally {
            connections.decrementAndGet();
        }
    }

    /// Accepts no more connections. The port stays open until the thread that accepts has noticed the close.
    @Override
    public void close() throws IOException {
        listener.close();
        Await.until("a closed port", () -> !acceptor.isAlive());
    }
}
