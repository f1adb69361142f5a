package dev.quorate.contract;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;

/// A client of the v2 API at one member.
public record V2Client(Url endpoint) {
    /// Waits for the member to start, and for a quorum.
    public void put(String key, String value) {
        Await.until(
                endpoint + " takes " + key,
                () -> send("PUT", key + "?value=" + value)
                        .filter(status -> status / 100 == 2)
                        .isPresent());
    }

    /// Reads through the quorum, and waits for that.
    public boolean has(String key) {
        return Await.value(
                        endpoint + " answers",
                        () -> send("GET", key + "?quorum=true").filter(status -> status < 500))
                == 200;
    }

    private Optional<Integer> send(String method, String path) {
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(endpoint + "/v2/keys/" + path))
                    .method(method, HttpRequest.BodyPublishers.noBody())
                    .timeout(Await.DEADLINE)
                    .build();
            return Optional.of(
                    client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
