package dev.quorate.store.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.text.Sha256;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The digest of a plan of 0.8.0 or earlier: the hash of a text with `key: value` lines. Signed votes name it, so this
/// class must never change. It reads only the plan's JSON as it was stored, and so depends on no name in today's code.
final class PlanTextDigest {
    private final StringBuilder text = new StringBuilder();

    private PlanTextDigest() {}

    static Digest of(JsonNode plan) {
        var digest = new PlanTextDigest();
        digest.appendPlan(plan);
        return new Digest(Sha256.of(digest.text.toString()));
    }

    private void appendPlan(JsonNode plan) {
        var ask = plan.path("ask");
        appendLine("quorate plan", "1");
        appendLine("title", plan.path("title").asText());
        appendLine("runbook", ask.path("runbook").asText());
        appendLine("cluster", ask.path("cluster").asText());
        ask.path("slots").forEachEntry((name, argument) -> appendLine("slot " + name, slotWord(argument)));
        appendLine("asker", ask.path("asker").asText());
        appendLine("reason", ask.path("reason").asText(""));
        appendLine("cluster id", plan.path("clusterId").asText());
        appendLine("versions", plan.path("versions").asText());
        appendLine("observed", plan.path("observedAt").asText());
        appendEntries("fact ", plan.at("/fingerprint/facts"));
        plan.at("/start/seats").forEach(seat -> appendLine("seat", RecordText.of("Seat", seat)));
        plan.path("focus").forEach(focus -> appendLine("focus", RecordText.of("HostFocus", focus)));
        plan.path("remarks").forEach(this::appendRemark);
        plan.path("steps").forEach(this::appendStep);
    }

    private static String slotWord(JsonNode argument) {
        return argument.propertyStream()
                .filter(field -> !field.getKey().equals("kind"))
                .map(Map.Entry::getValue)
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .map(JsonNode::asText)
                .collect(Collectors.joining(","));
    }

    /// The remark on the last restore test was left out.
    private void appendRemark(JsonNode remark) {
        if (remark.isTextual() && !remark.asText().startsWith("Last proven restore: ")) {
            appendLine("remark", remark.asText());
        } else if (!remark.isTextual() && !remark.path("kind").asText().equals("proven")) {
            appendLine(
                    "remark",
                    remark.path("label").asText() + remark.path("words").asText());
            appendLine(" as data", RecordText.of("Remark", remark));
        }
    }

    private void appendStep(JsonNode step) {
        appendLine("step", step.path("title").asText());
        appendLine(" risk", step.path("risk").asText());
        appendLine(" target", step.path("target").asText());
        appendCheck(" before", step.path("before"));
        appendLine(" action", RecordText.of(step.path("action")));
        appendCheck(" after", step.path("after"));
        // Only the check `computed` has these fields, and two other checks hold one as their `settings`.
        var after = step.path("after");
        var settings = after.path("kind").asText().equals("computed") ? after : after.path("settings");
        appendEntries(" after variable ", settings.path("environment"));
        settings.path("arguments").forEach(argument -> appendLine(" after argument", argument.asText()));
        settings.path("loadedDropIns").forEach(path -> appendLine(" after drop-in", path.asText()));
        appendEntries(" after file setting ", settings.path("fileSettings"));
        appendLine(" undo", RecordText.of(step.path("undo")));
        appendLine(" wait seconds", step.path("waitSeconds").asText());
    }

    private void appendCheck(String key, JsonNode check) {
        appendLine(key, HashedCheckText.of(check));
        appendLine(key + " as data", RecordText.of(check));
    }

    private void appendEntries(String prefix, JsonNode map) {
        map.forEachEntry((key, value) -> appendLine(prefix + key, value.asText()));
    }

    private void appendLine(String key, String value) {
        var escaped = value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
        text.append(key).append(": ").append(escaped).append('\n');
    }
}
