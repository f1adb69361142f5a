package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.SecretFile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What `alertmanager` and `heartbeat` say.
public record PagingSettings(Optional<Alertmanagers> alertmanagers, Optional<Heartbeat> heartbeat) {

    /// `secret` is the password of `username`, or else a bearer token.
    public record Alertmanagers(
            List<URI> urls,
            Optional<String> username,
            Optional<SecretFile> secret,
            Optional<Path> caFile,
            Map<String, String> labels) {
        public Alertmanagers {
            urls = List.copyOf(urls);
            labels = Map.copyOf(labels);
        }
    }

    /// It has either `url` or `urlFile`.
    public record Heartbeat(Optional<URI> url, Optional<SecretFile> urlFile, Duration every, Optional<Path> caFile) {}

    public List<SecretFile> secrets() {
        return Stream.concat(
                        alertmanagers.flatMap(Alertmanagers::secret).stream(),
                        heartbeat.flatMap(Heartbeat::urlFile).stream())
                .toList();
    }
}
