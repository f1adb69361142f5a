package dev.quorate.chat.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.quorate.core.text.TextEscaper;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One line from a client, parsed strictly: an unknown field is refused, not skipped.
sealed interface ClientRequest {
    /// `after` is the number of the last line that the client has seen. Only later lines are sent.
    record Hello(Optional<String> room, Optional<String> as, Optional<Long> after) implements ClientRequest {}

    record Say(String text) implements ClientRequest {}

    /// Asks for completions of the typed text.
    record Complete(String typed) implements ClientRequest {}

    /// The line is not a valid request. `why` is a whole sentence.
    record Invalid(String why) implements ClientRequest {}

    static ClientRequest parse(String line) {
        try {
            var fields = ConsoleProtocol.JSON.readValue(line, RawFields.class);
            return fields == null ? notJsonError() : fields.toRequest();
        } catch (UnrecognizedPropertyException e) {
            return new Invalid("There is no field `" + TextEscaper.escapeLine(e.getPropertyName())
                    + "`; say room, as and after first, then say or complete.");
        } catch (JsonProcessingException e) {
            return notJsonError();
        }
    }

    private static Invalid notJsonError() {
        return new Invalid("That line is not one JSON object of text fields; send for example {\"say\": \"health\"}.");
    }

    /// All fields that a request can have.
    record RawFields(
            @Nullable String room,
            @Nullable String as,
            @Nullable Long after,
            @Nullable String say,
            @Nullable String complete) {
        ClientRequest toRequest() {
            var used = Stream.of(room, as, after, say, complete)
                    .filter(Objects::nonNull)
                    .count();
            if (say == null && complete == null) {
                return new Hello(Optional.ofNullable(room), Optional.ofNullable(as), Optional.ofNullable(after));
            }
            if (used > 1) {
                return new Invalid("`say` and `complete` each need a line of their own.");
            }
            return say != null ? new Say(say) : new Complete(Objects.requireNonNullElse(complete, ""));
        }
    }
}
