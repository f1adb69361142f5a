package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/// HTTP to one member, for one look or one call with one deadline. It follows no redirects and never retries, so each
/// request goes to this member, once.
final class HttpConnection implements AutoCloseable {
    private static final long LONGEST_BODY_BYTES = 1 << 20;
    /// With `--metrics=extensive` a member's metrics come near a megabyte.
    private static final long LONGEST_METRICS_BYTES = 4 << 20;

    private static final String JSON = "application/json";

    private final HttpClient client;
    private final Url endpoint;
    private final Optional<String> authorization;
    private final long until;

    private HttpConnection(HttpClient client, Url endpoint, Optional<String> authorization, Duration within) {
        this.client = client;
        this.endpoint = endpoint;
        this.authorization = authorization;
        this.until = System.nanoTime() + within.toNanos();
    }

    static HttpConnection to(
            Url endpoint, Trust trust, Optional<EtcdAccess.Login> login, ExecutorService executor, Duration within) {
        var builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                // Members are called directly, even if the runtime is configured with a web proxy.
                .proxy(HttpClient.Builder.NO_PROXY)
                .executor(executor)
                .connectTimeout(within);
        if (endpoint.scheme().equals("https")) {
            builder.sslContext(((JdkSslContext) trust.context()).context());
        }
        return new HttpConnection(builder.build(), endpoint, login.map(HttpConnection::basic), within);
    }

    /// The v2 API takes the password itself, with each request.
    private static String basic(EtcdAccess.Login login) {
        var text = login.user() + ":" + login.password().get();
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    Url endpoint() {
        return endpoint;
    }

    HttpAnswer get(String path) throws IOException, InterruptedException {
        return send("GET", path, BodyPublishers.noBody(), left());
    }

    /// Times out `before` ahead of the deadline, to leave time for another request.
    HttpAnswer get(String path, Duration before) throws IOException, InterruptedException {
        return send("GET", path, BodyPublishers.noBody(), left().minus(before));
    }

    HttpAnswer getLong(String path) throws IOException, InterruptedException {
        return new HttpAnswer(client.send(
                request("GET", path, BodyPublishers.noBody(), left()),
                BodyHandlers.limiting(BodyHandlers.ofString(), LONGEST_METRICS_BYTES)));
    }

    HttpAnswer head(String path) throws IOException, InterruptedException {
        return send("HEAD", path, BodyPublishers.noBody(), left());
    }

    HttpAnswer send(String method, String path, String json) throws IOException, InterruptedException {
        var body = json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json);
        return send(method, path, body, left());
    }

    private HttpAnswer send(String method, String path, BodyPublisher body, Duration left)
            throws IOException, InterruptedException {
        return new HttpAnswer(client.send(
                request(method, path, body, left), BodyHandlers.limiting(BodyHandlers.ofString(), LONGEST_BODY_BYTES)));
    }

    /// Streams a long response. The caller must read and close it before the deadline.
    HttpResponse<InputStream> stream(String path) throws IOException, InterruptedException {
        return client.send(request("GET", path, BodyPublishers.noBody(), left()), BodyHandlers.ofInputStream());
    }

    private HttpRequest request(String method, String path, BodyPublisher body, Duration left)
            throws HttpTimeoutException {
        if (!left.isPositive()) {
            throw new HttpTimeoutException("no time is left");
        }
        var request = HttpRequest.newBuilder(URI.create(endpoint + path))
                .method(method, body)
                .header("Content-Type", JSON)
                .timeout(left);
        authorization.ifPresent(value -> request.header("Authorization", value));
        return request.build();
    }

    private Duration left() {
        return Duration.ofNanos(until - System.nanoTime());
    }

    /// Aborts any running request.
    @Override
    public void close() {
        client.shutdownNow();
    }
}
