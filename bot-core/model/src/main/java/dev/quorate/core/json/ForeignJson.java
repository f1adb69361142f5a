package dev.quorate.core.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/// Reads what another program is expected to send as JSON.
public final class ForeignJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ForeignJson() {}

    /// Returns a missing node, which has no fields, if the text is empty or is not JSON.
    public static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException _) {
            return JSON.missingNode();
        }
    }
}
