package dev.quorate.core.cluster.logs;

import java.util.Map;
import java.util.Optional;

/// What a [LogLine] says, in the same shape whatever format it was logged in. Only zap's formats have fields.
public record ParsedLine(Level level, String message, Map<String, String> fields) {
    /// From the least to the most severe. The journal gets the lines of etcd 3.4 without their level.
    public enum Level {
        UNKNOWN,
        INFO,
        WARNING,
        ERROR,
        FATAL,
        PANIC
    }

    public ParsedLine {
        fields = Map.copyOf(fields);
    }

    public Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    public Optional<String> error() {
        return field("error").or(() -> field("err")).or(() -> field("reason"));
    }

    /// Returns `message: error`, which is how the text formats put it.
    public String words() {
        return error().map(error -> message + ": " + error).orElse(message);
    }
}
