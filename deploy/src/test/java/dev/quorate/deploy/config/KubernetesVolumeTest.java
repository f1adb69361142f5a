package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads the configuration of `deploy/kubernetes.yaml` from a folder that is laid out as kubelet does it.
/// `deploy/testbed/places` has a real kubelet.
final class KubernetesVolumeTest {
    private static final String CURRENT = "..2026_11_22_03_00_00.123";
    private static final List<String> SECRETS = List.of(
            "ca.pem", "bot.pem", "bot.key", "id_ed25519", "known_hosts", "slack-bot", "slack-app", "metrics-token");

    @TempDir
    Path volume;

    @Test
    void the_group_of_the_pod_may_read_the_secrets() throws IOException {
        mount("r--r-----");
        assertThat(complaint()).isEqualTo("no complaint");
    }

    @Test
    void the_default_mode_is_refused_with_advice_that_works_in_a_pod() throws IOException {
        mount("rw-r--r--");
        assertThat(complaint())
                .contains("every user of the pod can read bot.key; give the volume `defaultMode: 0440`")
                .doesNotContain("chmod");
    }

    @Test
    void a_plain_file_beside_the_links_must_be_private() throws IOException {
        mount("r--r-----");
        Files.delete(volume.resolve("slack-bot"));
        new ConfigurationFolder(volume).put("slack-bot", "secret", "r--r-----");
        assertThat(complaint()).endsWith("run chmod 600 slack-bot").hasLineCount(1);
    }

    @Test
    void a_volume_that_anybody_can_really_write_is_refused() throws IOException {
        mount("r--r-----");
        Files.setAttribute(volume, "unix:mode", 0777);
        assertThat(complaint()).contains("anybody can write to the folder FOLDER");
    }

    private void mount(String mode) throws IOException {
        var current = new ConfigurationFolder(Files.createDirectory(volume.resolve(CURRENT)));
        Files.createSymbolicLink(volume.resolve("..data"), Path.of(CURRENT));
        link(current.put("quorate.yaml", configurationOfTheManifest(), mode));
        for (var name : SECRETS) {
            link(current.put(name, "secret-of-" + name, mode));
        }
    }

    private void link(Path file) throws IOException {
        Files.createSymbolicLink(
                volume.resolve(file.getFileName()), Path.of("..data").resolve(file.getFileName()));
    }

    private static String configurationOfTheManifest() throws IOException {
        var manifest = Path.of(System.getProperty("basedir", "."), "kubernetes.yaml");
        try (var documents = new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(manifest.toFile())) {
            return documents.readAll().stream()
                    .filter(document -> document.path("kind").asText().equals("ConfigMap"))
                    .findFirst()
                    .orElseThrow()
                    .at("/data/quorate.yaml")
                    .asText();
        }
    }

    private String complaint() {
        var folder = new ConfigurationFolder(volume);
        return folder.said(() -> ConfigurationFile.read(folder.file()));
    }
}
