package dev.quorate.deploy.chats;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunProgress;
import dev.quorate.deploy.yaml.SecretFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// A configured chat, and how to connect to it.
public interface ChatService {
    /// Returns the name of its ChatKind.
    String name();

    /// Returns the text for the bot's "ready" line, such as `Slack by socket`.
    String describe();

    default boolean hasButtons() {
        return true;
    }

    List<SecretFile> secrets();

    OutboundNetwork way();

    /// Creates the leader's connection, without opening it. Throws if a secret cannot be read. A reload
    /// replaces the engine, so the connection asks for it each time.
    Connection connect(Dependencies dependencies, Supplier<Engine> engine) throws IOException;

    /// Creates a standby's receive-only connection. Returns empty if only one bot can be connected.
    default Optional<Connection> connectAsStandby(Dependencies dependencies) throws IOException {
        return Optional.empty();
    }

    /// Tests the configured settings without posting anything. `rooms` are the IDs of this chat's rooms, and
    /// `people` holds the names of the people to look up, by account ID.
    List<SetupCheckResult> checkSetup(List<String> rooms, Map<String, String> people, Clock clock) throws IOException;

    /// What a chat needs from the bot.
    ///
    /// - `approvers`: the chat IDs of the people who may approve a request
    /// - `via`: the endpoint that the listed commands of a run point at
    record Dependencies(
            Store store,
            BiFunction<String, Request, List<String>> approvers,
            Function<RunProgress, Url> via,
            Clock clock,
            Optional<WebPageAddress> page,
            ChatDecorator decorator) {

        RemoteChat.Dependencies forChat(String chat) {
            return new RemoteChat.Dependencies(
                    store, request -> approvers.apply(chat, request), via, clock, page, decorator);
        }
    }

    /// - `title`: the chat's display name
    /// - `opening`: starts listening; throws if it cannot
    record Connection(String title, ChatPort chat, Consumer<MessageHandler> opening, Runnable closing)
            implements AutoCloseable {
        public void open(MessageHandler handler) {
            opening.accept(handler);
        }

        @Override
        public void close() {
            closing.run();
        }
    }
}
