package dev.quorate.host.reading;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.core.cluster.hosts.Container;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The manifest of a static pod with a container called etcd.
final class PodManifestParser {
    private static final YAMLMapper YAML = new YAMLMapper();

    /// look.sh cuts a file off at this size, and a truncated file counts as missing.
    private static final int MAX_BYTES = 65_535;

    private PodManifestParser() {}

    static Optional<Container> parseEtcdPod(String text) {
        return parseTree(text)
                .flatMap(root -> containerNodes(root)
                        .filter(one -> one.path("name").asText().equals("etcd"))
                        .findFirst()
                        .map(etcd -> toContainer(root, etcd)));
    }

    /// Returns the whole document, or empty if it was cut off or is neither YAML nor JSON.
    static Optional<JsonNode> parseTree(String text) {
        try {
            // JSON may be indented with tabs, which YAML forbids.
            return text.getBytes(StandardCharsets.UTF_8).length < MAX_BYTES
                    ? Optional.of(YAML.readTree(text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text))
                    : Optional.empty();
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    /// Returns all containers of the pod, whatever they are called.
    static List<Container> listContainers(JsonNode root) {
        return containerNodes(root).map(one -> toContainer(root, one)).toList();
    }

    private static Stream<ObjectNode> containerNodes(JsonNode root) {
        return root.path("spec")
                .path("containers")
                .valueStream()
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast);
    }

    private static String toYaml(JsonNode root) {
        try {
            return YAML.writeValueAsString(root);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree that was read can be written", e);
        }
    }

    private static Container toContainer(JsonNode root, ObjectNode etcd) {
        var command = Stream.of("command", "args")
                .flatMap(key -> etcd.path(key).valueStream())
                .map(JsonNode::asText)
                .toList();
        var variables = new TreeMap<String, String>();
        for (var variable : etcd.path("env")) {
            variables.put(variable.path("name").asText(), variable.path("value").asText());
        }
        var mounts = new TreeMap<String, String>();
        etcd.path("volumeMounts")
                .forEach(mount -> mounts.put(mount.path("mountPath").asText(), findHostPath(root, mount)));
        // A learner passes no probe, and would be killed in the middle of its transfer.
        var key = etcd.has("command") ? "command" : "args";
        etcd.remove(List.of("args", "startupProbe", "livenessProbe")).put(key, Container.COMMAND);
        return new Container(
                "kubelet", etcd.path("image").asText(), command, variables, mounts, List.of(), toYaml(root), List.of());
    }

    private static String findHostPath(JsonNode root, JsonNode mount) {
        for (var volume : root.path("spec").path("volumes")) {
            if (volume.path("name").equals(mount.path("name")) && volume.has("hostPath") && !mount.has("subPathExpr")) {
                var path = volume.path("hostPath").path("path").asText();
                return path + "/" + mount.path("subPath").asText();
            }
        }
        return "";
    }
}
