package dev.quorate.chat.slack.fake;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.quorate.contract.FlushingServer;
import dev.quorate.core.testing.ViolationLog;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.java_websocket.WebSocket;
import org.java_websocket.exceptions.WebsocketNotConnectedException;
import org.java_websocket.framing.Framedata;
import org.java_websocket.handshake.ClientHandshake;

/// The server side of Socket Mode. Each delivery goes to only one of the connections, and each hello counts them all.
final class Sockets extends FlushingServer {
    private static final int MOST = 10;

    private final Deliveries deliveries;
    private final ViolationLog violationLog;
    private final Faults faults;
    private final Set<String> tickets = new HashSet<>();
    private final Map<WebSocket, Deliveries.Carrier> open = new ConcurrentHashMap<>();
    private final AtomicInteger foreign = new AtomicInteger();
    private final AtomicInteger hellos = new AtomicInteger();
    private final AtomicInteger pings = new AtomicInteger();

    Sockets(Deliveries deliveries, ViolationLog violationLog, Faults faults) {
        this.deliveries = deliveries;
        this.violationLog = violationLog;
        this.faults = faults;
    }

    /// An address that is good for one connection.
    synchronized String address(String ticket) {
        tickets.add(ticket);
        return "ws://127.0.0.1:" + getPort() + "/link/?ticket=" + ticket + "&app_id=" + Workspace.APP;
    }

    @Override
    public void onOpen(WebSocket socket, ClientHandshake handshake) {
        if (faults.isOutage()) {
            socket.close(1001, "outage");
            return;
        }
        if (!isKnown(handshake.getResourceDescriptor())) {
            violationLog.add("a socket with an address that was not handed out, or was used before");
            socket.close(1008, "link_disabled");
            return;
        }
        if (faults.isMute()) {
            open.put(socket, _ -> {});
            return;
        }
        Deliveries.Carrier carrier = delivery -> send(socket, delivery.asEnvelope());
        open.put(socket, carrier);
        if (open.size() > MOST) {
            violationLog.add("more than " + MOST + " sockets");
        }
        send(
                socket,
                Json.of(
                        "type",
                        "hello",
                        "num_connections",
                        open.size() + foreign.get(),
                        "debug_info",
                        Json.of("host", "fake", "approximate_connection_time", 18060),
                        "connection_info",
                        Json.of("app_id", Workspace.APP)));
        deliveries.open(carrier);
        // The hello is out, so a test may have cut the socket already.
        if (!open.containsKey(socket)) {
            deliveries.closed(carrier);
        }
        hellos.incrementAndGet();
    }

    @Override
    public void onWebsocketPing(WebSocket socket, Framedata ping) {
        super.onWebsocketPing(socket, ping);
        pings.incrementAndGet();
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason, boolean remote) {
        var carrier = open.remove(socket);
        if (carrier != null) {
            deliveries.closed(carrier);
        }
    }

    @Override
    public void onMessage(WebSocket socket, String text) {
        try {
            var message = Json.parsed(text);
            var answer = message.has("payload") && message.get("payload").isJsonObject()
                    ? message.getAsJsonObject("payload")
                    : new JsonObject();
            deliveries.acknowledged(Json.text(message, "envelope_id"), answer);
        } catch (JsonParseException | IllegalStateException _) {
            violationLog.add("a message through the socket that is no JSON object");
        }
    }

    @Override
    public void onError(WebSocket socket, Exception broken) {
        // A connection that breaks also closes, and closing is what counts.
    }

    int openSockets() {
        return open.size();
    }

    int hellos() {
        return hellos.get();
    }

    int pings() {
        return pings.get();
    }

    Runnable openForeign() {
        Deliveries.Carrier carrier = delivery -> deliveries.acknowledged(delivery.envelope(), new JsonObject());
        foreign.incrementAndGet();
        deliveries.open(carrier);
        return () -> {
            deliveries.closed(carrier);
            foreign.decrementAndGet();
        };
    }

    /// Breaks all connections without a closing handshake.
    void cut() {
        open.keySet().forEach(socket -> socket.closeConnection(1006, "cut"));
    }

    /// Slack asks the bot to come back on a new connection.
    void refresh() {
        open.forEach((socket, carrier) -> {
            deliveries.retired(carrier);
            send(
                    socket,
                    Json.of(
                            "type",
                            "disconnect",
                            "reason",
                            "refresh_requested",
                            "debug_info",
                            Json.of("host", "fake")));
        });
    }

    /// Sends undocumented text on every open socket.
    void say(String text) {
        open.keySet().forEach(socket -> socket.send(text));
    }

    private static void send(WebSocket socket, JsonObject message) {
        try {
            socket.send(message.toString());
        } catch (WebsocketNotConnectedException _) {
            // The socket is closing; its deliveries are taken back when it closes.
        }
    }

    private synchronized boolean isKnown(String path) {
        var at = path.indexOf("ticket=");
        return at >= 0 && tickets.remove(path.substring(at + "ticket=".length()).split("&", 2)[0]);
    }
}
