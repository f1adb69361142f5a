package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.net.SyslogAppender;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// What a syslog daemon on this machine gets.
final class SyslogSenderTest {
    /// Facility auth (4), severity info (6).
    private static final String PRIORITY = "<" + (4 * 8 + 6) + ">";

    @Test
    void a_line_arrives_as_one_message_of_the_facility_auth() throws IOException {
        try (var daemon = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                var syslog = new SyslogSender(InetSocketAddress.createUnresolved("127.0.0.1", daemon.getLocalPort()))) {
            syslog.send("checkpoint 107:1d4e2367ab of the record");
            syslog.send("checkpoint 140:93aa02cd18 of the record");
            assertThat(received(daemon))
                    .startsWith(PRIORITY)
                    .endsWith(" quorate: checkpoint 107:1d4e2367ab of the record");
            assertThat(received(daemon)).endsWith(" quorate: checkpoint 140:93aa02cd18 of the record");
        }
    }

    @Test
    void a_host_that_cannot_be_found_holds_up_nobody() throws IOException {
        var nameServerAnswers =
                new CompletableFuture<Boolean>().completeOnTimeout(false, Await.DEADLINE.toSeconds(), TimeUnit.SECONDS);
        var slowLookup = new SyslogAppender() {
            @Override
            public void start() {
                nameServerAnswers.join();
                super.start();
            }
        };
        try (var daemon = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                var syslog = new SyslogSender(
                        InetSocketAddress.createUnresolved("127.0.0.1", daemon.getLocalPort()), slowLookup)) {
            syslog.send("checkpoint 107:1d4e2367ab of the record");
            assertThat(nameServerAnswers.complete(true))
                    .as("send returned before the lookup ended")
                    .isTrue();
            assertThat(received(daemon)).endsWith("checkpoint 107:1d4e2367ab of the record");
        }
    }

    private static String received(DatagramSocket daemon) throws IOException {
        daemon.setSoTimeout((int) Await.DEADLINE.toMillis());
        var packet = new DatagramPacket(new byte[2048], 2048);
        daemon.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
    }
}
