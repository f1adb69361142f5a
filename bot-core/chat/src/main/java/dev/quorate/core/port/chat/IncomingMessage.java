package dev.quorate.core.port.chat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import java.util.Optional;

/// A message from an account in a chat.
///
/// - `delivery`: the id that a redelivery would have, unique within the chat; empty if the chat never redelivers
public record IncomingMessage(
        People.Account account, Place place, String text, Addressing manner, Optional<String> delivery) {
    /// Ends the `delivery` of a click or a form that the adapter has traced to the current card of the plan it names.
    public static final String FROM_CARD = "/card";

    public static IncomingMessage addressed(People.Account account, Place place, String text) {
        return new IncomingMessage(account, place, text, Addressing.ADDRESSED, Optional.empty());
    }

    public IncomingMessage withText(String other) {
        return new IncomingMessage(account, place, other, manner, delivery);
    }

    /// How the message was addressed.
    public enum Addressing {
        /// Addressed to the bot in a room.
        ADDRESSED,
        /// Posted in a thread that the bot takes part in, without naming the bot. Answered only if it is a command.
        OVERHEARD,
        /// Sent to the bot privately. Questions are answered, but nothing can be asked for or decided.
        PRIVATE
    }

    /// Whether this is a click, a form or a slash command. Those leave no message that others can read.
    public boolean isInteraction() {
        return delivery.filter(id -> id.matches("(click|cmd|view|form)/.*")).isPresent();
    }

    /// Returns the audience of an answer that only the sender may read. A direct message has no other reader.
    public Notice.Audience confidentialAudience() {
        return manner == Addressing.PRIVATE ? Notice.Audience.ROOM : Notice.Audience.CONFIDENTIAL;
    }

    public boolean isFromCard() {
        return isInteraction() && delivery.orElseThrow().endsWith(FROM_CARD);
    }
}
