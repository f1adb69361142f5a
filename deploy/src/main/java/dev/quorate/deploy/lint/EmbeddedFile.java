package dev.quorate.deploy.lint;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A file that Butane, Ignition or a cloud-config writes on the host. `text` is empty if it is remote or packed.
record EmbeddedFile(String path, Optional<String> text) {
    private static final Pattern UNIT_PATH =
            Pattern.compile(".*/systemd/system/(etcd[^/]*\\.service)(?:\\.d/[^/]+\\.conf)?");

    static List<EmbeddedFile> listIn(JsonNode root) {
        return Stream.concat(
                        root.path("storage").path("files").valueStream(),
                        root.path("write_files").valueStream())
                .map(file -> new EmbeddedFile(file.path("path").asText(), readText(file)))
                .toList();
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// Returns the etcd unit that this unit file or drop-in belongs to.
    Optional<String> findUnitName() {
        return Optional.of(UNIT_PATH.matcher(path)).filter(Matcher::matches).map(found -> found.group(1));
    }

    private static Optional<String> readText(JsonNode file) {
        var contents = file.path("contents");
        if (file.has("encoding") || !contents.path("compression").asText("").isEmpty()) {
            return Optional.empty();
        }
        return Stream.of(contents.path("inline"), file.path("content"))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .findFirst()
                .or(() -> decodeDataUrl(contents.path("source").asText()));
    }

    private static Optional<String> decodeDataUrl(String url) {
        var halves = url.split(",", 2);
        if (halves.length < 2 || !url.startsWith("data:")) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    halves[0].endsWith(";base64")
                            ? new String(Base64.getDecoder().decode(halves[1]), StandardCharsets.UTF_8)
                            : URLDecoder.decode(halves[1].replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
