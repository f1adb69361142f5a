package dev.quorate.chat.console;

import dev.quorate.core.command.PasswordMasker;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.IncomingMessage;
import dev.quorate.core.port.MessageHandler;
import dev.quorate.core.port.People;
import dev.quorate.core.run.Place;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client connection. Its own thread reads lines until the connection ends.
final class ClientConnection {
    private static final int LONGEST_SAID = 4000;
    private static final int MOST_THREADS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    private final SocketChannel channel;
    private final Peer peer;
    private final ServerState server;
    private final MessageHandler handler;
    private final SendQueue sendQueue;
    private final Deque<String> threads = new ArrayDeque<>();
    private @Nullable Membership seat;

    /// The client's room and identity, known after its hello.
    private record Membership(String name, Room room, String person) {}

    ClientConnection(SocketChannel channel, Peer peer, ServerState server, MessageHandler handler) {
        this.channel = channel;
        this.peer = peer;
        this.server = server;
        this.handler = handler;
        this.sendQueue = new SendQueue(
                channel,
                server.error("You read too slowly: " + SendQueue.MOST_WAITING
                        + " lines were waiting for you. Connect again to go on."));
    }

    void serve() {
        sendQueue.start();
        try {
            handleAll(new LineInput(channel, Wire.LONGEST_REQUEST));
        } catch (IOException e) {
            LOG.debug("a client went away", e);
        } finally {
            if (seat != null) {
                seat.room().leave(sendQueue);
            }
            sendQueue.finish();
        }
    }

    SendQueue sendQueue() {
        return sendQueue;
    }

    /// Whether one of this client's latest messages began this thread.
    synchronized boolean began(String thread) {
        return threads.contains(thread);
    }

    private synchronized String newThread() {
        threads.addLast(server.newThread());
        if (threads.size() > MOST_THREADS) {
            threads.removeFirst();
        }
        return threads.getLast();
    }

    private void handleAll(LineInput input) throws IOException {
        while (true) {
            switch (input.next()) {
                case LineInput.Line(var text) -> handle(Request.of(text));
                case LineInput.TooLong _ ->
                    complain("That line is longer than " + Wire.LONGEST_REQUEST + " bytes; say it shorter.");
                case LineInput.End _ -> {
                    return;
                }
            }
        }
    }

    private void handle(Request request) {
        switch (request) {
            case Request.Hello hello when seat == null -> greet(hello);
            case Request.Hello _ -> complain("You are in a room already; connect again for another one.");
            case Request.Say(var text) -> say(text);
            case Request.Complete(var typed) -> sendQueue.put(server.candidates(typed));
            case Request.Unclear(var why) -> complain(why);
        }
    }

    private void greet(Request.Hello hello) {
        var name = server.roomName(hello.room());
        if (name.isEmpty()) {
            complain(server.whichRoom(hello.room()));
        } else if (hello.as().isPresent() && !server.allowsAs(peer)) {
            complain(noMasks());
        } else {
            var taken = new Membership(
                    name.get(),
                    server.room(name.get()),
                    hello.as().filter(as -> !as.isBlank()).map(server::login).orElse(peer.user()));
            seat = taken;
            taken.room().join(sendQueue, server.welcome(taken.name(), who(taken)), hello.after());
        }
    }

    private String noMasks() {
        return "You cannot speak as somebody else: "
                + (server.allowsSomebodyAs()
                        ? "only root may, and you are " + TextEscaper.escapeLine(peer.user()) + "."
                        : "allow-as is not set in this bot's configuration.")
                + " Connect without `as`.";
    }

    private void say(String text) {
        var at = seat;
        if (at == null) {
            complain("Say hello first: {\"room\": \"ops\"}.");
        } else if (text.isBlank() || text.length() > LONGEST_SAID) {
            complain("I accept 1 to " + LONGEST_SAID + " characters at a time, and this was "
                    + (text.isBlank() ? "nothing" : text.length()) + ".");
        } else {
            pass(at, text);
        }
    }

    /// Passes a message to the handler. Sends its thread to the client first, before any reply can arrive.
    private void pass(Membership at, String text) {
        var place = new Place(at.name(), newThread());
        sendQueue.put(server.acknowledgement(place.thread()));
        at.room().relay(sendQueue, server.said(place, who(at), PasswordMasker.mask(text)));
        try {
            handler.handle(new IncomingMessage(account(at), place, text));
        } catch (RuntimeException e) {
            LOG.error("a line of {} was not taken", who(at), e);
            sendQueue.put(server.broken(place));
        }
    }

    /// Returns the account. A user who speaks as somebody else is named too, in the room and in the audit record.
    private People.Account account(Membership at) {
        return at.person().equals(peer.user())
                ? new People.Account("unix", at.person(), Optional.empty(), peer.login())
                : new People.Account("unix", at.person(), Optional.of(peer.named()));
    }

    /// Returns the name that the room sees. It includes the real user behind `as` and behind `sudo`.
    private String who(Membership at) {
        return TextEscaper.escapeLine(
                at.person().equals(peer.user()) ? peer.named() : at.person() + " (said by " + peer.named() + ")");
    }

    private void complain(String why) {
        sendQueue.put(server.error(why));
    }
}
