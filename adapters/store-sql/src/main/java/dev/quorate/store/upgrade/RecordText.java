package dev.quorate.store.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Prints a part of a stored plan as `toString()` printed its record in 0.8.0, for [PlanTextDigest]. The tables hold
/// the types that JSON does not show.
final class RecordText {
    private static final Map<String, String> RECORD_FIELDS =
            Map.of("pod", "PodTarget", "restore", "RestoreData", "settings", "Computed", "log", "WalIdentity");
    private static final Set<String> MAP_FIELDS = Set.of("environment", "fileSettings", "variables");
    private static final Set<String> ENUM_FIELDS = Set.of("Remark.kind", "LockStart.reason", "Served.ports");
    private static final Set<String> OPTIONAL_FIELDS = Set.of(
            "Remark.host",
            "InstallCertificates.rejoins",
            "AddShellContainer.podUid",
            "HoldPod.voter",
            "NeverJoined.givenUp",
            "HasClusterData.quota",
            "FurthestOfSide.knownAs",
            "EnoughSpace.survivor",
            "NothingNewer.cluster");

    private RecordText() {}

    /// For an action, a check or an undo, whose `kind` is its name in kebab-case.
    static String of(JsonNode record) {
        var name = Arrays.stream(record.path("kind").asText().split("-"))
                .map(word -> word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
        return of(name, record);
    }

    static String of(String name, JsonNode record) {
        return record.propertyStream()
                .filter(field -> name.equals("Remark") || !field.getKey().equals("kind"))
                .map(field -> field.getKey() + "=" + ofComponent(name, field.getKey(), field.getValue()))
                .collect(Collectors.joining(", ", name + "[", "]"));
    }

    private static String ofComponent(String record, String field, JsonNode value) {
        if (OPTIONAL_FIELDS.contains(record + "." + field)) {
            return value.isNull() ? "Optional.empty" : "Optional[" + ofValue(value) + "]";
        }
        if (ENUM_FIELDS.contains(record + "." + field)) {
            return ofValue(value).toUpperCase(Locale.ROOT).replace('-', '_');
        }
        if (MAP_FIELDS.contains(field)) {
            return value.propertyStream()
                    .map(entry -> entry.getKey() + "=" + entry.getValue().asText())
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        var name = RECORD_FIELDS.get(field);
        return name != null && value.isObject() ? of(name, value) : ofValue(value);
    }

    static String ofValue(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(RecordText::ofValue).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value.has("scheme")) {
            var host = value.path("host").asText();
            return value.path("scheme").asText() + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                    + value.path("port").asText();
        }
        return value.isObject() ? of(value) : value.asText();
    }
}
