package dev.quorate.deploy.wiring;

import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.Network;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.deploy.config.PagingSettings;
import dev.quorate.http.paging.AlertmanagerClient;
import dev.quorate.http.paging.HeartbeatUrl;
import dev.quorate.http.paging.SecretSource;
import dev.quorate.http.paging.WebClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The clients for the configured Alertmanagers and the heartbeat. They connect only when they are used.
public final class PagingWiring implements AutoCloseable {
    private final List<WebClient> clients = new ArrayList<>();
    private final List<AlertmanagerClient> alertmanagers = new ArrayList<>();
    private final Optional<HeartbeatUrl> heartbeat;

    /// Throws if the environment's proxy or authorities cannot be used.
    public PagingWiring(PagingSettings settings) throws ConnectionBlocked {
        if (settings.alertmanagers().isPresent()) {
            var all = settings.alertmanagers().get();
            var client = createClient(all.caFile());
            for (var url : all.urls()) {
                alertmanagers.add(new AlertmanagerClient(client, url, authorizationHeader(all), all.labels()));
            }
        }
        heartbeat = settings.heartbeat().isEmpty()
                ? Optional.empty()
                : Optional.of(createHeartbeat(settings.heartbeat().get()));
    }

    private HeartbeatUrl createHeartbeat(PagingSettings.Heartbeat settings) throws ConnectionBlocked {
        var url = settings.urlFile()
                .<SecretSource>map(file -> () -> file.readAs(text -> text))
                .orElse(() -> settings.url().orElseThrow().toString());
        return new HeartbeatUrl(createClient(settings.caFile()), url, settings.every());
    }

    private WebClient createClient(Optional<Path> caFile) throws ConnectionBlocked {
        var client = new WebClient(Network.of(System.getenv(), caFile), WebClient.DEADLINE);
        clients.add(client);
        return client;
    }

    private static Optional<SecretSource> authorizationHeader(PagingSettings.Alertmanagers settings) {
        return settings.secret()
                .map(file -> () -> file.readAs(secret -> settings.username()
                        .map(name -> "Basic " + toBase64(name + ":" + secret))
                        .orElse("Bearer " + secret)));
    }

    private static String toBase64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    public List<AlertmanagerClient> alertmanagers() {
        return List.copyOf(alertmanagers);
    }

    public Optional<HeartbeatUrl> heartbeat() {
        return heartbeat;
    }

    public PagingTargets toPaging(Optional<WebPageAddress> webPage) {
        return new PagingTargets(List.copyOf(alertmanagers), webPage, heartbeat.map(url -> url));
    }

    @Override
    public void close() {
        clients.forEach(WebClient::close);
    }
}
