package dev.quorate.chat.console;

import com.google.common.collect.EvictingQueue;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client connection. Its own thread reads lines until the connection ends.
final class ClientConnection {
    private static final int MAX_TEXT_LENGTH = 4000;
    private static final int MAX_THREADS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    private final SocketChannel channel;
    private final SocketPeer peer;
    private final ServerState server;
    private final MessageHandler handler;
    private final SendQueue sendQueue;
    private final Queue<String> threadIds = EvictingQueue.create(MAX_THREADS);
    private @Nullable Membership membership;

    /// The client's room and identity, known after its hello.
    private record Membership(String name, ConsoleRoom room, String person) {}

    ClientConnection(SocketChannel channel, SocketPeer peer, ServerState server, MessageHandler handler) {
        this.channel = channel;
        this.peer = peer;
        this.server = server;
        this.handler = handler;
        this.sendQueue = new SendQueue(
                channel,
                server.errorLine("You read too slowly: " + SendQueue.MAX_QUEUED_LINES
                        + " lines were waiting for you. Connect again to go on."));
    }

    void serve() {
        try {
            handleRequests(new BoundedLineReader(channel, ConsoleProtocol.MAX_REQUEST_BYTES));
        } catch (IOException e) {
            LOG.debug("a client went away", e);
        } finally {
            if (membership != null) {
                membership.room().leave(sendQueue);
            }
            sendQueue.closeAfterQueued();
        }
    }

    SendQueue sendQueue() {
        return sendQueue;
    }

    /// Whether one of this client's latest messages began this thread.
    synchronized boolean ownsThread(String thread) {
        return threadIds.contains(thread);
    }

    private synchronized String newThreadId() {
        var id = server.newThreadId();
        threadIds.add(id);
        return id;
    }

    private void handleRequests(BoundedLineReader input) throws IOException {
        while (true) {
            switch (input.next()) {
                case BoundedLineReader.Line(var text) -> handle(ClientRequest.parse(text));
                case BoundedLineReader.TooLong _ ->
                    sendError("That line is longer than " + ConsoleProtocol.MAX_REQUEST_BYTES
                            + " bytes; send a shorter one.");
                case BoundedLineReader.End _ -> {
                    return;
                }
            }
        }
    }

    private void handle(ClientRequest request) {
        switch (request) {
            case ClientRequest.Hello hello when membership == null -> onHello(hello);
            case ClientRequest.Hello _ -> sendError("You are in a room already; connect again for another one.");
            case ClientRequest.Say(var text) -> onSay(text);
            case ClientRequest.Complete(var typed) -> sendQueue.put(server.candidatesLine(typed));
            case ClientRequest.Invalid(var why) -> sendError(why);
        }
    }

    private void onHello(ClientRequest.Hello hello) {
        var name = server.resolveRoom(hello.room());
        if (name.isEmpty()) {
            sendError(server.roomChoiceHint(hello.room()));
        } else if (hello.as().isPresent() && !server.mayImpersonate(peer)) {
            sendError(impersonationRefusal());
        } else {
            var as = hello.as().filter(person -> !person.isBlank()).map(server::loginOf);
            var taken = new Membership(name.get(), server.room(name.get()), as.orElse(peer.user()));
            membership = taken;
            var reader = new ConsoleRoom.Reader(sendQueue, server.isListed(accountOf(taken)), this::ownsThread);
            taken.room().join(reader, server.welcomeLine(taken.name(), displayName(taken)), hello.after());
        }
    }

    private String impersonationRefusal() {
        return "You cannot speak as somebody else: "
                + (server.allowsImpersonation()
                        ? "only root may, and you are " + TextEscaper.escapeLine(peer.user()) + "."
                        : "allow-as is not set in this bot's configuration.")
                + " Connect without `as`.";
    }

    private void onSay(String text) {
        var at = membership;
        if (at == null) {
            sendError("Say hello first: {\"room\": \"ops\"}.");
        } else if (text.isBlank() || text.length() > MAX_TEXT_LENGTH) {
            sendError("I accept 1 to " + MAX_TEXT_LENGTH + " characters at a time, and this was "
                    + (text.isBlank() ? "nothing" : text.length()) + ".");
        } else {
            forwardToHandler(at, text);
        }
    }

    /// Passes a message to the handler. Sends its thread to the client first, before any reply can arrive.
    private void forwardToHandler(Membership at, String text) {
        var place = new Place(at.name(), newThreadId());
        sendQueue.put(server.ackLine(place.thread()));
        at.room().relayToOthers(sendQueue, server.relayedLine(place, displayName(at), text));
        try {
            handler.handle(IncomingMessage.addressed(accountOf(at), place, text));
        } catch (RuntimeException e) {
            LOG.error("a line of {} was not taken", displayName(at), e);
            sendQueue.put(server.internalErrorLine(place));
        }
    }

    /// Returns the account. A user who speaks as somebody else is named too, in the room and in the audit record.
    private People.Account accountOf(Membership at) {
        return at.person().equals(peer.user())
                ? new People.Account("unix", at.person(), Optional.empty(), peer.login())
                : new People.Account("unix", at.person(), Optional.of(peer.displayName()), Optional.empty());
    }

    /// Returns the name that the room sees. It includes the real user behind `as` and behind `sudo`.
    private String displayName(Membership at) {
        return TextEscaper.escapeLine(
                at.person().equals(peer.user())
                        ? peer.displayName()
                        : at.person() + " (said by " + peer.displayName() + ")");
    }

    private void sendError(String why) {
        sendQueue.put(server.errorLine(why));
    }
}
