package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.ChatLookup;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.NetworkDeadline;
import java.net.URLEncoder;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the WebSocket open until the thread is interrupted. After a reconnect the server replays the missed events
/// that it still has.
final class WebSocketLoop implements Reconnector.Loop {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketLoop.class);
    /// After this much silence a ping tests the connection, because not every disconnect is reported.
    private static final Duration PING_AFTER = Duration.ofSeconds(10);
    private static final int MAX_MESSAGE_CHARS = 4 << 20;

    private final MattermostRest rest;
    private final PostHandler postHandler;
    private final ReactionHandler reactionHandler;
    private final Reconnector reconnector;
    private String connectionId = "";
    private long nextSequence;
    private int failures;

    WebSocketLoop(MattermostRest rest, PostHandler postHandler, Reconnector reconnector) {
        this.rest = rest;
        this.postHandler = postHandler;
        reactionHandler = new ReactionHandler(rest, postHandler.handler());
        this.reconnector = reconnector;
    }

    @Override
    public void run() throws InterruptedException {
        while (true) {
            reconnector.backOff(failures++);
            var why = listen(reconnector.retryUntilAllowed(() -> ChatLookup.requireComplete(
                    rest.get("users/me"),
                    "GET users/me",
                    self -> self.hasNonNull("id") && self.hasNonNull("username"))));
            LOG.warn("Mattermost's WebSocket {}; connecting again", why);
            reconnector.setState(new ConnectionState.Connecting("its WebSocket " + why));
        }
    }

    /// Listens until the connection ends, and returns why it ended.
    private String listen(JsonNode self) throws InterruptedException {
        var frames = new FrameQueue();
        var resume = "?connection_id=" + URLEncoder.encode(connectionId, StandardCharsets.UTF_8) + "&sequence_number="
                + nextSequence;
        WebSocket socket;
        try {
            socket = rest.openWebSocket(connectionId.isEmpty() ? "" : resume, frames)
                    .get();
        } catch (ExecutionException e) {
            return "does not open (" + e.getCause() + ")";
        }
        try {
            reconnector.setState(new ConnectionState.Ready("connected"));
            while (true) {
                var frame = frames.messages.poll(PING_AFTER.toSeconds(), TimeUnit.SECONDS);
                if (frame == null) {
                    var _ = socket.sendPing(ByteBuffer.allocate(0));
                    frame = frames.messages.poll(NetworkDeadline.of(PING_AFTER).toSeconds(), TimeUnit.SECONDS);
                }
                if (frame == null || frame.isEmpty()) {
                    return frame == null ? "fell silent" : "was closed";
                }
                onEvent(self, ForeignJson.parse(frame.get()));
                failures = 1;
                socket.request(1);
            }
        } catch (RuntimeException e) {
            return "sent an event that I could not process (" + e + ")";
        } finally {
            socket.abort();
        }
    }

    private void onEvent(JsonNode self, JsonNode event) {
        nextSequence = event.path("seq").asLong(nextSequence - 1) + 1;
        switch (event.path("event").asText()) {
            case "hello" -> connectionId = event.at("/data/connection_id").asText();
            case "posted" -> postHandler.onPost(self, event.path("data"));
            case "reaction_added" -> reactionHandler.onReaction(self, event.path("data"));
            default -> {}
        }
    }

    /// Hands over one message at a time. An empty Optional marks the end, which may come while a message waits.
    private static final class FrameQueue implements WebSocket.Listener {
        private final BlockingQueue<Optional<String>> messages = new LinkedBlockingQueue<>(2);
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            if (text.length() < MAX_MESSAGE_CHARS) {
                text.append(part);
            }
            if (last) {
                messages.add(Optional.of(text.toString()));
                text.setLength(0);
            } else {
                socket.request(1);
            }
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
            messages.add(Optional.of("{}"));
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            messages.add(Optional.empty());
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            messages.add(Optional.empty());
        }
    }
}
