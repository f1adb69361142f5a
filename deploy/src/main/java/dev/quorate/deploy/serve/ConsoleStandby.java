package dev.quorate.deploy.serve;

import dev.quorate.chat.console.CannotListen;
import dev.quorate.chat.console.ConsoleChat;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.delivery.StandbyRelay;
import dev.quorate.core.engine.StandbyConsoleHandler;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.ChatPort;
import dev.quorate.core.port.Clock;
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
final class ConsoleStandby implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleStandby.class);

    /// The polling interval. A user who typed something waits this long.
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

    private final ConsoleChat console;
    private final List<String> rooms;
    private final StandbyConsoleHandler engine;
    private final StandbyRelay relay;
    private final Supplier<Optional<String>> leader;
    private final Thread looking =
            Thread.ofVirtual().name("what the leader tells").unstarted(this::look);
    private boolean isAway;
    private boolean isLed = true;
    private boolean isOver;

    ConsoleStandby(
            Configuration configuration,
            ChatSettings.Console settings,
            Store store,
            Supplier<Optional<String>> leader,
            Clock clock) {
        var wiring = new ConsoleWiring(configuration, clock);
        var grammar = new Grammar(Runbooks.all());
        this.console = wiring.chat(settings, grammar::complete);
        this.rooms = wiring.rooms();
        this.engine = new StandbyConsoleHandler(console, grammar, store.inbox(), leader, configuration.people(), clock);
        this.relay = new StandbyRelay(store.outbox(), console.chat(), console::show);
        this.leader = leader;
    }

    ChatPort.Live chat() {
        return console;
    }

    void listen() throws CannotListen {
        bring();
        console.listen(engine);
        looking.start();
    }

    private void look() {
        try {
            while (true) {
                Thread.sleep(BETWEEN_LOOKS);
                bring();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void bring() {
        if (isOver) {
            return;
        }
        try {
            if (relay.showNewEntries()) {
                say("This console has missed some messages. What is missing here is on record: ask `status`.");
            }
            if (isAway) {
                say("This bot reads the store again.");
            }
            isAway = false;
        } catch (StoreException e) {
            reportOutage(e);
        } catch (RuntimeException e) {
            LOG.error("what the leader tells was left out once", e);
        }
        sayWhetherOneLeads();
    }

    /// Reports an outage once, not three times a second. An error caused by `close` interrupting a query is ignored.
    private void reportOutage(StoreException why) {
        if (!isAway && !looking.isInterrupted()) {
            LOG.warn("what the leader tells cannot be read", why);
            say("This bot cannot read the store: " + why.getMessage()
                    + ". What the bot that leads tells is shown here when it can.");
        }
        isAway = true;
    }

    private void sayWhetherOneLeads() {
        var now = leader.get();
        if (isLed && now.isEmpty()) {
            say("No bot leads at the moment. One takes over within half a minute, unless the store is away, and"
                    + " says here what became of the runs. Of what is typed until then only `stop` is kept.");
        } else if (!isLed && now.isPresent()) {
            say(now.get() + ", leads from now on.");
        }
        isLed = now.isPresent();
    }

    private void say(String text) {
        rooms.forEach(room -> console.tell(new Place(room, "announcement"), new Notice.Answered(text)));
    }

    /// Reads one last time when this bot becomes leader. No other bot posts after that, and this bot's own messages
    /// are for its own console.
    synchronized void readToTheEnd() {
        bring();
        isOver = true;
    }

    @Override
    public void close() {
        looking.interrupt();
        console.close();
    }
}
