package dev.quorate.chat.slack.api;

import com.slack.api.model.Message;
import dev.quorate.core.delivery.chat.MessageKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A key as the metadata of a message, which people do not see.
final class MessageKeyMetadata {
    private static final String EVENT_TYPE = "quorate_notice";

    private MessageKeyMetadata() {}

    static Message.Metadata of(MessageKey key) {
        var more = String.join(" ", key.with().stream().map(String::valueOf).toList());
        return new Message.Metadata(EVENT_TYPE, Map.of("letter", key.entry(), "with", more, "part", key.part()));
    }

    /// Empty for metadata that is not ours.
    static Optional<MessageKey> readKey(Message.Metadata metadata) {
        var payload = metadata.getEventPayload();
        return EVENT_TYPE.equals(metadata.getEventType())
                        && payload != null
                        && payload.get("letter") instanceof Number outboxEntry
                        && payload.get("with") instanceof String with
                        && payload.get("part") instanceof String part
                ? parseNumbers(with).map(more -> new MessageKey(outboxEntry.longValue(), more, part))
                : Optional.empty();
    }

    private static Optional<List<Long>> parseNumbers(String text) {
        try {
            return Optional.of(Arrays.stream(text.split(" ", -1))
                    .filter(number -> !number.isEmpty())
                    .map(Long::valueOf)
                    .toList());
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }
}
