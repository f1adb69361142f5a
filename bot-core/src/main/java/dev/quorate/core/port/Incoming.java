package dev.quorate.core.port;

import dev.quorate.core.run.Place;
import java.util.Optional;

/// A message from an account in a chat.
///
/// - `delivery`: the id that a redelivery would have, unique within the chat; empty if the chat never redelivers
public record Incoming(People.Account account, Place place, String text, Manner manner, Optional<String> delivery) {
    public Incoming(People.Account account, Place place, String text) {
        this(account, place, text, Manner.ADDRESSED, Optional.empty());
    }

    public Incoming withText(String other) {
        return new Incoming(account, place, other, manner, delivery);
    }

    /// How the message was addressed.
    public enum Manner {
        /// Addressed to the bot in a room.
        ADDRESSED,
        /// Posted in a thread that the bot takes part in, without naming the bot. Answered only if it is a command.
        OVERHEARD,
        /// Sent to the bot privately. Questions are answered, but nothing can be asked for or decided.
        PRIVATE
    }
}
