package dev.quorate.core.port.chat;

/// Receives incoming messages from a chat. The engine implements it.
public interface MessageHandler {
    /// Handles a message. If it has a delivery id, it is stored durably before this returns. Answers go to its place
    /// as notices. If this throws, the chat must not acknowledge the delivery.
    void handle(IncomingMessage incoming);
}
