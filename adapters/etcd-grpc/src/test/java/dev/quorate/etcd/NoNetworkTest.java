package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.etcd.connection.NoAnswerCause;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class NoNetworkTest {

    private static final String CLAUSE = "my machine has no route to its network";

    @Test
    void a_missing_network_is_neither_a_closed_connection_nor_a_refusal() {
        var within = Duration.ofSeconds(1);
        var grpc = Status.UNAVAILABLE.withCause(new SocketException("Network is unreachable: /10.0.1.1:2379"));
        assertThat(NoAnswerCause.of(grpc.asRuntimeException(), new Url("http", "10.0.1.1", 2379), within)
                        .clause())
                .isEqualTo(CLAUSE);
        assertThat(NoAnswerCause.ofHttpFailure(new ConnectException("Network is unreachable"), within)
                        .clause())
                .isEqualTo(CLAUSE);
    }
}
