package dev.quorate.chat.console;

import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The bot's end of the terminal chat: rooms served over a Unix socket. Works when no other chat does.
///
/// Notices posted before `listen` are kept for later clients. `close` gives clients two seconds to read the rest.
public final class ConsoleChat implements ChatPort.Live, AutoCloseable {
    private static final int MAX_CLIENTS = 200;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleChat.class);

    /// - `rooms`: the rooms that clusters are bound to, as written in the configuration: `console:ops`
    /// - `allowAs`: who may speak as any person, for practice and demos
    /// - `people`: who may read log lines
    /// - `logins`: maps a person's name or a login to the login
    /// - `page`: where cards link to
    /// - `shared`: a second socket, for people who cannot reach the first
    public record Settings(
            Path socket,
            List<String> rooms,
            AllowAs allowAs,
            People people,
            UnaryOperator<String> logins,
            Optional<WebPageAddress> page,
            Optional<SharedSocket> shared) {
        public Settings {
            rooms = List.copyOf(rooms);
        }
    }

    /// A socket that every user can open. The bot sends away those whose login, as the kernel reports it, `admits`
    /// does not accept.
    public record SharedSocket(Path path, Predicate<String> admits) {}

    /// One open socket.
    private record Listener(
            Path path, ServerSocketChannel channel, SocketPeer.Source peers, Predicate<String> admits) {}

    /// Who may speak as somebody else.
    public enum AllowAs {
        NOBODY,
        ROOT,
        /// Root, or the user who runs the bot. Meant for a rehearsal, where nothing is at stake.
        OWNER
    }

    private final Settings settings;
    private final Function<Path, SocketPeer.Source> peerSources;
    private final Clock clock;
    private final ServerState server;
    private final Set<ClientConnection> clients = ConcurrentHashMap.newKeySet();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /// `completion` returns the grammar's candidates for a half-typed line.
    public ConsoleChat(Settings settings, Function<String, List<String>> completion, Clock clock) {
        this(settings, completion, clock, socket -> kernelPeerSource(new PeerProcessFinder(socket)));
    }

    ConsoleChat(
            Settings settings,
            Function<String, List<String>> completion,
            Clock clock,
            Function<Path, SocketPeer.Source> peerSources) {
        this.settings = settings;
        this.peerSources = peerSources;
        this.clock = clock;
        this.server = new ServerState(settings, completion, clock);
    }

    private static SocketPeer.Source kernelPeerSource(PeerProcessFinder processes) {
        return channel -> SocketPeer.fromKernel(channel).withLoginOf(processes.findLastAccepted());
    }

    @Override
    public String chat() {
        return "console";
    }

    /// Knows only Unix accounts, because the kernel identifies the clients.
    @Override
    public boolean ownsAccounts(String accounts) {
        return accounts.equals("unix");
    }

    @Override
    public void showNotice(Place place, Notice notice) {
        show(place, notice, clock.now());
    }

    @Override
    public void showNotice(Place place, Notice notice, MemberNames names) {
        server.room(place.room()).postNotice(place, notice, names, clock.now());
    }

    /// Sends the link to the one client that asked. The room and its backlog get nothing.
    @Override
    public Optional<Notice> sendPrivateLink(Place place, String words, MessageLayout.Link link) {
        var asker = clients.stream()
                .filter(client -> client.ownsThread(place.thread()))
                .findFirst();
        asker.ifPresent(client -> client.sendQueue().put(server.answerLine(place, words + "\n" + link.url())));
        return asker.isPresent()
                ? Optional.empty()
                : Optional.of(new Notice.Refused(new Refusal(
                        RefusalCode.WRONG_ROOM,
                        "I sent no link.",
                        "You are not connected to the active bot, and other bots would show the link to everybody.",
                        "Say `page` at the console of the active bot.")));
    }

    /// Shows a notice with the time at which it was first posted.
    public void show(Place place, Notice notice, Instant at) {
        server.room(place.room()).postNotice(place, notice, MemberNames.NONE, at);
    }

    /// Opens the socket and accepts clients. Their messages go to `handler`.
    public void listen(MessageHandler handler) throws ListenException {
        startAccepting(settings.socket(), SocketFile.listen(settings.socket()), _ -> true, handler);
        settings.shared().ifPresent(shared -> {
            try {
                startAccepting(shared.path(), SocketFile.listenForAll(shared.path()), shared.admits(), handler);
            } catch (ListenException e) {
                // Another user can take the folder's name, and must not be able to keep the bot from starting.
                LOG.error("The shared socket stays closed. {}", e.getMessage());
            }
        });
    }

    private void startAccepting(
            Path path, ServerSocketChannel channel, Predicate<String> admits, MessageHandler handler) {
        var listener = new Listener(path, channel, peerSources.apply(path), admits);
        listeners.add(listener);
        Thread.ofVirtual().name("console-door").start(() -> acceptClients(listener, handler));
        LOG.debug("the terminal chat listens at {}", path);
    }

    @Override
    public void close() {
        try {
            for (var listener : listeners) {
                listener.channel().close();
                Files.deleteIfExists(listener.path());
            }
            for (var client : clients) {
                client.sendQueue().closeAfterQueued();
            }
            for (var client : clients) {
                client.sendQueue().awaitWritten(CLOSE_TIMEOUT);
            }
        } catch (IOException e) {
            LOG.warn("the socket {} could not be taken away", settings.socket(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void acceptClients(Listener listener, MessageHandler handler) {
        while (listener.channel().isOpen()) {
            try {
                acceptClient(listener.channel().accept(), listener, handler);
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException e) {
                LOG.warn("somebody could not be let into the terminal chat", e);
            }
        }
    }

    private void acceptClient(SocketChannel channel, Listener listener, MessageHandler handler) throws IOException {
        try {
            var peer = listener.peers().of(channel);
            if (!listener.admits().test(peer.user())) {
                sendAway(channel, peer);
                return;
            }
            var client = new ClientConnection(channel, peer, server, handler);
            if (clients.size() >= MAX_CLIENTS) {
                LOG.warn("{} clients are connected; one more was sent away", MAX_CLIENTS);
                channel.close();
                return;
            }
            client.sendQueue().start();
            clients.add(client);
            // `close` may have missed this client, which would then talk to a bot that has ended.
            if (!listener.channel().isOpen()) {
                client.sendQueue().closeAfterQueued();
            }
            Thread.ofVirtual().name("console-guest").start(() -> {
                client.serve();
                clients.remove(client);
            });
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /// Reads nothing, so that a stranger takes none of the clients' places. One line always fits into a new socket.
    private void sendAway(SocketChannel channel, SocketPeer peer) {
        var login = TextEscaper.escapeLine(peer.user());
        try (channel) {
            ConsoleProtocol.writeLine(
                    channel,
                    server.errorLine("The login " + login
                            + " is not among this bot's people. Its owner can add you with `quorate init --add-person "
                            + login + "`, and then `quorate reload`."));
        } catch (IOException e) {
            LOG.debug("a stranger went away", e);
        }
    }
}
