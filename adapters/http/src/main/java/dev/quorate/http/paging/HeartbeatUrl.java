package dev.quorate.http.paging;

import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.chat.DeadMansSwitch;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// A dead man's switch that takes a GET of its URL as the heartbeat.
public record HeartbeatUrl(WebClient client, SecretSource url, Duration interval) implements DeadMansSwitch {
    private static final Pattern WEB_PAGE = Pattern.compile("<(!doctype )?html", Pattern.CASE_INSENSITIVE);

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
        var target = readUrl();
        var refusal =
                findRefusal(client.send(target, HttpRequest.Builder::GET).body().strip());
        if (refusal.isPresent()) {
            throw new IOException(WebClient.serverName(target) + " " + refusal.get());
        }
    }

    /// Some services say 200 to a heartbeat that they drop, and only the body tells. It is never quoted, because it
    /// may repeat the URL. The content type says nothing: a plain `OK` often comes as HTML.
    private static Optional<String> findRefusal(String body) {
        // Healthchecks.io documents these two texts as its codes.
        if (body.equals("OK (not found)")) {
            return Optional.of("does not know the check in the heartbeat's URL");
        }
        if (body.equals("OK (rate limited)")) {
            return Optional.of("drops heartbeats because they come too often");
        }
        // Older releases of Uptime Kuma answer so.
        if (BooleanNode.FALSE.equals(ForeignJson.parse(body).path("ok"))) {
            return Optional.of("refuses the heartbeat, so its check may be deleted or paused");
        }
        // A proxy's login page, or Uptime Kuma's page for a path that it does not know.
        return WEB_PAGE.matcher(body).lookingAt()
                ? Optional.of("answers with a web page, not as a heartbeat service")
                : Optional.empty();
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
