package dev.quorate.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.fake.FakeApiServer;
import dev.quorate.kubernetes.api.fake.FakeHttp2Server;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("programs")
@Tag("slow")
final class KubernetesClientTest extends ApiFixture {
    private KubernetesClient client;

    @BeforeEach
    void logIn() throws IOException {
        client = clientAs(WITH_TOKEN);
        client.logIn(Await.DEADLINE);
    }

    private KubernetesException failureAt(String path) {
        return failureOf(() -> client.get(path, Await.DEADLINE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        400 | container "etcd" in pod "etcd-0" is waiting to start                  | BAD_REQUEST      | is waiting to start
        401 | Unauthorized                                                          | UNAUTHORIZED     | may have expired
        403 | forbidden                                                             | FORBIDDEN        | get pods/log etcd-0 in the namespace store
        404 | pods "etcd-0" not found                                               | NOT_FOUND        | cannot find
        404 | nodes "node2" not found                                               | NODE_UNREACHABLE | kubelet
        500 | Get "https://10.0.1.2:10250/containerLogs/store/etcd-0/etcd": timeout | NODE_UNREACHABLE | 10.0.1.2
        500 | etcdserver: request timed out                                         | UNAVAILABLE      | HTTP 500
        """)
    void a_refusal_has_its_kind_and_its_words(int code, String message, Kind kind, String why) {
        server.on(POD + "/log", exchange -> exchange.refuse(code, message));
        var failure = failureAt(POD + "/log?tailLines=1");
        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(failure.why()).contains(why);
    }

    @Test
    void a_missing_right_to_list_is_named_with_the_role() {
        server.on("/api/v1/namespaces/store/events", exchange -> exchange.refuse(403, "no"));
        var failure = failureAt("/api/v1/namespaces/store/events?fieldSelector=a/b");
        assertThat(failure.why()).isEqualTo("I lack the right to list events in the namespace store (no)");
        assertThat(failure.instead()).contains("the Role that `quorate init` writes");
    }

    @Test
    void the_servers_text_is_redacted_escaped_and_cut() {
        server.on(POD, exchange -> exchange.answer(502, FakeApiServer.TOKEN + "\u001b[2J\n" + "word ".repeat(100_000)));
        assertThat(failureAt(POD).why()).hasSizeLessThan(500).doesNotContain(FakeApiServer.TOKEN, "\u001b", "\n");
    }

    @Test
    void requests_share_one_connection_until_it_hangs() throws IOException {
        try (var modern = new FakeHttp2Server(authority)) {
            var sharing = clientOf(server.kubeconfig(WITH_TOKEN).replace(server.url(), modern.url()));
            sharing.logIn(Await.DEADLINE);
            IntStream.range(0, 20)
                    .mapToObj(_ -> Deadline.start(() -> sharing.get(POD, Await.DEADLINE)))
                    .toList()
                    .forEach(call -> Await.result("a call", call));
            assertThat(modern.countAccepted()).isEqualTo(1);

            modern.silenceOpenConnections();
            assertThat(failureOf(() -> LongDeadlines.except(() -> sharing.get(POD, BRIEFLY)))
                            .why())
                    .contains("does not answer within");
            assertThat(sharing.getText(POD, Await.DEADLINE)).isEqualTo("{}");
            assertThat(modern.countAccepted()).isEqualTo(2);
        }
    }

    @Test
    void a_redirect_is_not_followed() {
        server.on(POD, exchange -> exchange.answer(302, "", "Location: " + server.url() + "/version"));
        assertThat(failureAt(POD).why()).contains("redirect");
    }

    @Test
    void an_answer_must_be_json_of_a_limited_size() {
        for (var body : List.of("<html>", "", "\"" + "x".repeat(ApiServerRoute.MAX_ANSWER_BYTES) + "\"")) {
            server.on(POD, exchange -> exchange.answer(200, body));
            assertThat(failureAt(POD).kind()).isEqualTo(Kind.UNAVAILABLE);
        }
    }

    @Test
    void a_429_is_waited_out_once_and_nothing_is_sent_while_the_wait_does_not_fit() {
        server.on(POD, exchange -> exchange.answer(429, "Too many requests", "Retry-After: 7"));
        var before = clock.now();
        assertThat(failureAt(POD).kind()).isEqualTo(Kind.THROTTLED);
        assertThat(failureOf(() -> LongDeadlines.except(() -> client.get(POD, BRIEFLY)))
                        .kind())
                .isEqualTo(Kind.THROTTLED);

        assertThat(clock.now()).isEqualTo(before.plusSeconds(7));
        assertThat(server.requests())
                .filteredOn(request -> request.target().equals(POD))
                .hasSize(2);
    }

    @Test
    void a_server_that_hangs_or_is_away_is_named_and_no_connection_stays() throws IOException {
        server.on(POD, exchange -> exchange.hang());
        assertThat(failureOf(() -> LongDeadlines.except(() -> client.get(POD, BRIEFLY)))
                        .why())
                .contains(server.url() + " does not answer within 2");
        Await.until("no connection", () -> server.countConnections() == 0);
        server.close();
        assertThat(failureAt(POD).why()).endsWith(server.url() + " does not accept connections");
    }
}
