package dev.quorate.http.paging;

import dev.quorate.core.port.DeadMansSwitch;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;

/// A dead man's switch that takes a GET of its URL as the heartbeat.
public record HeartbeatUrl(WebClient client, SecretSource url, Duration interval) implements DeadMansSwitch {

    /// Empty unless the text is an `http` or `https` URL without a login.
    public static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(uri ->
                            "https".equalsIgnoreCase(uri.getScheme()) || "http".equalsIgnoreCase(uri.getScheme()))
                    .filter(uri -> uri.getHost() != null && uri.getRawUserInfo() == null && uri.getPort() <= 65_535);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    @Override
    public void sendHeartbeat() throws IOException, InterruptedException {
        var _ = client.send(readUrl(), HttpRequest.Builder::GET);
    }

    /// Connects, and returns the server's name. It sends no heartbeat, which would hide a bot that is dead.
    public String testConnection() throws IOException {
        var target = readUrl();
        client.testConnection(target);
        return WebClient.serverName(target);
    }

    private URI readUrl() throws IOException {
        return parse(url.read()).orElseThrow(() -> new IOException("the heartbeat's file holds no URL"));
    }
}
