package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what `kubernetes.yaml` and `quorate.service` promise about the running bot.
final class ShippedServiceTest {
    private static final Path DEPLOY = Path.of(System.getProperty("basedir", "."));

    /// The listener is on loopback here, so a header makes the scrape one from another machine.
    @Test
    void a_scrape_as_the_manifest_sets_it_up_gets_the_metrics(@TempDir Path folder) throws IOException {
        var manifest = Files.readString(DEPLOY.resolve("kubernetes.yaml"));
        var monitor = new YAMLMapper()
                .readTree(manifest.lines()
                        .dropWhile(line -> !line.startsWith("#   apiVersion:"))
                        .takeWhile(line -> line.startsWith("#"))
                        .map(line -> line.substring(1))
                        .collect(Collectors.joining("\n")));
        var http = new YAMLMapper()
                .readTree(
                        document(manifest, "ConfigMap").at("/data/quorate.yaml").asText())
                .path("http");
        var service = document(manifest, "Service");
        var tokenFile = http.path("metrics-token-file").asText();

        assertThat(monitor.at("/spec/selector/matchLabels")).isEqualTo(service.at("/metadata/labels"));
        assertThat(monitor.at("/spec/endpoints/0/port")).isEqualTo(service.at("/spec/ports/0/name"));
        assertThat(monitor.at("/spec/endpoints/0/authorization/credentials/key").asText())
                .isEqualTo(tokenFile);
        assertThat(http.path("listen").asText()).isEqualTo("0.0.0.0:" + service.at("/spec/ports/0/port"));
        try (var bot = new MonitoredBot(folder, ", metrics-token-file: " + tokenFile)) {
            var token = "Bearer " + Files.readString(folder.resolve(tokenFile)).strip();
            assertThat(bot.get("/metrics", "X-Forwarded-For", "10.0.1.9", "Authorization", token)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(bot.get("/metrics", "X-Forwarded-For", "10.0.1.9").statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void the_unit_outlives_an_oom_killed_child_and_dumps_no_keys() throws IOException {
        assertThat(Files.readAllLines(DEPLOY.resolve("quorate.service"))).contains("OOMPolicy=continue", "LimitCORE=0");
    }

    private static JsonNode document(String manifest, String kind) throws IOException {
        try (var documents = new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(manifest)) {
            return documents.readAll().stream()
                    .filter(document -> document.path("kind").asText().equals(kind))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
