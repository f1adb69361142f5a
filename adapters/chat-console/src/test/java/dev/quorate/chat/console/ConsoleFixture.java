package dev.quorate.chat.console;

import dev.quorate.core.approval.Person;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// A bot behind a socket, with a scripted engine. `on` sets the answer to a line, posted in the same place.
public final class ConsoleFixture implements AutoCloseable, MessageHandler {
    public final ConsoleChat chat;
    public final BlockingQueue<IncomingMessage> heard = new LinkedBlockingQueue<>();
    private final Path socket;
    private final Map<String, BiConsumer<ConsoleChat, Place>> answers = new ConcurrentHashMap<>();

    ConsoleFixture(Path socket, boolean allowAs, SocketPeer.Source peers) throws ListenException {
        this(socket, allowAs, peers, Samples.AT);
    }

    public ConsoleFixture(Path socket, boolean allowAs, SocketPeer.Source peers, Instant now) throws ListenException {
        this(socket, allowAs, peers, now, Optional.empty());
    }

    ConsoleFixture(
            Path socket,
            boolean allowAs,
            SocketPeer.Source peers,
            Instant now,
            Optional<ConsoleChat.SharedSocket> shared)
            throws ListenException {
        this.socket = socket;
        this.chat = new ConsoleChat(
                new ConsoleChat.Settings(
                        socket,
                        List.of("console:ops", "console:dev"),
                        allowAs ? ConsoleChat.AllowAs.ROOT : ConsoleChat.AllowAs.NOBODY,
                        new MemoryPeople(Map.of(
                                People.Account.ofId("unix", "alice"), new Person("alice", Set.of()),
                                People.Account.ofId("unix", "bob"), new Person("bob", Set.of()),
                                People.Account.ofId("unix", System.getProperty("user.name")),
                                        new Person("me", Set.of()))),
                        login -> login,
                        Optional.empty(),
                        shared),
                typed -> Stream.of("replace member", "resume", "retry")
                        .filter(command -> command.startsWith(typed))
                        .toList(),
                new Still(now),
                _ -> peers);
        chat.listen(this);
    }

    public static ConsoleFixture at(Path socket) throws ListenException {
        return new ConsoleFixture(socket, false, SocketPeer::fromKernel);
    }

    public ConsoleFixture on(String said, BiConsumer<ConsoleChat, Place> answer) {
        answers.put(said, answer);
        return this;
    }

    public ConsoleFixture on(String said, Notice... notices) {
        return on(said, (to, place) -> List.of(notices).forEach(notice -> to.showNotice(place, notice)));
    }

    /// Answers first, so every message in `heard` has already been answered.
    @Override
    public void handle(IncomingMessage incoming) {
        answers.getOrDefault(incoming.text(), (_, _) -> {}).accept(chat, incoming.place());
        heard.add(incoming);
    }

    public IncomingMessage nextReceived() {
        return Await.next("something heard", heard);
    }

    public void tell(String room, Notice notice) {
        chat.showNotice(new Place(room, "elsewhere"), notice);
    }

    public RawClient rawClient() throws Exception {
        return new RawClient(socket);
    }

    @Override
    public void close() {
        chat.close();
    }

    /// A clock that stands still.
    private record Still(Instant now) implements Clock {
        @Override
        public void pause(Duration time) {
            throw new IllegalStateException("nothing here waits by the clock");
        }
    }
}
