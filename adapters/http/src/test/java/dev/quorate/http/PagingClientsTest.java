package dev.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.core.port.chat.Pager;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.RealDeadlines;
import dev.quorate.http.paging.AlertmanagerClient;
import dev.quorate.http.paging.HeartbeatUrl;
import dev.quorate.http.paging.WebClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The requests to Alertmanager and to a dead man's switch, and what people read when they fail.
final class PagingClientsTest {
    private static final Pager.Alert ALERT = new Pager.Alert(
            Map.of("alertname", "QuorateOutage"),
            Map.of("cause", "\"a\"\n\ud800"),
            Optional.of("https://quorate.example.com/"),
            Instant.parse("2026-11-22T02:00:00Z"),
            Instant.parse("2026-11-22T03:00:00Z"));

    private record Request(String line, String authorization, String body) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String base = "http://127.0.0.1:" + server.getAddress().getPort();
    private volatile HttpHandler answer = call -> ends(call, 200);

    @AutoClose
    private final WebClient client = new WebClient(DirectNetwork.INSTANCE, WebClient.DEADLINE);

    PagingClientsTest() throws IOException {
        server.createContext("/", call -> {
            requests.add(new Request(
                    call.getRequestMethod() + " " + call.getRequestURI(),
                    String.valueOf(call.getRequestHeaders().getFirst("Authorization")),
                    new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            answer.handle(call);
        });
        server.start();
    }

    private static void ends(HttpExchange call, int status) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, -1);
        }
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    private AlertmanagerClient at(String path, String login) {
        return new AlertmanagerClient(client, URI.create(base + path), Optional.of(() -> login), Map.of("team", "db"));
    }

    @ParameterizedTest
    @CsvSource({"'',''", "/,''", "/api/v2/alerts,''", "/alertmanager/,/alertmanager"})
    void an_alert_is_posted_with_the_login_and_the_configured_labels(String path, String prefix) throws Exception {
        at(path, "Bearer abc").send(List.of(ALERT));

        assertThat(requests).extracting(Request::line).containsExactly("POST " + prefix + "/api/v2/alerts");
        assertThat(requests.getFirst().authorization()).isEqualTo("Bearer abc");
        var json = new ObjectMapper();
        assertThat(json.readTree(requests.getFirst().body())).isEqualTo(json.readTree("""
            [{"labels": {"alertname": "QuorateOutage", "team": "db"}, "annotations": {"cause": "\\"a\\"\\n\\ud800"},
              "startsAt": "2026-11-22T02:00:00Z", "endsAt": "2026-11-22T03:00:00Z",
              "generatorURL": "https://quorate.example.com/"}]
            """));
    }

    @Test
    void a_configured_namespace_stays_because_routes_match_it() throws Exception {
        var warning = new Pager.Alert(
                Map.of("namespace", "quorate/warnings"), Map.of(), Optional.empty(), ALERT.startsAt(), ALERT.endsAt());
        var _ = new AlertmanagerClient(client, URI.create(base), Optional.empty(), Map.of("namespace", "monitoring"))
                .send(List.of(warning));
        assertThat(requests.getFirst().body()).contains("\"namespace\":\"monitoring\"");
    }

    @Test
    void the_answer_tells_alertmanagers_time() throws Exception {
        var before = Instant.now().minusSeconds(1);
        assertThat(at("", "Bearer abc").send(List.of()).orElseThrow()).isBetween(before, Instant.now());
    }

    @Test
    void no_alert_is_one_request_and_many_are_split() throws Exception {
        at("", "Bearer abc").send(List.of());
        at("", "Bearer abc").send(Collections.nCopies(201, ALERT));
        assertThat(requests)
                .extracting(
                        request -> new ObjectMapper().readTree(request.body()).size())
                .containsExactly(0, 100, 100, 1);
    }

    @ParameterizedTest
    @CsvSource({"302,a redirect", "401,refuses my credentials", "404,path is wrong", "503,HTTP 503", "200,a web page"})
    void an_answer_that_is_not_alertmanagers_yes_is_a_failure(int status, String words) {
        answer = call -> {
            call.getResponseHeaders().add("Location", base + "/login");
            call.getResponseHeaders().add("Content-Type", "text/html");
            ends(call, status);
        };
        assertThatThrownBy(() -> at("", "Bearer abc").send(List.of(ALERT))).hasMessageContainingAll(base, words);
        assertThat(requests).hasSize(1);
    }

    @Test
    @RealDeadlines
    void an_answer_that_begins_and_never_ends_meets_the_deadline() {
        answer = call -> {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().flush();
        };
        try (var hasty = new WebClient(DirectNetwork.INSTANCE, Duration.ofSeconds(1))) {
            var alertmanager = new AlertmanagerClient(hasty, URI.create(base), Optional.empty(), Map.of());
            assertThatThrownBy(() -> alertmanager.send(List.of())).hasMessage(base + " does not answer within 1 s");
        }
    }

    @Test
    void no_failure_repeats_a_secret() {
        assertThatThrownBy(() -> at("", "Bearer s3cret\nmore").send(List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("s3cret");
        var heartbeat = new HeartbeatUrl(client, () -> base + "/s3cret", Duration.ofMinutes(1));
        answer = call -> ends(call, 404);
        assertThatThrownBy(heartbeat::sendHeartbeat).hasMessageContaining("404").hasMessageNotContaining("s3cret");
        server.stop(0);
        assertThatThrownBy(heartbeat::sendHeartbeat).hasMessage(base + " does not accept connections");
    }

    private HeartbeatUrl heartbeatAnsweredWith(String body) {
        answer = call -> {
            try (call) {
                call.getResponseHeaders().add("Content-Type", "text/html");
                call.sendResponseHeaders(200, 0);
                call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        };
        return new HeartbeatUrl(client, () -> base + "/s3cret", Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        OK (not found)                                       | does not know the check
        OK (rate limited)                                    | too often
        {"ok":false,"msg":"Monitor s3cret is not active."}   | refuses the heartbeat
        <!DOCTYPE html><title>s3cret</title>                 | a web page
        <html lang=en>                                       | a web page
        """)
    void a_heartbeat_that_the_service_drops_with_status_200_is_a_failure(String body, String words) {
        assertThatThrownBy(heartbeatAnsweredWith(body + "\n")::sendHeartbeat)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(base, words)
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "OK", "Got it, thanks!", "{\"ok\":true}", "{\"last\":{\"ok\":false}}", "{\"ok\":", "\0ÿ"})
    void any_other_answer_with_status_200_is_a_heartbeat(String body) {
        assertThatCode(heartbeatAnsweredWith(body)::sendHeartbeat).doesNotThrowAnyException();
    }

    @Test
    void only_the_beginning_of_an_endless_answer_is_read() {
        var heartbeat = heartbeatAnsweredWith("");
        answer = call -> {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().write(new byte[8192]);
            call.getResponseBody().flush();
        };
        assertThatCode(heartbeat::sendHeartbeat).doesNotThrowAnyException();
    }

    @Test
    void trying_the_heartbeat_out_sends_none() throws Exception {
        var heartbeat = new HeartbeatUrl(client, () -> base + "/ping?id=7", Duration.ofMinutes(1));
        assertThat(heartbeat.testConnection()).isEqualTo(base);
        heartbeat.sendHeartbeat();
        assertThat(requests).extracting(Request::line).containsExactly("GET /ping?id=7");
    }
}
