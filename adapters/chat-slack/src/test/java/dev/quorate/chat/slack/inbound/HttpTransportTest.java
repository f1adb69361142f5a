package dev.quorate.chat.slack.inbound;

import static dev.quorate.chat.slack.inbound.Listener.DIGEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.fake.Person;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the same deliveries over HTTP, and requests that do not come from Slack.
@Tag("slow")
final class HttpTransportTest {
    private static final String SECRET = "8f742231b10e8888abcd99yyyzzz85a5";
    private static final String ROOM = "C024BE91L";
    private static final String LARGE = "x".repeat(1024 * 1024 - 1);
    private static final String CARD = "1712345678.000100";

    private final HttpClient http = HttpClient.newHttpClient();
    private FakeSlack slack;
    private Listener listener;
    private HttpTransport transport;
    private Person alice;

    @BeforeEach
    void listen() throws InterruptedException {
        slack = FakeSlack.start(new WallClock());
        listener = new Listener();
        alice = slack.person("U024BE7LH");
        slack.channel(ROOM, alice.id());
        start(newTransport(listener.inbound(slack, new WallClock())));
    }

    private static HttpTransport newTransport(SlackListener inbound) {
        return inbound.httpTransport(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new SignatureVerifier(SECRET, new WallClock()));
    }

    private void start(HttpTransport made) {
        transport = made;
        transport.start();
        Await.until("ready", () -> transport.connectionState() instanceof ConnectionState.Ready);
        slack.deliverTo(address(""), SECRET);
    }

    @AfterEach
    void close() {
        transport.close();
        slack.close();
    }

