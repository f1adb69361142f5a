package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.notice.TextEscaper;
import java.util.List;

/// Builds a JSON object field by field, in order. Escapes every string and writes an empty string as null.
record Fields(ObjectNode node) {
    Fields with(String key, String value) {
        node.put(key, value.isEmpty() ? null : TextEscaper.escapeText(value));
        return this;
    }

    Fields with(String key, int number) {
        node.put(key, number);
        return this;
    }

    /// Adds the step number. Steps count from 1; 0 means no step.
    Fields withStep(int number) {
        node.put("step", number == 0 ? null : (Integer) number);
        return this;
    }

    Fields with(String key, boolean value) {
        node.put(key, value);
        return this;
    }

    Fields with(String key, JsonNode value) {
        node.set(key, value);
        return this;
    }

    Fields texts(String key, List<String> values) {
        var array = node.putArray(key);
        values.forEach(value -> array.add(TextEscaper.escapeText(value)));
        return this;
    }

    Fields objects(String key, List<ObjectNode> values) {
        node.putArray(key).addAll(values);
        return this;
    }
}
