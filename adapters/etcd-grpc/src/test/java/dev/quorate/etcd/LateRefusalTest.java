package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.BotCertificateFiles;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.PortProbe;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A port-forward may open first, and report a closed port afterwards.
final class LateRefusalTest {
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void a_refusal_at_the_first_read_counts_as_a_refused_connection(String scheme, @TempDir Path snapshots) {
        var endpoint = new Url(scheme, "etcd-0.etcd.store.svc", 2379);
        var tunnel = Optional.<SshTunnelPort>of(new LateTunnel());
        var access = new EtcdAccess(
                Optional.empty(), Optional.empty(), snapshots, new SharedEventLoops(), tunnel, Optional::empty);
        try (var etcd = new EtcdApiRouter(access, new WallClock())) {
            assertThat(etcd.observe(endpoint, Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.kind()).isEqualTo(EndpointView.Silence.REFUSED));
        }
        var probe = new PortProbe(endpoint, tunnel, GrpcDeadlines.after(Await.DEADLINE));
        assertThat(probe.tryHandshake(BotCertificateFiles.read(access, Optional.empty())))
                .isEqualTo(new Contact.Refused());
    }

    @Test
    void a_write_that_a_closing_member_cuts_off_does_not_mean_that_it_is_no_etcd() {
        var cutOff = Status.UNKNOWN.withCause(new ClosedChannelException()).asRuntimeException();
        assertThat(NoAnswerCause.of(cutOff, new Url("https", "etcd-0", 2379), Await.DEADLINE)
                        .kind())
                .isEqualTo(EndpointView.Silence.TLS);
    }

    private static final class LateTunnel implements SshTunnelPort {
        @Override
        public Url remoteUrl(Url endpoint) {
            return endpoint;
        }

        @Override
        public void awaitLogins(Url endpoint) {}

        @Override
        public Socket open(Url endpoint, Duration deadline) {
            return new RefusedSocket();
        }

        @Override
        public Optional<String> findFailure(Url endpoint) {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    private static final class RefusedSocket extends Socket {
        @Override
        public boolean isConnected() {
            return true;
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    throw new ConnectException();
                }

                @Override
                public int read(byte[] into, int from, int length) throws IOException {
                    return read();
                }
            };
        }
    }
}
