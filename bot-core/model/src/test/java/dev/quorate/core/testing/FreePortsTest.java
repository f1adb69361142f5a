package dev.quorate.core.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class FreePortsTest {
    @Test
    void a_port_stays_claimed_before_its_server_starts_and_after_it_ends() throws IOException {
        var port = FreePorts.claim();
        assertThat(FreePorts.tryToClaim(port)).isFalse();
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        assertThat(FreePorts.tryToClaim(port)).isFalse();
    }

    @Test
    void the_port_of_another_server_is_not_handed_out() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePorts.tryToClaim(server.getLocalPort())).isFalse();
        }
    }
}
