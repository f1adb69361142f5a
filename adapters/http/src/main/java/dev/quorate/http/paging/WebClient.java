package dev.quorate.http.paging;

import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Sends one request at a time, each within a deadline for the whole exchange. It follows no redirect, and reads
/// only the beginning of an answer's body. A failure names only the server, since a URL's path may be a secret.
public final class WebClient implements AutoCloseable {
    public static final Duration DEADLINE = Duration.ofSeconds(5);

    private static final int MAX_BODY_BYTES = 1024;

    /// `body` is the beginning of the body.
    record Answer(int status, HttpHeaders headers, String body) {}

    private final Network network;
    private final Duration deadline;
    private final HttpClient client;

    public WebClient(Network network, Duration deadline) {
        this.network = network;
        this.deadline = deadline;
        client = network.newClient()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
    }

    static String serverName(URI url) {
        return url.getScheme() + "://" + url.getRawAuthority();
    }

    /// Returns an answer with a status of 2xx, or throws.
    Answer send(URI url, UnaryOperator<HttpRequest.Builder> request) throws IOException, InterruptedException {
        var built = request.apply(network.newRequest(url)).build();
        var answer = Deadline.start(() -> exchange(built));
        try {
            var response = answer.get(NetworkDeadline.of(deadline).toMillis(), TimeUnit.MILLISECONDS);
            if (response.status() / 100 != 2) {
                throw new IOException(
                        describeServer(url) + " answers HTTP " + response.status() + explainStatus(response));
            }
            return response;
        } catch (TimeoutException e) {
            throw new IOException(describeServer(url) + " does not answer within " + Amounts.duration(deadline), e);
        } catch (ExecutionException e) {
            throw explainFailure(url, Objects.requireNonNullElse(e.getCause(), e));
        } finally {
            answer.cancel(true);
        }
    }

    /// Closing the body hangs up on the rest of it.
    private Answer exchange(HttpRequest request) throws IOException, InterruptedException {
        var response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        try (var body = response.body()) {
            var beginning = new String(body.readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
            return new Answer(response.statusCode(), response.headers(), beginning);
        }
    }

    /// Opens a connection, and sends nothing over it.
    void testConnection(URI url) throws IOException {
        try {
            network.testConnection(url, NetworkDeadline.of(deadline));
        } catch (ConnectionBlocked e) {
            throw e;
        } catch (IOException e) {
            throw explainFailure(url, e);
        }
    }

    private String describeServer(URI url) {
        return serverName(url)
                + network.proxyFor(url).map(proxy -> " (through " + proxy + ")").orElse("");
    }

    private static String explainStatus(Answer response) {
        return switch (response.status()) {
            case 301, 302, 303, 307, 308 -> ", a redirect, which I do not follow";
            case 401, 403 -> ", so it refuses my credentials";
            case 404, 405 -> ", so the URL's path is wrong";
            default -> "";
        };
    }

    private IOException explainFailure(URI url, Throwable cause) {
        var causes =
                Stream.iterate(cause, Objects::nonNull, Throwable::getCause).toList();
        String what;
        if (causes.stream().anyMatch(UnresolvedAddressException.class::isInstance)) {
            what = " has no address in DNS";
        } else if (cause instanceof ConnectException) {
            what = " does not accept connections";
        } else {
            var type = cause.getClass().getSimpleName();
            what = " fails: " + Objects.requireNonNullElse(cause.getMessage(), type);
        }
        return new IOException(describeServer(url) + what, cause);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
