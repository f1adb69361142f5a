package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a client sees that connects for the first time, while the bot's own connection goes on working.
@Tag("programs")
final class NewClientTest {
    private final WallClock clock = new WallClock();

    private Optional<String> obstacle(GrpcEtcd etcd, Url endpoint, Duration deadline) {
        var read = etcd.readVitals(endpoint, Set.of(Vitals.Part.NEW_CLIENT), deadline);
        assertThat(read.clientPort()).isNotInstanceOf(Contact.Untried.class);
        return ClientAccess.findObstacle(read, clock.now());
    }

    @Test
    void files_that_change_under_a_running_member_show_only_to_a_new_client(@TempDir Path home, @TempDir Path abroad)
            throws IOException {
        var ours = new Certificates("ours", home)
                .sign("live", "127.0.0.1")
                .sign("good", "127.0.0.1")
                .sign("bot", "127.0.0.1")
                .sign("elsewhere", "10.9.9.9");
        var theirs = new Certificates("theirs", abroad).sign("good", "127.0.0.1");
        var flags = List.of(
                "--cert-file=" + ours.certificate("live"),
                "--key-file=" + ours.key("live"),
                "--client-cert-auth",
                "--trusted-ca-file=" + ours.ca());
        var tls = new EtcdAccess.Tls(
                ours.ca(), Optional.of(new EtcdAccess.ClientCertificate(ours.certificate("bot"), ours.key("bot"))));
        record Change(Path certificate, Path key, Optional<String> obstacle) {}
        try (var cluster = RealCluster.start("https", 1, flags);
                var etcd = new GrpcEtcd(
                        new EtcdAccess(
                                Optional.of(tls),
                                Optional.empty(),
                                home,
                                new SharedEventLoops(),
                                Optional.empty(),
                                Optional::empty),
                        clock)) {
            var endpoint = cluster.endpoints().getFirst();
            Listening.await(endpoint);
            assertThat(etcd.poll(endpoint, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
            assertThat(obstacle(etcd, endpoint, Await.DEADLINE)).isEmpty();

            for (var change : List.of(
                    new Change(
                            ours.certificate("good"),
                            ours.key("bot"),
                            Optional.of(Contact.Failed.Cause.NO_CERTIFICATE.clause())),
                    new Change(
                            ours.certificate("elsewhere"),
                            ours.key("elsewhere"),
                            Optional.of("its certificate is not for this address")),
                    new Change(
                            theirs.certificate("good"),
                            theirs.key("good"),
                            Optional.of("its certificate is not signed by the configured CA")),
                    new Change(ours.certificate("good"), ours.key("good"), Optional.empty()))) {
                Files.write(ours.certificate("live"), Files.readAllBytes(change.certificate()));
                Files.write(ours.key("live"), Files.readAllBytes(change.key()));

                assertThat(etcd.poll(endpoint, Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
                assertThat(obstacle(etcd, endpoint, Await.DEADLINE)).isEqualTo(change.obstacle());
            }
        }
    }

    @Test
    void a_port_without_tls_must_answer_and_not_only_accept(@TempDir Path home) {
        try (var cluster = RealCluster.start(1);
                var etcd = new GrpcEtcd(
                        new EtcdAccess(
                                Optional.empty(),
                                Optional.empty(),
                                home,
                                new SharedEventLoops(),
                                Optional.empty(),
                                Optional::empty),
                        clock)) {
            var endpoint = cluster.endpoints().getFirst();
            Listening.await(endpoint);
            assertThat(obstacle(etcd, endpoint, Await.DEADLINE)).isEmpty();

            cluster.freezeMember(0);
            assertThat(obstacle(etcd, endpoint, Duration.ofSeconds(4)))
                    .contains(Contact.Failed.Cause.NO_ANSWER.clause());

            cluster.killMember(0);
            assertThat(obstacle(etcd, endpoint, Await.DEADLINE)).contains(Contact.Failed.Cause.REFUSED.clause());
        }
    }

    @Test
    void a_key_of_the_bot_that_has_fitted_is_tested_again_when_a_file_changes(@TempDir Path home) throws IOException {
        var ours = new Certificates("ours", home).sign("bot", "127.0.0.1").sign("other", "127.0.0.1");
        var tls = new EtcdAccess.Tls(
                ours.ca(), Optional.of(new EtcdAccess.ClientCertificate(ours.certificate("bot"), ours.key("bot"))));
        try (var etcd = new GrpcEtcd(
                new EtcdAccess(
                        Optional.of(tls),
                        Optional.empty(),
                        home,
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock)) {
            Supplier<Credentials.Key> key =
                    () -> etcd.readVitals(new Url("https", "127.0.0.1", 1), Set.of(), Await.DEADLINE)
                            .credentials()
                            .identity()
                            .orElseThrow()
                            .key();
            assertThat(List.of(key.get(), key.get())).containsOnly(Credentials.Key.FITS);

            Files.write(ours.certificate("bot"), Files.readAllBytes(ours.certificate("other")));
            assertThat(List.of(key.get(), key.get())).containsOnly(Credentials.Key.OF_ANOTHER_CERTIFICATE);
        }
    }
}
