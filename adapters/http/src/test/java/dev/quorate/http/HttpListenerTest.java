package dev.quorate.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.RealDeadlines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class HttpListenerTest {
    private static final int BETWEEN_BYTES_MILLIS = 100;
    private static final Routes ROUTES = Routes.NONE
            .get(
                    "/things/*",
                    call -> HttpReply.text(
                            200, call.lastPathSegment() + " " + call.query("q").orElse("-")))
            .get("/broken", _ -> {
                throw new IllegalStateException("an inner detail");
            })
            .post(
                    "/small",
                    call -> call.readBody(8)
                            .map(body -> HttpReply.text(200, new String(body, UTF_8)))
                            .orElse(HttpReply.text(413, "no")));

    private HttpListener listener = open(0, HttpListener.Limits.STANDARD);

    @AfterEach
    void close() {
        listener.close();
    }

    @Test
    void routes_by_method_and_path() throws IOException {
        assertThat(get("/things/a%20b?q=x+%26", "localhost"))
                .startsWith("HTTP/1.1 200")
                .endsWith("a b x &\n");
        assertThat(get("/things/a?q=%zz", "localhost")).endsWith("a -\n");
        assertThat(get("/things/a/b", "localhost")).startsWith("HTTP/1.1 404");
        assertThat(get("/things/", "localhost")).startsWith("HTTP/1.1 404");
        assertThat(get("/small", "localhost")).startsWith("HTTP/1.1 405").contains("Allow: POST");
        assertThat(send("HEAD /things/a HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .endsWith("\r\n\r\n");
    }

    @Test
    void on_loopback_it_answers_only_to_its_own_names() throws IOException {
        for (var own : List.of("127.0.0.1:1", "[::1]:1", "LOCALHOST", "Quorate.example")) {
            assertThat(get("/things/a", own)).as(own).startsWith("HTTP/1.1 200");
        }
        for (var other : List.of("rebound.example", "127.0.0.1.rebound.example", "localhost.rebound.example")) {
            assertThat(get("/things/a", other)).as(other).startsWith("HTTP/1.1 421");
        }
    }

    @Test
    void an_error_repeats_neither_the_request_nor_its_cause() throws IOException {
        assertThat(get("/broken?token=s3cret", "localhost"))
                .startsWith("HTTP/1.1 500")
                .doesNotContain("s3cret", "inner detail", "Jetty");
        assertThat(get("/things/%2e%2e/s3cret", "localhost"))
                .startsWith("HTTP/1.1 400")
                .contains("Referrer-Policy: no-referrer")
                .doesNotContain("s3cret");
    }

    @Test
    void headers_and_bodies_are_limited() throws IOException {
        assertThat(get("/things/a", "localhost\r\nX-Long: " + "a".repeat(17_000)))
                .startsWith("HTTP/1.1 431");
        var post = "POST /small HTTP/1.1\r\nHost: localhost\r\n";
        assertThat(send(post + "Content-Length: 8\r\n\r\n12345678")).endsWith("12345678\n");
        assertThat(send(post + "Content-Length: 900000\r\n\r\n")).startsWith("HTTP/1.1 413");
        assertThat(send(post + "Transfer-Encoding: chunked\r\n\r\n9\r\n123456789\r\n0\r\n\r\n"))
                .startsWith("HTTP/1.1 413");
    }

    /// Many clients read only after they have sent everything. The body is longer than the buffers of the two sockets.
    @ParameterizedTest
    @CsvSource({"/small, false, 413", "/small, true, 413", "/nowhere, false, 404", "/things/a, true, 405"})
    void a_refusal_reaches_a_client_that_is_still_sending(String path, boolean isChunked, int status)
            throws IOException {
        var body = "a".repeat(32 << 20);
        var rest = isChunked
                ? "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n".formatted(body.length(), body)
                : "Content-Length: " + body.length() + "\r\n\r\n" + body;
        assertThat(send("POST " + path + " HTTP/1.1\r\nHost: localhost\r\n" + rest))
                .startsWith("HTTP/1.1 " + status);
    }

    @Test
    void a_client_that_asks_first_is_not_invited_to_send_a_refused_body() throws IOException {
        assertThat(send("POST /small HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 9\r\n\r\n"))
                .startsWith("HTTP/1.1 413")
                .endsWith("no\n");
    }

    @Test
    @RealDeadlines
    void a_refused_body_that_never_ends_is_cut_off() throws IOException {
        listener.close();
        listener = open(0, new HttpListener.Limits(1, Duration.ofSeconds(3)));
        try (var endless = connect()) {
            var out = endless.getOutputStream();
            var head = "POST /small HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + Long.MAX_VALUE / 10 + "\r\n\r\n";
            out.write(head.getBytes(UTF_8));
            Await.until("the end of the connection", () -> catchIOException(() -> out.write('a')) != null);
        }
    }

    @Test
    void a_client_that_trickles_is_cut_off_and_the_next_one_gets_its_place() throws IOException {
        listener.close();
        listener = open(0, new HttpListener.Limits(1, Duration.ofSeconds(3)));
        LongDeadlines.except(() -> {
            try (var slow = connect()) {
                slow.setSoTimeout(BETWEEN_BYTES_MILLIS);
                slow.getOutputStream().write("GET /things/a HTTP/1.1\r\nX-Slow: ".getBytes(UTF_8));
                Await.until("the end of the connection", () -> !takesOneMoreByte(slow));
            }
            return null;
        });
        assertThat(get("/things/a", "localhost")).startsWith("HTTP/1.1 200");
    }

    @Test
    void a_taken_port_is_refused_with_the_reason() {
        assertThatThrownBy(() -> open(listener.port(), HttpListener.Limits.STANDARD))
                .hasMessageContaining("already in use");
    }

    private static boolean takesOneMoreByte(Socket socket) {
        try {
            socket.getOutputStream().write('a');
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException;
        }
    }

    private static HttpListener open(int port, HttpListener.Limits limits) {
        try {
            return HttpListener.open(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                    () -> new AllowedHostNames(List.of("quorate.example")),
                    () -> ROUTES,
                    limits);
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private String get(String target, String host) throws IOException {
        return send("GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
    }

    private String send(String request) throws IOException {
        try (var socket = connect()) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private Socket connect() throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        socket.setSoTimeout((int) Await.DEADLINE.toMillis());
        return socket;
    }
}
