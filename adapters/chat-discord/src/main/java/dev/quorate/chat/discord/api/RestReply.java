package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.stream.IntStream;

/// How one call of the REST API ended.
sealed interface RestReply {
    /// - `body`: a missing node if the response had no body
    record Done(JsonNode body) implements RestReply {}

    /// - `code`: Discord's error code, or 0 if it sent none
    record Refused(int status, int code, String message) implements RestReply {
        boolean hasCode(int... codes) {
            return IntStream.of(codes).anyMatch(one -> one == code);
        }
    }

    /// The call had no effect, and a retry must wait for this long.
    record RetryLater(Duration pause) implements RestReply {}

    /// The call had no effect.
    record Unreached(String why) implements RestReply {}

    /// The call may or may not have taken effect.
    record Unknown(String why) implements RestReply {}
}
