package dev.quorate.deploy.chatfaults;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// A reverse proxy before a chat's API, which makes chosen calls fail.
///
/// A call is named by its method and path, with `ID` for each id, as in `GET channels/ID`. One that carries a waiting
/// card ends in ` card`, and a multipart one in ` file`.
public final class FailingFront implements AutoCloseable {
    public enum Fault {
        UNKNOWN_ERROR,
        MALFORMED_ANSWER,
        CLOSED_CONNECTION
    }

    /// JSON without the expected fields, a proxy's page, and JSON that breaks off. They take turns.
    private static final List<String> MALFORMED = List.of("{}", "<html>Sign in</html>", "{\"ok\":tr");

    final Set<String> seen = ConcurrentHashMap.newKeySet();
    public final AtomicInteger failures = new AtomicInteger();

    private record Rule(String calls, Fault fault, int times) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI service;
    private final int errorStatus;
    private final String errorBody;
    private volatile Rule rule = new Rule("", Fault.UNKNOWN_ERROR, 0);

    /// The error is one that the bot cannot know, in the service's format.
    public FailingFront(String service, int errorStatus, String errorBody) throws IOException {
        this.service = URI.create(service);
        this.errorStatus = errorStatus;
        this.errorBody = errorBody;
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::handle);
        server.start();
    }

    /// Returns the URL that leads through this proxy to one of the service.
    public String before(String url) {
        return url.replace(
                "//" + service.getAuthority(),
                "//127.0.0.1:" + server.getAddress().getPort());
    }

    /// `calls` is a regular expression for their names.
    public void fail(String calls, Fault fault, int times) {
        rule = new Rule(calls, fault, times);
    }

    boolean isFailing(String call) {
        return call.matches(rule.calls()) && failures.get() < rule.times();
    }

    private void handle(HttpExchange call) throws IOException {
        try (call) {
            var body = call.getRequestBody().readAllBytes();
            var name = nameOf(call, new String(body, StandardCharsets.UTF_8));
            seen.add(name);
            if (!isFailing(name)) {
                forward(call, body);
                return;
            }
            var number = failures.getAndIncrement();
            switch (rule.fault()) {
                case UNKNOWN_ERROR -> answer(call, errorStatus, errorBody);
                case MALFORMED_ANSWER -> answer(call, 200, MALFORMED.get(number % MALFORMED.size()));
                case CLOSED_CONNECTION -> {}
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static String nameOf(HttpExchange call, String body) {
        var path = call.getRequestURI()
                .getPath()
                .replaceFirst("^/(api/(v\\d+/)?)?", "")
                .replaceFirst("^(actions|upload|interactions|webhooks)/.*", "$1")
                .replaceAll("\\d{15,}|\\w{26}", "ID");
        var isCard = body.matches("(?s).*(Re-check|Reply with.{1,9}approve).*");
        var isFile = String.valueOf(call.getRequestHeaders().getFirst("Content-Type"))
                .startsWith("multipart");
        return call.getRequestMethod() + " " + path + (isCard ? " card" : "") + (isFile ? " file" : "");
    }

    private void forward(HttpExchange call, byte[] body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(service.resolve(call.getRequestURI()))
                .timeout(Await.DEADLINE)
                .method(call.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        for (var header : List.of("Authorization", "Content-Type", "User-Agent")) {
            call.getRequestHeaders().getOrDefault(header, List.of()).forEach(value -> request.header(header, value));
        }
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        call.getResponseHeaders().putAll(response.headers().map());
        call.getResponseHeaders().remove("Transfer-Encoding");
        answer(call, response.statusCode(), response.body());
    }

    private static void answer(HttpExchange call, int status, String body) throws IOException {
        // The server would close an idle connection, which would be a second fault.
        call.getResponseHeaders().set("Connection", "close");
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        call.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        call.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        http.shutdownNow();
    }
}
