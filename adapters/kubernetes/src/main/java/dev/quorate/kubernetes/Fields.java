package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads fields of Kubernetes' objects. A field that is missing or malformed reads as empty.
final class Fields {
    private Fields() {}

    static Stream<JsonNode> items(JsonNode list) {
        return IntStream.range(0, list.size()).mapToObj(list::path);
    }

    static Stream<String> texts(JsonNode list) {
        return items(list).map(JsonNode::asText);
    }

    /// Returns the first item in whose `field` stands `value`, or a missing node.
    static JsonNode findItem(JsonNode list, String field, String value) {
        return items(list)
                .filter(item -> text(item.path(field)).equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    static String text(JsonNode field) {
        return field.isTextual() ? field.asText() : "";
    }

    /// Returns a name or UID only if it is valid, because it goes into URLs and shell commands.
    static Optional<String> findName(JsonNode field) {
        return Optional.of(text(field)).filter(StatefulSetName::isValid);
    }

    static String name(JsonNode field) {
        return findName(field).orElse("");
    }

    static Optional<Instant> findTime(JsonNode field) {
        return Utc.parse(text(field));
    }
}
