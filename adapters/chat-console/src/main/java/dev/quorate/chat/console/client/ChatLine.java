package dev.quorate.chat.console.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/// A line of a room as the client received it. An absent field reads as an empty string, or as 0 for a number.
record ChatLine(JsonNode json) {

    String text(String field) {
        return json.path(field).asText("");
    }

    String kind() {
        return text("kind");
    }

    String thread() {
        return text("thread");
    }

    /// Checks for an error about this client's hello or command. Unlike a line for a room, it names no room.
    boolean isProtocolError() {
        return kind().equals("error") && text("room").isEmpty();
    }

    String run() {
        return text("run");
    }

    String state() {
        return text("state");
    }

    int step() {
        return json.path("step").asInt(0);
    }

    long number() {
        return json.path("seq").asLong(0);
    }

    boolean flag(String field) {
        return json.path(field).asBoolean(false);
    }

    /// Returns the exit code for the state of a run that is over or needs a person.
    Optional<Integer> exitCode() {
        return switch (state()) {
            case "done" -> Optional.of(ChatExitCode.SUCCESS);
            case "failed", "denied", "expired", "void" -> Optional.of(ChatExitCode.FAILURE);
            case "needs-person", "stopped" -> Optional.of(ChatExitCode.NEEDS_PERSON);
            default -> Optional.empty();
        };
    }

    boolean needsPerson() {
        return exitCode().equals(Optional.of(ChatExitCode.NEEDS_PERSON));
    }

    /// Checks whether this person has approved the card and more approvals are needed.
    boolean awaitsOtherApprovers(String person) {
        return json.path("missing").asInt(0) > 0
                && json.path("votes")
                        .valueStream()
                        .anyMatch(vote -> vote.path("yes").asBoolean(false)
                                && vote.path("person").asText("").equals(person));
    }
}
