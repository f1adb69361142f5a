package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.connection.TlsContextCache;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// HTTP to a server that counts its requests, and answers in the ways that make OkHttp repeat one.
final class EtcdHttpClientTest {
    private static final EtcdCall REMOVE = new EtcdCall.Remove(new MemberId(0xab));
    private static final EtcdCall ADD = new EtcdCall.Add(new Url("http", "127.0.0.1", 2380), false);
    private static final Duration BRIEFLY = Duration.ofMillis(100);

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Url member = new Url("http", "127.0.0.1", server.getAddress().getPort());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final PlainTunnel tunnel = new PlainTunnel(true, "far.example");
    private final EtcdHttpClient direct = clientOf(Optional.empty());
    private final EtcdHttpClient tunneled = clientOf(Optional.of(tunnel));
    private volatile HttpHandler answer = call -> end(call, 200);

    @TempDir
    Path snapshots;

    EtcdHttpClientTest() throws IOException {
        server.createContext("/", call -> {
            var _ = call.getRequestBody().readAllBytes();
            requests.add(call.getRequestMethod() + " " + call.getRequestURI());
            answer.handle(call);
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {303, 307, 408, 421, 503})
    void a_change_is_sent_once_whatever_the_answer_invites(int status) {
        answer = call -> {
            call.getResponseHeaders().add("Retry-After", "0");
            call.getResponseHeaders().add("Location", "/elsewhere");
            end(call, status);
        };
        assertEachChangeIsSentOnce("status " + status);
    }

    @Test
    void a_change_is_sent_once_if_the_member_hangs_up() {
        answer = HttpExchange::close;
        assertEachChangeIsSentOnce("the connection broke");
    }

    private void assertEachChangeIsSentOnce(String why) {
        for (var client : List.of(direct, tunneled)) {
            requests.clear();
            assertThat(List.of(call(client, REMOVE), call(client, ADD)))
                    .allSatisfy(outcome -> assertThat(outcome)
                            .isInstanceOf(CallOutcome.Unknown.class)
                            .asString()
                            .contains(why));
            assertThat(requests).containsExactly("DELETE /v2/members/ab", "POST /v2/members");
        }
    }

    @Test
    void a_reused_connection_that_breaks_repeats_a_read_and_no_change() throws IOException {
        answer = call -> {
            if (requests.size() % 2 == 0) {
                call.close();
            } else {
                end(call, 200);
            }
        };
        try (var http = tunneled.openForReads(member, Optional.empty(), Await.DEADLINE)) {
            var _ = http.get("/first");
        }
        try (var http = tunneled.openForReads(member, Optional.empty(), Await.DEADLINE)) {
            assertThat(http.get("/second?a=b").status()).isEqualTo(200);
            assertThatThrownBy(() -> http.change("DELETE", "/third", "")).isInstanceOf(IOException.class);
        }
        assertThat(requests).containsExactly("GET /first", "GET /second?a=b", "GET /second?a=b", "DELETE /third");
        assertThat(tunnel.sockets).hasSize(2);
    }

    @Test
    void a_change_that_found_no_connection_in_time_is_known_not_to_be_sent() {
        var late = new PlainTunnel(false, "far.example") {
            @Override
            public Socket open(Url endpoint, Duration deadline) throws IOException {
                throw new SocketTimeoutException();
            }
        };
        assertThat(call(clientOf(Optional.of(late)), REMOVE))
                .isInstanceOf(CallOutcome.NotNow.class)
                .asString()
                .contains("no answer within", "nothing was sent");
    }

    @Test
    void the_host_header_names_the_far_end_of_the_tunnel_and_closing_ends_the_connection() throws IOException {
        answer = call -> {
            call.getResponseHeaders().add("Asked-For", call.getRequestHeaders().getFirst("Host"));
            end(call, 200);
        };
        try (var http = tunneled.open(member, Optional.empty(), Await.DEADLINE)) {
            assertThat(http.get("/").headers().get("Asked-For")).isEqualTo("far.example:" + member.port());
        }
        assertThat(tunnel.sockets).singleElement().matches(Socket::isClosed);
    }

    @Test
    void the_limit_of_an_answer_counts_after_decompression() throws IOException {
        answer = call -> {
            call.getResponseHeaders().add("Content-Encoding", "gzip");
            call.sendResponseHeaders(200, 0);
            try (var body = new GZIPOutputStream(call.getResponseBody())) {
                body.write(new byte[(1 << 20) + 1]);
            }
        };
        try (var http = direct.open(member, Optional.empty(), Await.DEADLINE)) {
            assertThatThrownBy(() -> http.get("/v2/keys/")).hasMessage("the answer is too long");
            assertThat(http.getLarge("/metrics").body()).hasSize((1 << 20) + 1);
        }
    }

    @Test
    void the_deadline_covers_a_body_that_never_ends() {
        answer = EtcdHttpClientTest::beginBody;
        try (var http = tunneled.open(member, Optional.empty(), BRIEFLY)) {
            assertThatThrownBy(() -> http.get("/")).isInstanceOf(InterruptedIOException.class);
        }
    }

    @Test
    void an_interrupt_ends_a_request_that_has_a_day_left() {
        var arrived = new CompletableFuture<HttpExchange>();
        answer = arrived::complete;
        var request = new FutureTask<>(() -> {
            try (var http = direct.open(member, Optional.empty(), Duration.ofDays(1))) {
                return assertThatThrownBy(() -> http.get("/"));
            }
        });
        var thread = Thread.ofVirtual().start(request);
        var _ = Await.result("the request", arrived);
        thread.interrupt();

        Await.result("its end", request).isInstanceOf(IOException.class);
        assertThat(requests).hasSize(1);
    }

    private static EtcdHttpClient clientOf(Optional<PlainTunnel> tunnel) {
        return new EtcdHttpClient(new TlsContextCache(Optional.empty()), tunnel.map(way -> way));
    }

    private CallOutcome call(EtcdHttpClient client, EtcdCall call) {
        var access = new EtcdAccess(
                Optional.empty(),
                Optional.empty(),
                snapshots,
                new SharedEventLoops(),
                Optional.empty(),
                Optional::empty);
        try (var etcd = new HttpEtcd(access, new WallClock(), client)) {
            return etcd.call(call, member, Await.DEADLINE);
        }
    }

    private static void beginBody(HttpExchange call) throws IOException {
        call.sendResponseHeaders(200, 0);
        call.getResponseBody().flush();
    }

    private static void end(HttpExchange call, int status) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, -1);
        }
    }
}
