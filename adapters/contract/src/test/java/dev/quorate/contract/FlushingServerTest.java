package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.java_websocket.WebSocket;
import org.java_websocket.WebSocketImpl;
import org.java_websocket.client.WebSocketClient;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.framing.TextFrame;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.handshake.ServerHandshake;
import org.junit.jupiter.api.Test;

final class FlushingServerTest {
    private final CountDownLatch arrived = new CountDownLatch(1);

    @Test
    void what_the_selector_was_not_told_of_arrives_nevertheless() throws Exception {
        var server = new Silent();
        server.listen();
        var client = new Listener(new URI("ws://127.0.0.1:" + server.getPort()));
        try {
            assertThat(client.connectBlocking(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            Await.latch("the server has the connection", server.greeted);
            var frame = new TextFrame();
            frame.setPayload(ByteBuffer.wrap("hello".getBytes(StandardCharsets.UTF_8)));
            var connection = (WebSocketImpl) server.getConnections().iterator().next();
            connection.outQueue.put(new Draft_6455().createBinaryFrame(frame));
            Await.latch("the message arrives", arrived);
        } finally {
            client.closeBlocking();
            server.stop();
        }
    }

    private static final class Silent extends FlushingServer {
        private final CountDownLatch greeted = new CountDownLatch(1);

        @Override
        public void onOpen(WebSocket socket, ClientHandshake handshake) {
            greeted.countDown();
        }

        @Override
        public void onClose(WebSocket socket, int code, String reason, boolean remote) {}

        @Override
        public void onMessage(WebSocket socket, String text) {}

        @Override
        public void onError(WebSocket socket, Exception broken) {}
    }

    private final class Listener extends WebSocketClient {
        Listener(URI at) {
            super(at);
            setDaemon(true);
        }

        @Override
        public void onOpen(ServerHandshake handshake) {}

        @Override
        public void onMessage(String text) {
            arrived.countDown();
        }

        @Override
        public void onClose(int code, String reason, boolean remote) {}

        @Override
        public void onError(Exception broken) {}
    }
}
