package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.testing.Await;
import dev.quorate.host.Fixtures;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHosts;
import dev.quorate.host.SshHostsFixture;
import dev.quorate.host.TestClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// OpenSSH 9.8 and newer counts failed logins by address, and turns the address away when there are too many.
@Tag("programs")
final class LoginBackoffTest {
    @TempDir
    private Path directory;

    private final TestClock clock = new TestClock();
    private ScriptedHost host;

    @BeforeEach
    void start() throws IOException {
        host = new ScriptedHost(directory);
    }

    @AfterEach
    void end() throws IOException {
        host.close();
    }

    @Test
    void a_refused_key_is_not_shown_again_before_the_host_has_forgotten_it() {
        var tries = new AtomicInteger();
        host.hire(_ -> tries.incrementAndGet() > 1);
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        try (var hosts = SshHostsFixture.create(host.settings(), clock)) {
            assertThat(unreached(hosts).why()).isEqualTo("it refuses my key for user core");
            clock.pass(Duration.ofMillis(4_900));
            assertThat(unreached(hosts).why()).isEqualTo("it refuses my key for user core");
            assertThat(tries).hasValue(1);
            clock.pass(Duration.ofMillis(100));
            assertThat(look(hosts)).isInstanceOf(HostView.Reached.class);
        }
    }

    /// A host key other than the pinned one causes a connection without a login.
    @Test
    void a_corrected_list_of_host_keys_counts_a_second_later() throws IOException {
        var right = Files.readString(host.knownHosts());
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        try (var hosts = SshHostsFixture.create(host.settings(), clock)) {
            host.pinAnotherKey();
            assertThat(unreached(hosts).obstacle()).isEqualTo(Obstacle.HOST_KEY);
            Files.writeString(host.knownHosts(), right);
            clock.pass(Duration.ofSeconds(1));
            assertThat(look(hosts)).isInstanceOf(HostView.Reached.class);
        }
    }

    @Test
    void an_sshd_that_turns_our_address_away_is_named_and_left_alone() throws IOException {
        var connections = new AtomicInteger();
        try (var sshd = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var hosts = SshHostsFixture.create(at(sshd.getLocalPort()), clock)) {
            Thread.ofVirtual().start(() -> turnAway(sshd, connections));
            var unreached = unreached(hosts);
            assertThat(unreached.obstacle()).isEqualTo(Obstacle.LOGIN);
            assertThat(unreached.why()).contains("temporarily blocked my address", "PerSourcePenalties");
            assertThat(unreached.instead()).contains("10 minutes", "PerSourcePenaltyExemptList");
            unreached(hosts);
            assertThat(connections).hasValue(1);
            clock.pass(Duration.ofSeconds(15));
            unreached(hosts);
            assertThat(connections).hasValue(2);
        }
    }

    private static void turnAway(ServerSocket sshd, AtomicInteger connections) {
        while (true) {
            try (var client = sshd.accept()) {
                connections.incrementAndGet();
                client.getOutputStream().write("Not allowed at this time\r\n".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                return;
            }
        }
    }

    private SshSettings at(int port) {
        return SshHostsFixture.settings("core", host.privateKey(), host.knownHosts(), port);
    }

    private static Unreached unreached(SshHosts hosts) {
        return (Unreached) look(hosts);
    }

    private static HostView look(SshHosts hosts) {
        return hosts.observe(ScriptedHost.ADDRESS, Optional.empty(), Await.DEADLINE);
    }
}
