package dev.quorate.core.delivery;

import java.util.List;

/// Identifies one of our messages. It is sent along with the message.
///
/// - `entry`: the outbox entry that it is for; `with`: further ones that it carries too
/// - `part`: which of the messages for that outbox entry; empty for the outbox entry itself
public record Key(long entry, List<Long> with, String part) {
    public Key {
        with = List.copyOf(with);
    }

    public static Key of(long entry) {
        return new Key(entry, List.of(), "");
    }

    public static Key of(long entry, String part) {
        return new Key(entry, List.of(), part);
    }

    /// Returns a text that is equal for two keys of the same message.
    String messageName() {
        return entry + "/" + part;
    }

    public boolean isSameMessage(Key other) {
        return entry == other.entry && part.equals(other.part);
    }
}
