package dev.quorate.store.json;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;

/// Describes an error in a stored body as one clause that names the field. Jackson's message is for the log.
final class JsonErrors {
    private JsonErrors() {}

    /// `noun` is what the body as a whole is called.
    static String describe(JsonProcessingException fault, String noun) {
        return switch (fault) {
            case UnrecognizedPropertyException unknown -> "this version knows no field " + formatPath(unknown, noun);
            case InvalidTypeIdException kind
            when kind.getTypeId() == null -> "the kind of " + formatPath(kind, noun) + " is missing";
            case InvalidTypeIdException kind ->
                "this version knows no kind `" + kind.getTypeId() + "` at " + formatPath(kind, noun);
            case JsonMappingException value
            when !(value.getCause() instanceof JsonParseException) ->
                "the field " + formatPath(value, noun) + " does not hold what it should";
            default -> "it is not complete JSON";
        };
    }

    /// Returns a path such as `request.plan.steps[3].action`, with zero-based indexes, or `noun` for the root.
    private static String formatPath(JsonMappingException fault, String noun) {
        var path = new StringBuilder();
        for (var part : fault.getPath()) {
            if (part.getFieldName() != null) {
                path.append(path.isEmpty() ? "" : ".").append(part.getFieldName());
            } else {
                path.append('[').append(part.getIndex()).append(']');
            }
        }
        return path.isEmpty() ? noun : path.toString();
    }
}
