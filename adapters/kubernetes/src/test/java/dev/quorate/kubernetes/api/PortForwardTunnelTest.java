package dev.quorate.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.kubernetes.api.fake.FakeApiServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
@Tag("slow")
final class PortForwardTunnelTest extends ApiFixture {
    private static final Url ENDPOINT = new Url("https", "etcd-0.etcd.store.svc", 2379);
    private static final String FORWARD = POD + "/portforward";
    private static final String CLOSED_PORT = "error forwarding port 2379 to pod 5f1c, uid : failed to connect to"
            + " localhost:2379 inside namespace \"5f1c\", IPv4: dial tcp4 127.0.0.1:2379: connect: connection refused";
    private static final int MIB = 1 << 20;

    /// More than the kernel's buffers hold.
    private static final int FLOOD_MIB = 64;

    private Optional<String> obstacle = Optional.empty();
    private PortForwardTunnel tunnel;

    @BeforeEach
    void logIn() throws IOException {
        var client = clientAs(WITH_TOKEN);
        client.logIn(Await.DEADLINE);
        tunnel = new PortForwardTunnel(client, "store", _ -> "etcd-0", _ -> obstacle);
    }

    private void onForward(FakeApiServer.Handler handler) {
        server.on(FORWARD, exchange -> {
            exchange.acceptForward();
            handler.handle(exchange);
        });
    }

    private Socket open() throws IOException {
        return tunnel.open(ENDPOINT, Await.DEADLINE);
    }

