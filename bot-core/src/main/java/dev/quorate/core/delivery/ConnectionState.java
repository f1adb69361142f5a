package dev.quorate.core.delivery;

/// How the way from a chat to us is.
public sealed interface ConnectionState {
    /// For people.
    String text();

    /// The chat is not connected. The bot keeps trying.
    record Connecting(String text) implements ConnectionState {}

    /// The chat reaches us.
    record Ready(String text) implements ConnectionState {}

    /// The chat will not let us in, and trying again would not change that. The text says what to do.
    record Refused(String text) implements ConnectionState {}
}
