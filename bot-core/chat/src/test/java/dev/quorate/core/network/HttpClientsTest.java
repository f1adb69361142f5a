package dev.quorate.core.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A chat's client, against a server that is busy and asks for the request again at once.
final class HttpClientsTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String address = "127.0.0.1:" + server.getAddress().getPort();
    private final List<String> proxyLogins = new CopyOnWriteArrayList<>();

    HttpClientsTest() throws IOException {
        server.createContext("/", call -> {
            try (call) {
                proxyLogins.add(String.valueOf(call.getRequestHeaders().getFirst("Proxy-Authorization")));
                call.getResponseHeaders().add("Retry-After", "0");
                call.sendResponseHeaders(503, -1);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void a_message_is_not_posted_twice_after_a_503() throws IOException {
        assertThat(post(Map.of())).isEqualTo(503);
        assertThat(proxyLogins).hasSize(1);
    }

    @Test
    void a_proxy_gets_its_login_with_the_first_request_and_a_server_never() throws IOException {
        var proxy = "http://bob:sesame@" + address;
        var _ = post(Map.of("HTTP_PROXY", proxy));
        var _ = post(Map.of("HTTP_PROXY", proxy, "NO_PROXY", "127.0.0.1"));
        assertThat(proxyLogins).containsExactly("Basic Ym9iOnNlc2FtZQ==", "null");
    }

    private int post(Map<String, String> environment) throws IOException {
        var client = HttpClients.buildForChat(new OkHttpClient.Builder(), Network.of(environment, Optional.empty()));
        var request = new Request.Builder().url("http://" + address).post(HttpClients.toBody("text/plain", "hello"));
        try (var answer = client.newCall(request.build()).execute()) {
            return answer.code();
        } finally {
            HttpClients.close(client);
        }
    }
}
