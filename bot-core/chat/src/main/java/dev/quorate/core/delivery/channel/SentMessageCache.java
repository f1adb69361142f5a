package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.ChatCaller.PostedMessage;
import dev.quorate.core.delivery.chat.MessageKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The messages that this process posted recently. A caller that failed to record a post will request it again, and
/// must not cause a duplicate.
final class SentMessageCache {
    private static final int MAX_MESSAGES = 200;

    private final Map<String, PostedMessage> posted = new LinkedHashMap<>();

    void markPosted(String id, MessageKey key) {
        posted.put(key.messageName(), new PostedMessage(id, key, true));
        if (posted.size() > MAX_MESSAGES) {
            posted.remove(posted.keySet().iterator().next());
        }
    }

    Optional<PostedMessage> find(MessageKey key) {
        return Optional.ofNullable(posted.get(key.messageName()));
    }

    /// Forgets a message that was deleted or cannot be edited any more, so that the next post creates a new one.
    void forget(String id) {
        posted.values().removeIf(sent -> sent.id().equals(id));
    }
}
