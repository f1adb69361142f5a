package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;

/// Calls of the REST API, each made once. Redirects are not followed, so the token reaches no other server.
final class MattermostRest implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private final HttpClient http;
    private final MattermostSettings settings;

    MattermostRest(MattermostSettings settings) {
        this.settings = settings;
        http = settings.network()
                .newClient()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(NetworkDeadline.of(TIMEOUT.dividedBy(2)))
                .build();
    }

    Result<JsonNode> get(String path) {
        return call(newRequest(path), TIMEOUT);
    }

    Result<JsonNode> send(String method, String path, JsonNode body) {
        var request = newRequest(path).header("Content-Type", "application/json");
        return call(request.method(method, HttpRequest.BodyPublishers.ofString(body.toString())), TIMEOUT);
    }

    Result<JsonNode> upload(String channel, String name, FileBody body) {
        var bytes = HttpRequest.BodyPublishers.ofInputStream(() -> {
            try {
                return body.open();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        var path = "files?channel_id=" + channel + "&filename=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
        var request = newRequest(path).header("Content-Type", "application/octet-stream");
        request.POST(HttpRequest.BodyPublishers.fromPublisher(bytes, body.length()));
        return call(request, Duration.ofMinutes(2));
    }

    CompletableFuture<WebSocket> openWebSocket(String query, WebSocket.Listener listener) {
        var url = URI.create(settings.webSocketUrl() + query);
        var socket = http.newWebSocketBuilder()
                .header("Authorization", "Bearer " + settings.token())
                .connectTimeout(NetworkDeadline.of(TIMEOUT));
        settings.network().proxyLogin(url).ifPresent(login -> socket.header("Proxy-Authorization", login));
        return socket.buildAsync(url, listener);
    }

    private HttpRequest.Builder newRequest(String path) {
        return settings.network()
                .newRequest(URI.create(settings.url() + "api/v4/" + path))
                .header("Authorization", "Bearer " + settings.token());
    }

    /// Makes the call with a timeout that covers the body. The client's own timeout covers only the headers.
    private Result<JsonNode> call(HttpRequest.Builder request, Duration timeout) {
        var answer = http.sendAsync(
                request.build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_ANSWER_BYTES));
        try {
            return toResult(answer.get(NetworkDeadline.of(timeout).toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            var cause = e.getCause();
            return cause instanceof ConnectException
                            || cause instanceof HttpConnectTimeoutException
                            || cause instanceof SSLHandshakeException
                    ? new Result.Unreached<>("no connection to " + settings.url() + " (" + cause + ")")
                    : new Result.Unknown<>(String.valueOf(cause));
        } catch (TimeoutException _) {
            return new Result.Unknown<>("no answer in time");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Unknown<>("the bot is shutting down");
        } finally {
            answer.cancel(true);
        }
    }

    private static Result<JsonNode> toResult(HttpResponse<String> answer) {
        var status = answer.statusCode();
        if (status == 429) {
            var seconds = answer.headers().firstValue("X-Ratelimit-Reset").orElse("");
            return new Result.Later<>(
                    Duration.ofSeconds(seconds.matches("[1-9]\\d{0,2}") ? Long.parseLong(seconds) : 1));
        }
        var body = ForeignJson.parse(answer.body());
        if (status < 300 && body.isObject()) {
            return new Result.Done<>(body);
        }
        var error = body.path("id").asText("HTTP " + status);
        return switch (status) {
            case 401 ->
                new Result.Refused<>(
                        error, "Put a valid access token of the bot into the token file.", Result.Scope.ACCOUNT);
            case 403 ->
                new Result.Refused<>(
                        error,
                        "Unless the post was deleted, add the bot to the team and the channel.",
                        Result.Scope.UNCLEAR);
            case 400, 404, 413, 501 ->
                new Result.Refused<>(
                        error,
                        "Check the URL, the channel's id and the server's limits.",
                        error.contains("root_id") ? Result.Scope.THREAD : Result.Scope.MESSAGE);
            default -> new Result.Unknown<>(error);
        };
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
