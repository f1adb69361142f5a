package dev.quorate.http.monitoring;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.watch.alert.IncomingAlert;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/// The parsed body of Alertmanager's webhook. Its URLs are dropped here, so that nothing can dial or link them.
sealed interface AlertPayload {

    /// Far more than a real body of the largest size has. It bounds the memory that a tree of `{},{},` takes.
    long MAX_JSON_TOKENS = 150_000;

    record Parsed(List<IncomingAlert> alerts) implements AlertPayload {}

    /// `why` repeats nothing of the body.
    record Malformed(String why) implements AlertPayload {}

    static ObjectMapper newJsonReader() {
        var limits = StreamReadConstraints.builder()
                .maxNestingDepth(16)
                .maxTokenCount(MAX_JSON_TOKENS)
                .build();
        var factory = JsonFactory.builder().streamReadConstraints(limits).build();
        return new ObjectMapper(factory).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    static AlertPayload parse(byte[] body, ObjectMapper reader) {
        JsonNode list;
        try {
            list = reader.readTree(body).path("alerts");
        } catch (IOException _) {
            return new Malformed("The body is not JSON, or has too many parts.");
        }
        if (!list.isArray()) {
            return new Malformed("The body has no list `alerts`.");
        }
        var alerts = new ArrayList<IncomingAlert>();
        for (var node : list) {
            var alert = parseAlert(node);
            if (alert.isEmpty()) {
                return new Malformed(
                        "Alert " + (alerts.size() + 1) + " lacks a valid `status`, `startsAt` or `labels`.");
            }
            alerts.add(alert.get());
        }
        return new Parsed(alerts);
    }

    private static Optional<IncomingAlert> parseAlert(JsonNode node) {
        var status = node.path("status").asText("");
        if (!List.of("firing", "resolved").contains(status)
                || !node.path("labels").isObject()) {
            return Optional.empty();
        }
        var labels = new TreeMap<String, String>();
        node.path("labels").forEachEntry((name, value) -> labels.put(name, value.asText("")));
        var summary = Stream.of("summary", "description", "message")
                .map(name -> node.path("annotations").path(name).asText(""))
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("");
        // Not every sender has fingerprints. The labels are what one stands for.
        var given = node.path("fingerprint").asText("");
        var labelBytes = labels.toString().getBytes(StandardCharsets.UTF_8);
        var fingerprint = given.isBlank() ? UUID.nameUUIDFromBytes(labelBytes).toString() : given;
        return parseTime(node.path("startsAt").asText(""))
                .map(since -> new IncomingAlert(fingerprint, status.equals("firing"), since, labels, summary));
    }

    private static Optional<Instant> parseTime(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
