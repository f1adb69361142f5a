package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.text.TextEscaper;
import java.util.List;

/// Builds a JSON object field by field, in order. Escapes every string and writes an empty string as null.
record JsonBuilder(ObjectNode node) {
    JsonBuilder with(String key, String value) {
        node.put(key, value.isEmpty() ? null : TextEscaper.escapeText(value));
        return this;
    }

    JsonBuilder with(String key, int number) {
        node.put(key, number);
        return this;
    }

    /// Adds the step number. Steps count from 1; 0 means no step.
    JsonBuilder withStep(int number) {
        node.put("step", number == 0 ? null : (Integer) number);
        return this;
    }

    JsonBuilder with(String key, boolean value) {
        node.put(key, value);
        return this;
    }

    JsonBuilder with(String key, JsonNode value) {
        node.set(key, value);
        return this;
    }

    JsonBuilder withTexts(String key, List<String> values) {
        var array = node.putArray(key);
        values.forEach(value -> array.add(TextEscaper.escapeText(value)));
        return this;
    }

    JsonBuilder withObjects(String key, List<ObjectNode> values) {
        node.putArray(key).addAll(values);
        return this;
    }
}
