package dev.quorate.chat.discord.api;

import java.util.Optional;

/// The location of one of our messages, as the sender stores it. Discord finds a message by its channel and its id,
/// and a thread is a channel.
///
/// - `thread`: empty for the top level of the channel
public record MessageRef(Optional<String> thread, String id) {
    /// Parses `1310000000000000009/1310000000000000010`, or the id alone.
    public static MessageRef parse(String text) {
        var slash = text.indexOf('/');
        return slash < 0
                ? new MessageRef(Optional.empty(), text)
                : new MessageRef(Optional.of(text.substring(0, slash)), text.substring(slash + 1));
    }

    /// Returns the channel under which Discord finds the message: its thread, or else the given channel.
    public String containingChannel(String channel) {
        return thread.orElse(channel);
    }

    @Override
    public String toString() {
        return thread.map(channel -> channel + "/" + id).orElse(id);
    }
}
