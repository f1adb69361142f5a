package dev.quorate.core.delivery.chat;

/// Stands between an adapter and its chat. A rehearsal uses it to label its messages and to keep to one channel.
public interface ChatDecorator {

    ChatDecorator NONE = new ChatDecorator() {};

    default <M> ChatClient<M> decorateClient(ChatClient<M> client, ChatRenderer<M> renderer) {
        return client;
    }

    /// For the short replies that an adapter sends without its client.
    default String decorateText(String text) {
        return text;
    }

    /// Whether the bot may answer in this channel and its threads.
    default boolean answersIn(String channel) {
        return true;
    }
}
