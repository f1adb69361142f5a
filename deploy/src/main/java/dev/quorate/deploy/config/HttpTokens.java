package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.http.monitoring.BearerToken;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The files with the tokens that Prometheus and Alertmanager show.
public record HttpTokens(Optional<SecretFile> metrics, Optional<SecretFile> alerts) {

    static HttpTokens read(YamlSection http) {
        return new HttpTokens(
                http.find("metrics-token-file").map(HttpTokens::readTokenFile),
                http.find("alerts-token-file").map(HttpTokens::readTokenFile));
    }

    public List<SecretFile> files() {
        return Stream.concat(metrics.stream(), alerts.stream()).toList();
    }

    private static SecretFile readTokenFile(YamlField field) {
        var file = SecretFile.of(field, "/etc/quorate/token");
        if (Files.isRegularFile(file.path()) && !holdsToken(file)) {
            field.recordError("a token is one word of at least " + BearerToken.MIN_LENGTH
                    + " ASCII characters; name a file with one, such as from openssl rand -hex 32");
        }
        return file;
    }

    private static boolean holdsToken(SecretFile file) {
        try {
            return BearerToken.isValid(file.read());
        } catch (IOException _) {
            return false;
        }
    }
}
