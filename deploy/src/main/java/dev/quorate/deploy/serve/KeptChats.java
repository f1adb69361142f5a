package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.ForwardingOutbox;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.text.Sha256;
import dev.quorate.deploy.chats.ChatService;
import dev.quorate.deploy.chats.ChatService.Connection;
import dev.quorate.deploy.chats.ChatService.Dependencies;
import dev.quorate.deploy.yaml.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The leader's connections to the chats. One whose settings and secrets have not changed outlives a reload, with its
/// rate limits and the messages that it is sending. It reaches the store and the engine of whichever bot serves.
final class KeptChats implements AutoCloseable {
    private final Handover<Dependencies> bot = new Handover<>();
    private final Handover<Engine> engine = new Handover<>();

    /// Set last, because a bot takes messages only after it has recovered.
    private final Handover<MessageHandler> handler = new Handover<>();

    private final Map<Settings, Connection> connections = new LinkedHashMap<>();
    private final Set<Connection> opened = new HashSet<>();
    private final ReadWriteLock handling = new ReentrantReadWriteLock();
    private long lastEpoch;

    /// All that a connection is made of. `files` has the digests of the secrets and of the certificate authorities.
    private record Settings(ChatService service, List<String> files, Optional<WebPageAddress> page) {
        static Settings of(ChatService service, Optional<WebPageAddress> page) {
            var paths =
                    Stream.concat(service.secrets().stream().map(SecretFile::path), service.way().caFile().stream());
            return new Settings(service, paths.map(Settings::digestOf).toList(), page);
        }

        /// A file that cannot be read counts as changed. Connecting then reports it.
        private static String digestOf(Path file) {
            try {
                return Sha256.of(Files.readString(file, StandardCharsets.ISO_8859_1));
            } catch (IOException _) {
                return "";
            }
        }
    }

    /// Returns the connections for a new bot. The others work on until it listens.
    ///
    /// - `epoch`: of the bot's lease. If another bot has led meanwhile, it has sent what our senders still hold
    synchronized List<Connection> attach(
            List<ChatService> services, Dependencies dependencies, Engine next, Optional<Long> epoch) {
        var wanted = services.stream()
                .map(service -> Settings.of(service, dependencies.page()))
                .toList();
        if (epoch.filter(now -> now != lastEpoch + 1).isPresent()) {
            close();
        }
        lastEpoch = epoch.orElse(0L);
        connections.entrySet().removeIf(kept -> !wanted.contains(kept.getKey()) || isRefused(kept.getValue()));
        bot.set(dependencies);
        engine.set(next);
        for (var settings : wanted) {
            connections.computeIfAbsent(
                    settings,
                    _ -> new ChatConnectionFactory(List.of(settings.service()), followCurrentBot(dependencies))
                            .createForLeader(engine)
                            .getFirst());
        }
        return wanted.stream().map(connections::get).toList();
    }

    /// A connection that the chat has refused may have given up, and a reload is how people try again.
    private static boolean isRefused(Connection connection) {
        return connection.chat() instanceof RemoteChat<?> chat
                && chat.connectionState().orElse(null) instanceof ConnectionState.Refused;
    }

    private Dependencies followCurrentBot(Dependencies first) {
        ForwardingOutbox outbox = () -> bot.get().store().outbox();
        var store = first.store();
        return new Dependencies(
                new Store(
                        new CurrentRecord(bot),
                        outbox,
                        store.inbox(),
                        store.disk(),
                        store.spool(),
                        RevisionStore.NONE,
                        IncidentRecord.NONE),
                (chat, request) -> bot.get().approvers().apply(chat, request),
                run -> bot.get().via().apply(run),
                first.clock(),
                first.page(),
                ChatDecorator.NONE);
    }

    /// Passes messages to this bot from now on, and replaces the outdated connections. Those first hand over the
    /// messages that have waited for it, because most chats deliver nothing twice.
    synchronized void listen(MessageHandler next) {
        handler.set(next);
        var outdated =
                opened.stream().filter(one -> !connections.containsValue(one)).toList();
        if (!outdated.isEmpty()) {
            handling.writeLock().lock();
            try {
                outdated.forEach(opened::remove);
            } finally {
                handling.writeLock().unlock();
            }
            outdated.forEach(Connection::close);
        }
        for (var connection : connections.values()) {
            try {
                if (opened.add(connection)) {
                    connection.open(this::handle);
                }
            } catch (IllegalArgumentException | IllegalStateException e) {
                throw new StartupException(connection.title() + ": " + e.getMessage(), e);
            }
        }
    }

    private void handle(IncomingMessage incoming) {
        handling.readLock().lock();
        try {
            handOver(incoming);
        } finally {
            handling.readLock().unlock();
        }
    }

    /// A message that meets a closing bot goes to the next one. The inbox keeps it from being answered twice.
    private void handOver(IncomingMessage incoming) {
        var first = handler.get();
        try {
            first.handle(incoming);
        } catch (StoreException | RejectedExecutionException e) {
            var next = handler.get();
            if (next.equals(first)) {
                throw e;
            }
            next.handle(incoming);
        }
    }

    /// Lets the connections wait for the next bot.
    void detach() {
        handler.clear();
        engine.clear();
        bot.clear();
    }

    /// The next bot can attach again.
    @Override
    public synchronized void close() {
        opened.addAll(connections.values());
        opened.forEach(Connection::close);
        opened.clear();
        connections.clear();
        detach();
    }

    private record CurrentRecord(Supplier<Dependencies> bot) implements AuditRecord {
        private AuditRecord current() {
            return bot.get().store().auditRecord();
        }

        @Override
        public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
            throw new UnsupportedOperationException("a chat only reads the audit record");
        }

        @Override
        public List<RunEntry> entries(RunId run) {
            return current().entries(run);
        }

        @Override
        public List<RunId> runs() {
            return current().runs();
        }

        @Override
        public List<RunId> runs(ClusterName cluster) {
            return current().runs(cluster);
        }

        @Override
        public List<RunId> openRuns() {
            return current().openRuns();
        }
    }
}
