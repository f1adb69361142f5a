package dev.quorate.deploy;

import dev.quorate.chat.console.CannotListen;
import dev.quorate.core.engine.EndpointChooser;
import dev.quorate.core.engine.StandbyHandler;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Store;
import dev.quorate.deploy.chats.ChatService.Connection;
import dev.quorate.deploy.chats.ChatService.Ties;
import dev.quorate.deploy.config.Configuration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// What a bot hears while it stands by. What a chat sends to any bot (Slack over HTTP), and what is typed at this bot's
/// console, is kept for the bot that leads.
final class StandbyListener implements AutoCloseable {
    private final StandbyHandler handler;
    private final List<ConsoleStandby> consoles;
    private final List<Connection> services;

    /// Opens nothing yet.
    ///
    /// - `store`: the shared one, as a bot has it that stands by
    /// - `leader`: who leads; empty if nobody does
    StandbyListener(Configuration configuration, Store store, Supplier<Optional<String>> leader, Clock clock) {
        handler = new StandbyHandler(store.inbox(), configuration.people(), clock);
        consoles = configuration.chats().console().stream()
                .map(console -> new ConsoleStandby(configuration, console, store, leader, clock))
                .toList();
        var endpoints = new EndpointChooser(configuration.clusters().stream()
                .map(cluster -> cluster.inventory())
                .toList());
        var ties = new Ties(store, configuration.people()::approvers, endpoints::via, clock);
        services = new Connecting(configuration.chats().services(), ties).standingBy();
    }

    /// When it throws, everything is closed.
    void listen() throws CannotListen {
        try {
            for (var console : consoles) {
                console.listen();
            }
            services.forEach(service -> service.open(handler));
        } catch (CannotListen | RuntimeException e) {
            close();
            throw e;
        }
    }

    /// This bot leads from now on; `close` follows when it lets people in.
    void readToTheEnd() {
        consoles.forEach(ConsoleStandby::readToTheEnd);
    }

    @Override
    public void close() {
        consoles.forEach(ConsoleStandby::close);
        services.forEach(Connection::close);
    }
}
