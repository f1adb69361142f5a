package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.stream.IntStream;

/// How one call of the REST API ended.
sealed interface Reply {
    /// - `body`: a missing node if the response had no body
    record Done(JsonNode body) implements Reply {}

    /// - `code`: Discord's error code, or 0 if it sent none
    record No(int status, int code, String message) implements Reply {
        boolean isAny(int... codes) {
            return IntStream.of(codes).anyMatch(one -> one == code);
        }
    }

    /// The call had no effect, and a retry must wait for this long.
    record Later(Duration pause) implements Reply {}

    /// The call had no effect.
    record Unreached(String why) implements Reply {}

    /// The call may or may not have taken effect.
    record Unknown(String why) implements Reply {}
}
