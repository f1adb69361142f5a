package dev.quorate.deploy.serve;

import dev.quorate.chat.console.ConsoleChat;
import dev.quorate.chat.console.ListenException;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.delivery.StandbyRelay;
import dev.quorate.core.engine.StandbyConsoleHandler;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import dev.quorate.deploy.config.ChatSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.runbooks.Runbooks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The console of a standby bot. Its input goes to the leader, and it shows what the leader posts on its own console.
final class StandbyConsole implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyConsole.class);

    /// The polling interval. A user who typed something waits this long.
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final ConsoleChat console;
    private final List<String> rooms;
    private final StandbyConsoleHandler handler;
    private final StandbyRelay relay;
    private final Supplier<Optional<String>> leadingBot;
    private final Thread poller =
            Thread.ofVirtual().name("what the leader tells").unstarted(this::pollUntilClosed);
    private boolean isStoreDown;
    private boolean hasLeadingBot = true;
    private boolean isClosed;

    StandbyConsole(
            Configuration configuration,
            ChatSettings.Console settings,
            Store store,
            Supplier<Optional<String>> leadingBot,
            Clock clock) {
        var wiring = new ConsoleWiring(configuration, clock);
        var grammar = new Grammar(Runbooks.all());
        this.console = wiring.createChat(settings, grammar::complete);
        this.rooms = wiring.consoleRooms();
        this.handler =
                new StandbyConsoleHandler(console, grammar, store.inbox(), leadingBot, configuration.people(), clock);
        this.relay = new StandbyRelay(store.outbox(), console.chat(), console::show);
        this.leadingBot = leadingBot;
    }

    ChatPort.Live chat() {
        return console;
    }

    void listen() throws ListenException {
        relayNewMessages();
        console.listen(handler);
        poller.start();
    }

    private void pollUntilClosed() {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL);
                relayNewMessages();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void relayNewMessages() {
        if (isClosed) {
            return;
        }
        try {
            if (relay.showNewEntries()) {
                announce("This console has missed some messages. Say `status` to see the current state.");
            }
            if (isStoreDown) {
                announce("This bot can read the store again.");
            }
            isStoreDown = false;
        } catch (StoreException e) {
            reportOutage(e);
        } catch (RuntimeException e) {
            LOG.error("the active bot's messages could not be shown this time", e);
        }
        reportLeadingBotChange();
    }

    /// Reports an outage once, not three times a second. An error caused by `close` interrupting a query is ignored.
    private void reportOutage(StoreException why) {
        if (!isStoreDown && !poller.isInterrupted()) {
            LOG.warn("the active bot's messages cannot be read", why);
            announce("This bot cannot read the store: " + why.getMessage()
                    + ". The active bot's messages will appear here when the store is reachable again.");
        }
        isStoreDown = true;
    }

    private void reportLeadingBotChange() {
        var now = leadingBot.get();
        if (hasLeadingBot && now.isEmpty()) {
            announce("No bot is active at the moment. If the store is reachable, one takes over within 30 seconds and"
                    + " reports the state of the runs here. Until then, every command except `stop` is"
                    + " discarded.");
        } else if (!hasLeadingBot && now.isPresent()) {
            announce(now.get() + ", is now the active bot.");
        }
        hasLeadingBot = now.isPresent();
    }

    private void announce(String text) {
        rooms.forEach(room -> console.showNotice(new Place(room, "announcement"), new Notice.Answered(text)));
    }

    /// Reads one last time when this bot becomes leader. No other bot posts after that, and this bot's own messages
    /// are for its own console.
    synchronized void relayLastMessages() {
        relayNewMessages();
        isClosed = true;
    }

    @Override
    public void close() {
        poller.interrupt();
        console.close();
    }
}
