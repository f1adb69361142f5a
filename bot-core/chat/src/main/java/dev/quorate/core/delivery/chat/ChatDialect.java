package dev.quorate.core.delivery.chat;

import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.Optional;

/// Describes one chat: its name, its rate limits, and how to read its places.
public interface ChatDialect {
    /// Returns the name used in places: `slack`.
    String chat();

    /// Returns the name shown to people: `Slack`.
    String name();

    ChatLimits limits();

    /// Whether edits of this message count against a small limit of their own. They get a tenth of the pace.
    default boolean isOldMessage(String message, Instant now) {
        return false;
    }

    /// Whether anybody but its author can edit a message.
    default boolean letsOthersEdit() {
        return false;
    }

    /// Whether a deleted message that has replies can still be looked up. Only an edit then shows that it is gone.
    default boolean keepsTombstones() {
        return false;
    }

    /// Whether the bot receives replies in its own threads that do not mention it.
    default boolean deliversThreadReplies() {
        return true;
    }

    /// Returns who wrote from this place. Empty if nobody did: the place is a room, or belongs to another chat.
    Optional<CommandOrigin> originOf(Place place);

    /// Who sent a command, and where the answer belongs.
    ///
    /// - `user`: the account's id in this chat
    /// - `answerIn`: the thread for an answer; empty for the channel's top level
    /// - `cardIn`: the thread of the command, in which a card is also posted; empty at the top level
    record CommandOrigin(String user, Optional<String> answerIn, Optional<String> cardIn) {}
}
