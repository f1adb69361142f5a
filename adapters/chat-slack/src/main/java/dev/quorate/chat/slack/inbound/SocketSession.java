package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import com.slack.api.bolt.response.Response;
import com.slack.api.socket_mode.SocketModeClient;
import com.slack.api.socket_mode.request.DisconnectMessage;
import com.slack.api.socket_mode.request.HelloMessage;
import com.slack.api.socket_mode.response.MapResponse;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.java_websocket.WebSocket;
import org.java_websocket.client.WebSocketClient;
import org.java_websocket.exceptions.WebsocketNotConnectedException;
import org.java_websocket.framing.Framedata;
import org.java_websocket.handshake.ServerHandshake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One Socket Mode connection. The SDK's clients take no certificate authority; see
/// docs/development/decisions/0015-slack-socket-mode.md. Each envelope gets a thread. When `concurrency` threads are
/// busy, reading waits.
final class SocketSession extends WebSocketClient {
    private static final Logger LOG = LoggerFactory.getLogger(SocketSession.class);
    private static final Duration PONG_TIMEOUT = Duration.ofSeconds(5);

    private final Network network;
    private final BoltBridge boltBridge;
    private final Predicate<String> fallbackSender;
    private final Semaphore handlerSlots;
    private final int concurrency;
    private final CountDownLatch helloReceived = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Semaphore signsOfLife = new Semaphore(0);
    private volatile boolean isWaitingForHandler;
    private volatile boolean refreshRequested;
    private volatile int connectionCount;

    /// `fallbackSender` sends an acknowledgement through another session, once this one is closed.
    SocketSession(
            Network network, String address, BoltBridge boltBridge, int concurrency, Predicate<String> fallbackSender)
            throws URISyntaxException {
        super(new URI(address));
        if (getURI().getHost() == null) {
            throw new URISyntaxException("", "no host");
        }
        // `staysAliveFor` sends the pings.
        setConnectionLostTimeout(0);
        this.network = network;
        this.boltBridge = boltBridge;
        this.fallbackSender = fallbackSender;
        this.concurrency = concurrency;
        handlerSlots = new Semaphore(concurrency);
    }

    /// Connects and returns whether Slack's hello arrived in time.
    @SuppressWarnings("deprecation") // the only way to hand the library a connection that is already open
    boolean connectAndAwaitHello(Duration timeout) throws InterruptedException {
        try {
            setSocket(network.connect(getURI(), timeout));
        } catch (IOException e) {
            onError(e);
            return false;
        }
        connect();
        var deadline = Deadline.afterExactly(timeout);
        while (!deadline.isOver() && ended.getCount() > 0) {
            if (helloReceived.await(20, TimeUnit.MILLISECONDS)) {
                return true;
            }
        }
        return false;
    }

    /// Returns how many connections the app had at the hello, including this one. Zero if Slack did not say.
    int connectionCount() {
        return connectionCount;
    }

    /// Waits, and then pings. Returns false as soon as the connection is lost, or Slack wants a new one in its place.
    boolean staysAliveFor(Duration time) throws InterruptedException {
        if (ended.await(time.toMillis(), TimeUnit.MILLISECONDS)) {
            return false;
        }
        var isAlive = answersPing();
        if (!isAlive) {
            LOG.warn("The socket to Slack does not answer; it is replaced");
        }
        return isAlive;
    }

    /// The pong waits behind the envelopes that are not read yet, so those count too. Slack sends no click again that
    /// was in a closed socket.
    boolean answersPing() throws InterruptedException {
        signsOfLife.drainPermits();
        try {
            sendPing();
        } catch (WebsocketNotConnectedException _) {
            return false;
        }
        return isWaitingForHandler || signsOfLife.tryAcquire(PONG_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void onWebsocketPong(WebSocket socket, Framedata pong) {
        signsOfLife.release();
    }

    @Override
    public void onOpen(ServerHandshake handshake) {
        // Only Slack's hello counts.
    }

    @Override
    public void onClose(int code, String reason, boolean remote) {
        ended.countDown();
    }

    @Override
    public void onError(Exception broken) {
        LOG.info("The socket to Slack broke: {}", broken.getMessage());
    }

    boolean isRefreshRequested() {
        return refreshRequested;
    }

    /// Waits for running deliveries to be acknowledged, then closes.
    void drainAndClose(Duration timeout) {
        try {
            if (handlerSlots.tryAcquire(concurrency, timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                handlerSlots.release(concurrency);
            } else {
                LOG.warn("A delivery of Slack was still at work when its socket was closed");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (isOpen()) {
            close();
        } else {
            closeSocket();
        }
    }

    /// The library cannot close a connection whose handshake is not finished.
    private void closeSocket() {
        try {
            if (getSocket() != null) {
                getSocket().close();
            }
        } catch (IOException e) {
            onError(e);
        }
    }

    boolean trySend(String text) {
        try {
            send(text);
            return true;
        } catch (WebsocketNotConnectedException _) {
            return false;
        }
    }

    /// Blocks the library's reader while all threads are busy.
    @Override
    public void onMessage(String text) {
        isWaitingForHandler = true;
        signsOfLife.release();
        try {
            handlerSlots.acquire();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        } finally {
            isWaitingForHandler = false;
        }
        Thread.ofVirtual().name("slack-envelope").start(() -> {
            try {
                JsonFields.parseObject(text).ifPresent(this::dispatch);
            } finally {
                handlerSlots.release();
            }
        });
    }

    private void dispatch(JsonObject message) {
        switch (JsonFields.getText(message, "type")) {
            case HelloMessage.TYPE -> {
                var count = JsonFields.getText(message, "num_connections");
                connectionCount = count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
                helloReceived.countDown();
            }
            case DisconnectMessage.TYPE -> {
                LOG.info("Slack asks for a new socket: {}", JsonFields.getText(message, "reason"));
                refreshRequested = true;
                ended.countDown();
            }
            default -> handleEnvelope(message);
        }
    }

    private void handleEnvelope(JsonObject message) {
        var id = JsonFields.getText(message, "envelope_id");
        if (id.isEmpty()) {
            return;
        }
        try {
            var payload = JsonFields.getObject(message, "payload");
            acknowledge(id, payload.isPresent() ? boltBridge.handleEnvelope(payload.get()) : Response.ok());
        } catch (Exception e) {
            // Not acknowledged: Slack delivers it again.
            LOG.error("An event from Slack could not be saved", e);
        }
    }

    private void acknowledge(String id, Response response) {
        if (response.getStatusCode() != 200) {
            LOG.error("A delivery of Slack was answered {}", response.getStatusCode());
            return;
        }
        var ack = MapResponse.builder().envelopeId(id);
        Optional.ofNullable(response.getBody())
                .flatMap(JsonFields::parseObject)
                .ifPresent(body -> ack.payload(Map.copyOf(body.asMap())));
        var text = SocketModeClient.GSON.toJson(ack.build());
        if (!trySend(text) && !fallbackSender.test(text)) {
            LOG.info("The socket closed before an acknowledgement; Slack will deliver again");
        }
    }
}