    @Test
    void events_clicks_and_commands_are_handled() {
        listener.addCard(DIGEST, ROOM, CARD);
        alice.mentions(ROOM, "replace member 10.0.1.2");
        alice.commands(ROOM, "health & more");
        alice.forges(ROOM, CARD, "approve", DIGEST);

        slack.awaitAcknowledgements();
        assertThat(listener.texts())
                .containsExactlyInAnyOrder("replace member 10.0.1.2", "health & more", "approve " + DIGEST);
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void a_retry_is_logged_like_the_first_time() {
        var tries = new AtomicInteger();
        listener.effort(() -> {
            if (tries.getAndIncrement() == 0) {
                throw new IllegalStateException("the store is away");
            }
        });
        alice.writesDirectly("health");
        Await.until("the first delivery", () -> tries.get() > 0);
        slack.timesOut();
        Await.until("a second delivery", () -> !listener.heard().isEmpty());
        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("health");
        assertThat(slack.violations()).singleElement().asString().contains("not acknowledged in time");
    }

    @Test
    void the_address_is_verified() throws Exception {
        var body = "{\"type\":\"url_verification\",\"challenge\":\"3eZbrw1aB10\",\"token\":\"x\"}";

        var answer = sent("/slack/events", body, SECRET);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("3eZbrw1aB10");
    }

    /// A response can occasionally get lost if the request is not read to its end.
    @RepeatedTest(20)
    void nobody_else_is_handled() throws Exception {
        assertThat(sent("/slack/commands", "command=%2Fquorate&text=health", SECRET.replace('8', '9'))
                        .statusCode())
                .isEqualTo(401);
        assertThat(sent("/elsewhere", "{}", SECRET).statusCode()).isEqualTo(404);
        assertThat(sent("/slack/events", "x".repeat(1024 * 1024 + 1), SECRET).statusCode())
                .isEqualTo(413);
        var read = HttpRequest.newBuilder(address("/slack/events")).GET().build();
        assertThat(http.send(read, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(405);
        assertThat(listener.heard()).isEmpty();
    }

    /// 150 such uploads crash the bot if each is kept until its signature can be checked.
    @Test
    void uploads_that_nobody_signed_do_not_fill_the_memory() throws Exception {
        var uploads = new ArrayList<Socket>();
        try {
            for (var at = 0; at < 20; at++) {
                uploads.add(stalled(LARGE));
            }
            Await.until("no room for a large one", () -> status(LARGE, "v0=" + "0".repeat(64)) == 503);
            assertThat(status(LARGE, "none")).isEqualTo(401);
            assertThat(status("{}", "v0=" + "0".repeat(64))).isEqualTo(401);
            alice.commands(ROOM, "health");
            Await.until("a command", () -> listener.texts().contains("health"));
        } finally {
            for (var upload : uploads) {
                upload.close();
            }
        }
        Await.until("room again", () -> status(LARGE, "v0=" + "0".repeat(64)) == 401);
    }

    @Test
    void who_comes_while_too_many_are_connected_is_handled_later() throws Exception {
        var idle = new ArrayList<Socket>();
        // The surplus fits into the accept queue, so no connect has to wait for a timeout.
        for (var at = 0; at < HttpTransport.MAX_CONNECTIONS + 32; at++) {
            idle.add(new Socket(InetAddress.getLoopbackAddress(), transport.port()));
        }
        alice.commands(ROOM, "health");
        for (var one : idle) {
            one.close();
        }
        Await.until("a command", () -> listener.texts().contains("health"));
    }

    /// Sends a request that looks signed by Slack and stops one byte before its end.
    private Socket stalled(String body) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), transport.port());
        var head = "POST /slack/events HTTP/1.1\r\nHost: x\r\nX-Slack-Request-Timestamp: "
                + now() + "\r\nX-Slack-Signature: v0=" + "0".repeat(64)
                + "\r\nContent-Length: " + (body.length() + 1) + "\r\n\r\n";
        socket.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private int status(String body, String signature) {
        try {
            return sent("/slack/events", body, now(), signature).statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void without_a_signing_secret_it_does_not_start() {
        var hearing = listener.inbound(slack, new WallClock());

        assertThatThrownBy(() -> hearing.httpTransport(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), ""))
                .hasMessageContaining("signing-secret-file");
    }

    @Test
    void who_sends_slowly_is_cut() throws Exception {
        var hasty = new HttpTransport(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new SignatureVerifier(SECRET, new WallClock()),
                new InboundApi(com.slack.api.Slack.getInstance(), "none", Optional.empty()),
                _ -> {
                    throw new IllegalStateException("nobody is introduced");
                },
                new WallClock(),
                Duration.ofSeconds(1));
        try (hasty;
                var socket = new Socket()) {
            hasty.start();
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), hasty.port()));
            trickleUntilCut(socket);
        }
    }

    /// Thirteen new requests a second, lasting ten seconds each, would take all slots and lock Slack out.
    @Test
    void a_request_that_trickles_in_is_cut_off() throws Exception {
        transport.close();
        var inbound = listener.inbound(slack, new WallClock());
        start(LongDeadlines.except(() -> newTransport(inbound)));
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), transport.port())) {
            trickleUntilCut(socket);
        }
    }

    /// Sends single bytes often enough to avoid any idle timeout.
    private static void trickleUntilCut(Socket socket) throws IOException {
        var out = socket.getOutputStream();
        out.write("POST /slack/events HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
        Await.until("the end of the connection", () -> {
            try {
                out.write('x');
                return false;
            } catch (IOException _) {
                return true;
            }
        });
    }

    private static String now() {
        return Long.toString(new WallClock().now().getEpochSecond());
    }

    private HttpResponse<String> sent(String path, String body, String secret) throws Exception {
        var stamp = now();
        return sent(path, body, stamp, FakeSlack.signature(secret, stamp, body));
    }

    private HttpResponse<String> sent(String path, String body, String stamp, String signature)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(address(path))
                .header("X-Slack-Request-Timestamp", stamp)
                .header("X-Slack-Signature", signature)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private URI address(String path) {
        return URI.create("http://127.0.0.1:" + transport.port() + path);
    }
}
