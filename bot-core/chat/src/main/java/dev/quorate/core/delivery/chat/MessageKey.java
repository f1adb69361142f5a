package dev.quorate.core.delivery.chat;

import java.util.List;

/// Identifies one of our messages. It is sent along with the message.
///
/// - `entry`: the outbox entry that it is for; `with`: further ones that it carries too
/// - `part`: which of the messages for that outbox entry; empty for the outbox entry itself
public record MessageKey(long entry, List<Long> with, String part) {
    public MessageKey {
        with = List.copyOf(with);
    }

    public static MessageKey of(long entry) {
        return new MessageKey(entry, List.of(), "");
    }

    public static MessageKey of(long entry, String part) {
        return new MessageKey(entry, List.of(), part);
    }

    /// Returns a text that is equal for two keys of the same message.
    public String messageName() {
        return entry + "/" + part;
    }

    public boolean isSameMessage(MessageKey other) {
        return entry == other.entry && part.equals(other.part);
    }
}
