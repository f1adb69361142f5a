package dev.quorate.chat.console.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.console.BoundedLineReader;
import dev.quorate.chat.console.ConsoleProtocol;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The client's end of the socket. Its own thread passes incoming lines on as events. If the connection breaks, it
/// tries to reconnect for the options' `reconnectTimeout` and resumes after the last line received.
final class BotConnection implements AutoCloseable {
    private static final int RETRY_MILLIS = 300;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /// Something that happened on the connection.
    sealed interface Event {}

    /// `boot` identifies the bot's process. A restarted bot has forgotten everything but the runs.
    record Welcome(String room, String who, long boot) implements Event {}

    /// The bot received our message and put it into this thread.
    record Acknowledged(String thread) implements Event {}

    record LineReceived(ChatLine line) implements Event {}

    record Candidates(List<String> lines) implements Event {}

    record Disconnected() implements Event {}

    record ReconnectFailed() implements Event {}

    private final ClientOptions options;
    private final Consumer<Event> events;
    private final CountDownLatch closeSignal = new CountDownLatch(1);
    private final Thread listener;
    private volatile SocketChannel channel;
    private long lastLineNumber;

    /// Empty while the bot has welcomed this connection.
    private Optional<Deadline> reconnectDeadline;

    private BotConnection(ClientOptions options, Consumer<Event> events, SocketChannel channel) {
        this.options = options;
        this.events = events;
        this.channel = channel;
        // A virtual thread would read through Java's poller, which delays the program's exit by 300 ms.
        this.listener = Thread.ofPlatform().daemon().name("console-feed").unstarted(this::listen);
        this.reconnectDeadline = Optional.of(Deadline.afterExactly(options.reconnectTimeout()));
    }

    static BotConnection open(ClientOptions options, Consumer<Event> events) throws BotUnreachableException {
        try {
            var connection = new BotConnection(options, events, connect(options));
            try {
                connection.sendHello();
            } catch (IOException _) {
                // The bot has sent us away already. Its reason can still be read.
            }
            connection.listener.start();
            return connection;
        } catch (IOException e) {
            throw BotUnreachableException.at(options.socket(), e);
        }
    }

    void sendCommand(String text) {
        sendOrDisconnect(ConsoleProtocol.toLine(ConsoleProtocol.newObject().put("say", text)));
    }

    void requestCompletion(String typed) {
        sendOrDisconnect(ConsoleProtocol.toLine(ConsoleProtocol.newObject().put("complete", typed)));
    }

    @Override
    public void close() {
        closeSignal.countDown();
        disconnect();
        try {
            listener.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static SocketChannel connect(ClientOptions options) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(options.socket()));
    }

    private void sendHello() throws IOException {
        var hello = ConsoleProtocol.newObject();
        options.room().ifPresent(room -> hello.put("room", room));
        options.as().ifPresent(as -> hello.put("as", as));
        if (lastLineNumber > 0) {
            hello.put("after", lastLineNumber);
        }
        send(ConsoleProtocol.toLine(hello));
    }

    private synchronized void send(String line) throws IOException {
        ConsoleProtocol.writeLine(channel, line);
    }

    /// Sends a line without retrying. The reading thread notices a broken connection and reports it.
    private void sendOrDisconnect(String line) {
        try {
            send(line);
        } catch (IOException e) {
            disconnect();
        }
    }

    private void disconnect() {
        try {
            channel.close();
        } catch (IOException e) {
            // The channel is gone, which was the goal.
        }
    }

    private void listen() {
        try {
            do {
                readLines();
                disconnect();
            } while (reconnect());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void readLines() {
        var input = new BoundedLineReader(channel, ConsoleProtocol.MAX_ANSWER_BYTES);
        try {
            for (var read = input.next(); !(read instanceof BoundedLineReader.End); read = input.next()) {
                if (read instanceof BoundedLineReader.Line(var text)) {
                    dispatch(ConsoleProtocol.JSON.readTree(text));
                }
            }
        } catch (IOException e) {
            // The connection broke, or the peer does not speak our protocol. The caller reconnects.
        }
    }

    private void dispatch(JsonNode json) {
        if (json.has("welcome")) {
            var welcome = json.path("welcome");
            reconnectDeadline = Optional.empty();
            var room = welcome.path("room").asText();
            var who = welcome.path("who").asText();
            events.accept(new Welcome(room, who, welcome.path("boot").asLong()));
        } else if (json.has("heard")) {
            events.accept(new Acknowledged(json.path("heard").asText()));
        } else if (json.has("candidates")) {
            var lines = json.path("candidates").valueStream().map(JsonNode::asText);
            events.accept(new Candidates(lines.toList()));
        } else {
            var line = new ChatLine(json);
            lastLineNumber = Math.max(lastLineNumber, line.number());
            events.accept(new LineReceived(line));
        }
    }

    /// Tries to reconnect and returns whether that succeeded.
    private boolean reconnect() throws InterruptedException {
        if (closeSignal.getCount() == 0) {
            return false;
        }
        if (reconnectDeadline.isEmpty()) {
            reconnectDeadline = Optional.of(Deadline.afterExactly(options.reconnectTimeout()));
            events.accept(new Disconnected());
        }
        while (!reconnectDeadline.orElseThrow().isOver()) {
            if (closeSignal.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
            if (tryConnect()) {
                return true;
            }
        }
        events.accept(new ReconnectFailed());
        return false;
    }

    private boolean tryConnect() {
        try {
            channel = connect(options);
            sendHello();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
