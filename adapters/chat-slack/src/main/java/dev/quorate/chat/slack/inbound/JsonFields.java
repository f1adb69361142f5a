package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.Optional;

/// Reads fields from JSON that comes from outside.
final class JsonFields {
    private JsonFields() {}

    /// Parses the text. Empty if it is not a JSON object.
    static Optional<JsonObject> parseObject(String text) {
        try {
            return JsonParser.parseString(text) instanceof JsonObject object ? Optional.of(object) : Optional.empty();
        } catch (JsonParseException | StackOverflowError _) {
            return Optional.empty();
        }
    }

    static Optional<JsonObject> getObject(JsonObject in, String name) {
        return in.get(name) instanceof JsonObject object ? Optional.of(object) : Optional.empty();
    }

    /// Returns the field's text, or an empty string if there is none.
    static String getText(JsonObject in, String name) {
        var value = in.get(name);
        return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
    }
}