    private void openAndRead() throws IOException {
        try (var socket = open()) {
            socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void tls_runs_through_it_and_closing_leaves_no_connection() throws IOException {
        server.on(
                FORWARD, exchange -> exchange.forwardTo(URI.create(server.url()).getPort()));
        try (var socket = authority.newContext().getSocketFactory().createSocket(open(), ENDPOINT.host(), 2379, true)) {
            socket.getOutputStream().write("GET /version HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .contains("major");
        }
        Await.until("no connection", () -> server.countConnections() == 0);
    }

    @Test
    void large_messages_arrive_intact_in_both_directions_and_then_the_end() throws IOException {
        var bytes = new byte[3 * MIB];
        new Random(1).nextBytes(bytes);
        onForward(exchange -> {
            var all = new ByteArrayOutputStream();
            while (all.size() < bytes.length) {
                all.writeBytes(exchange.receive());
            }
            exchange.send(0, all.toByteArray());
            exchange.finishForward();
        });
        try (var socket = open()) {
            socket.getOutputStream().write(bytes);
            assertThat(socket.getInputStream().readAllBytes()).isEqualTo(bytes);
        }
    }

    @Test
    void a_side_that_does_not_read_holds_up_the_other_until_the_tunnel_is_closed() throws IOException {
        var sent = new AtomicInteger();
        onForward(exchange -> {
            while (sent.getAndIncrement() < FLOOD_MIB) {
                exchange.send(0, new byte[MIB]);
            }
        });
        try (var socket = open()) {
            var writer = Deadline.start(() -> {
                socket.getOutputStream().write(new byte[FLOOD_MIB * MIB]);
                return true;
            });
            assertThatThrownBy(() -> Deadline.afterExactly(BRIEFLY).await(writer))
                    .isInstanceOf(SocketTimeoutException.class);
            assertThat(sent).hasValueLessThan(FLOOD_MIB);

            tunnel.close();
            assertThatThrownBy(() -> Deadline.after(Await.DEADLINE).await(writer))
                    .isInstanceOf(SocketException.class);
            Await.until("no connection", () -> server.countConnections() == 0);
        }
    }

    @Test
    void a_silent_connection_is_kept_alive_with_pings() throws IOException {
        onForward(exchange -> {
            exchange.awaitPing();
            exchange.send(0, new byte[] {'a'});
            exchange.finishForward();
        });
        try (var socket = open()) {
            assertThat(socket.getInputStream()).hasContent("a");
        }
    }

    @Test
    void a_ping_amid_the_frames_of_a_message_is_answered() throws IOException {
        onForward(exchange -> {
            exchange.sendFrame(0x02, (byte) 0, (byte) 'a');
            exchange.sendFrame(0x89, (byte) 'b');
            exchange.sendFrame(0x80, exchange.receive());
            exchange.finishForward();
        });
        try (var socket = open()) {
            assertThat(socket.getInputStream()).hasContent("ab");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "could not find sandbox 5f1c",
                "sandbox 5f1c is not running",
                "PodSandbox with ID starting with 5f1c not found: ID does not exist",
                "network namespace path of sandbox 5f1c is empty"
            })
    void a_sandbox_that_cri_o_misses_is_a_refusal(String words) {
        onForward(exchange -> exchange.failForward("error forwarding port 2379 to pod 5f1c, uid : " + words));
        assertThatThrownBy(this::openAndRead).isInstanceOf(ConnectException.class);
    }

    @Test
    void a_closed_port_is_a_refusal_unless_there_is_an_obstacle() {
        onForward(exchange -> exchange.failForward(CLOSED_PORT));
        assertThatThrownBy(this::openAndRead).isInstanceOf(ConnectException.class);
        assertThat(tunnel.findFailure(ENDPOINT)).isEmpty();

        obstacle = Optional.of("etcd listens on the pod's address only");
        assertThatThrownBy(this::openAndRead)
                .isInstanceOf(SshTunnelPort.TunnelClosed.class)
                .hasMessage(obstacle.get());
    }

    @Test
    void a_refusal_that_comes_late_reaches_the_caller_of_a_tls_handshake() throws IOException {
        onForward(exchange -> {
            exchange.receive();
            exchange.failForward(CLOSED_PORT);
        });
        try (var socket = (SSLSocket)
                authority.newContext().getSocketFactory().createSocket(open(), ENDPOINT.host(), 2379, true)) {
            assertThatThrownBy(socket::startHandshake).isInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        404 | true  | pods "etcd-0" not found
        400 | true  | pod etcd-0 does not have a host assigned
        404 | false | pod does not exist
        500 | false | pod not found ("etcd-0_store")
        500 | false | rpc error: code = Unknown desc = sandbox container is not running
        """)
    void a_pod_that_does_not_run_refuses(int code, boolean isStatus, String message) {
        answerWith(code, isStatus, message);
        assertThatThrownBy(this::open).isInstanceOf(ConnectException.class);
        Await.until("no connection", () -> server.countConnections() == 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        401 | true  | Unauthorized                                    | rejects my token
        403 | true  | forbidden                                       | get and create pods/portforward etcd-0
        429 | false | Too many requests                               | HTTP 429
        404 | false | default backend - 404                           | HTTP 404
        400 | true  | Upgrade request required                        | Upgrade request required
        500 | true  | error dialing backend: connect: connection refused | cannot reach the kubelet
        """)
    void a_failure_of_kubernetes_is_not_the_members(int code, boolean isStatus, String message, String clause) {
        answerWith(code, isStatus, message);
        assertThatThrownBy(this::open)
                .isInstanceOf(SshTunnelPort.TunnelClosed.class)
                .hasMessageContaining(clause);
    }

    private void answerWith(int code, boolean isStatus, String message) {
        server.on(
                FORWARD,
                isStatus ? exchange -> exchange.refuse(code, message) : exchange -> exchange.answer(code, message));
    }

    @Test
    void an_api_server_that_is_away_is_not_a_refusal() throws IOException {
        server.close();
        assertThatThrownBy(this::open).isInstanceOf(SshTunnelPort.TunnelClosed.class);
    }

    @Test
    void a_hanging_etcd_kubelet_and_api_server_are_told_apart() throws IOException {
        onForward(exchange -> exchange.hang());
        try (var socket = open()) {
            socket.setSoTimeout((int) BRIEFLY.toMillis());
            assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        }
        assertThat(tunnel.findFailure(ENDPOINT)).isEmpty();

        server.on(FORWARD, exchange -> exchange.hang());
        assertThat(LongDeadlines.except(() -> tunnel.findFailure(ENDPOINT).orElseThrow()))
                .startsWith("the kubelet of the node node2 does not answer");

        server.on(POD, exchange -> exchange.hang());
        assertThat(LongDeadlines.except(() -> tunnel.findFailure(ENDPOINT).orElseThrow()))
                .contains(server.url() + " does not answer");
        Await.until("no connection", () -> server.countConnections() == 0);
    }

    @Test
    void a_connection_that_breaks_never_claims_that_nothing_was_sent_and_explains_the_silence() throws IOException {
        onForward(exchange -> exchange.receive());
        try (var socket = open()) {
            socket.getOutputStream().write(1);
            assertThatThrownBy(socket.getInputStream()::read).isExactlyInstanceOf(SocketException.class);
        }
        assertThat(tunnel.findFailure(ENDPOINT)).contains("the port-forward to the pod etcd-0 broke");
    }
}
