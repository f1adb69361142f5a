package dev.quorate.deploy.serve;

import dev.quorate.chat.console.ListenException;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.StandbyChatHandler;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.recording.EndpointChooser;
import dev.quorate.deploy.chats.ChatService.Connection;
import dev.quorate.deploy.chats.ChatService.Dependencies;
import dev.quorate.deploy.config.Configuration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Receives messages while a bot stands by, and stores them for the leader. They come from this bot's console, or from
/// a chat that sends to any bot (Slack over HTTP).
final class StandbyListener implements AutoCloseable {
    private final StandbyChatHandler handler;
    private final List<StandbyConsole> consoles;
    private final List<Connection> services;

    /// Opens nothing yet.
    ///
    /// - `store`: a standby's view of the shared store
    /// - `leader`: who leads; empty if nobody does
    StandbyListener(Configuration configuration, Store store, Supplier<Optional<String>> leader, Clock clock) {
        handler = new StandbyChatHandler(store.inbox(), configuration.people(), clock);
        consoles = configuration.chats().console().stream()
                .map(console -> new StandbyConsole(configuration, console, store, leader, clock))
                .toList();
        var endpoints = new EndpointChooser(configuration.inventories());
        var dependencies = new Dependencies(
                store,
                configuration.people()::approvers,
                endpoints::chooseEndpoint,
                clock,
                configuration.page(),
                ChatDecorator.NONE);
        services = new ChatConnectionFactory(configuration.chats().services(), dependencies).createForStandby();
    }

    /// Closes everything if it throws.
    void listen() throws ListenException {
        try {
            for (var console : consoles) {
                console.listen();
            }
            services.forEach(service -> service.open(handler));
        } catch (ListenException | RuntimeException e) {
            close();
            throw e;
        }
    }

    List<ChatPort.Live> consoles() {
        return consoles.stream().map(StandbyConsole::chat).toList();
    }

    /// Called when this bot becomes leader. `close` follows when the leader starts listening.
    void relayLastMessages() {
        consoles.forEach(StandbyConsole::relayLastMessages);
    }

    @Override
    public void close() {
        consoles.forEach(StandbyConsole::close);
        services.forEach(Connection::close);
    }
}
