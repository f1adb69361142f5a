package dev.quorate.core.delivery.chat;

/// The state of the connection on which we receive from a chat.
public sealed interface ConnectionState {
    /// Describes the state for people.
    String text();

    /// The chat is not connected. The bot keeps trying.
    record Connecting(String text) implements ConnectionState {}

    /// The chat reaches us.
    record Ready(String text) implements ConnectionState {}

    /// The chat rejects the bot, and retrying would not help. The text says what to do.
    record Refused(String text) implements ConnectionState {}
}
