package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.Detectors;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.PemSource;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.connection.TlsContextCache;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that wants TLS and our certificate, and everything that can be wrong about it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
final class TlsTest {
    private final WallClock clock = new WallClock();
    private Path home;
    private Certificates ours;
    private Certificates theirs;
    private Certificates namesakes;
    private RealCluster cluster;

    @BeforeAll
    void start(@TempDir Path atHome, @TempDir Path abroad, @TempDir Path elsewhere) {
        home = atHome;
        ours = new Certificates("our authority", home)
                .sign("server", "127.0.0.1")
                .sign("bot", "127.0.0.1")
                .sign("elsewhere", "10.9.9.9");
        theirs = new Certificates("their authority", abroad).sign("bot", "127.0.0.1");
        namesakes = new Certificates("our authority", elsewhere);
        cluster = secured("server");
    }

    @AfterAll
    void end() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void a_key_is_taken_as_kubeadm_and_cfssl_write_it(String algorithm) {
        var key = ours.signTraditional(algorithm, algorithm).key(algorithm);
        assertThat(key).content().contains("BEGIN " + algorithm + " PRIVATE KEY");
        var client = new EtcdAccess.ClientCertificate(ours.certificate(algorithm), key);
        try (var etcd = etcd(Optional.of(new EtcdAccess.Tls(ours.ca(), Optional.of(client))))) {
            assertThat(etcd.observe(endpoint(), Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        }
    }

    @Test
    void a_key_that_is_in_no_file_is_used_and_so_is_its_successor() throws IOException {
        record InMemory(String name, String read) implements PemSource {}
        var clients = new ArrayDeque<EtcdAccess.ClientCertificate>();
        for (var signer : List.of(theirs, ours)) {
            clients.add(new EtcdAccess.ClientCertificate(
                    new InMemory("certificate", Files.readString(signer.certificate("bot"))),
                    new InMemory("key", Files.readString(signer.key("bot")))));
        }
        var ca = new InMemory("CA", Files.readString(ours.ca()));
        try (var etcd = etcd(Optional.of(new EtcdAccess.Tls(ca, () -> Optional.of(clients.getFirst()))))) {
            assertThat(etcd.observe(endpoint(), Await.DEADLINE)).isInstanceOf(EndpointView.Silent.class);
            clients.removeFirst();
            assertThat(etcd.observe(endpoint(), Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        }
    }

    @Test
    void over_http_the_certificate_must_be_for_the_far_end_of_a_tunnel() throws IOException {
        var trust = new TlsContextCache(tls(ours.ca(), ours));
        var otherName = new Url("https", "localhost", endpoint().port());
        var toTheRightName = new EtcdHttpClient(trust, Optional.of(new PlainTunnel(false, "127.0.0.1")));
        var toAWrongName = new EtcdHttpClient(trust, Optional.of(new PlainTunnel(false, "far.example")));
        try (var right = toTheRightName.open(otherName, Optional.empty(), Await.DEADLINE);
                var wrong = toAWrongName.open(endpoint(), Optional.empty(), Await.DEADLINE)) {
            assertThat(right.get("/version").body()).contains("etcdserver");
            assertThat(NoAnswerCause.ofHttpFailure(catchThrowable(() -> wrong.get("/version")), Await.DEADLINE)
                            .clause())
                    .isEqualTo("its certificate is not for this address");
        }
    }

    @Test
    void with_the_right_certificates_we_look_and_change() {
        try (var etcd = etcd(tls(ours.ca(), ours))) {
            assertThat(etcd.observe(endpoint(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Answered.class,
                            answered -> assertThat(answered.reading()).isInstanceOf(EndpointView.Current.class));
            assertThat(etcd.call(new EtcdCall.Save("secured.db"), endpoint(), Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Done.class);
        }
    }

    @Test
    void a_bot_that_met_the_cluster_without_authentication_logs_in_once_that_is_back() {
        var tls = tls(ours.ca(), ours);
        var access = new EtcdAccess(
                tls,
                Optional.of(Users.ROOT),
                home.resolve("snapshots"),
                new SharedEventLoops(),
                Optional.empty(),
                Optional::empty);
        try (var own = secured("server");
                var etcd = new GrpcEtcd(access, clock)) {
            var url = own.endpoints().getFirst();
            Await.until(
                    "it reads",
                    () -> etcd.observe(url, Await.DEADLINE) instanceof EndpointView.Answered view && view.isServing());

            Users.require(url, new TlsContextCache(tls));

            assertThat(etcd.observe(url, Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Answered.class,
                            view -> assertThat(view.isServing()).isTrue());
        }
    }

    @Test
    void a_member_signed_by_another_authority_is_not_believed() {
        try (var etcd = etcd(tls(theirs.ca(), ours));
                var namesake = etcd(tls(namesakes.ca(), ours))) {
            assertThat(silence(etcd, endpoint())).isEqualTo("TLS: its certificate is not signed by the configured CA");
            assertThat(silence(namesake, endpoint())).isEqualTo(silence(etcd, endpoint()));
            assertThat(etcd.call(new EtcdCall.Save("never.db"), endpoint(), Await.DEADLINE))
                    .isEqualTo(new CallOutcome.Refused(endpoint()
                            + " refuses to send a snapshot: its certificate is not signed by the configured CA."));
        }
    }

    @Test
    void a_member_refuses_a_bot_that_another_authority_signed() {
        try (var etcd = etcd(tls(ours.ca(), theirs))) {
            assertThat(silence(etcd, endpoint())).startsWith("TLS: it ").contains("my client certificate");
        }
    }

    @Test
    void a_member_refuses_a_bot_without_a_certificate() {
        try (var etcd = etcd(Optional.of(new EtcdAccess.Tls(ours.ca(), Optional.empty())))) {
            assertThat(silence(etcd, endpoint())).startsWith("TLS: it ").contains("my client certificate");
        }
    }

    @Test
    void a_certificate_for_another_address_is_not_believed() {
        try (var other = secured("elsewhere");
                var etcd = etcd(tls(ours.ca(), ours))) {
            assertThat(silence(etcd, other.endpoints().getFirst()))
                    .isEqualTo("TLS: its certificate is not for this address");
        }
    }

    @Test
    void plain_http_to_a_member_that_wants_https_is_silence() {
        try (var etcd = etcd(tls(ours.ca(), ours))) {
            assertThat(silence(etcd, new Url("http", "127.0.0.1", endpoint().port())))
                    .isEqualTo("OTHER: it closed the connection without an answer; either its endpoint must start with"
                            + " https://, or it is stopping");
        }
    }

    @Test
    void https_to_a_member_that_speaks_plain_http_is_silence() {
        try (var plain = RealCluster.start(1);
                var etcd = etcd(tls(ours.ca(), ours))) {
            var port = plain.endpoints().getFirst().port();
            Listening.await(plain.endpoints().getFirst());
            assertThat(silence(etcd, new Url("https", "127.0.0.1", port)))
                    .startsWith("TLS: it ")
                    .contains("http://");
            assertThat(diagnosis(tls(ours.ca(), ours), new Url("https", "127.0.0.1", port)))
                    .contains("bot-wrong-scheme");
        }
    }

    @Test
    void a_file_that_is_not_there_is_named() {
        var missing = home.resolve("nowhere.pem");
        try (var etcd = etcd(tls(missing, ours))) {
            assertThat(silence(etcd, endpoint())).isEqualTo("TLS: I cannot read " + missing);
            assertThat(etcd.call(new EtcdCall.Save("never.db"), endpoint(), Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Refused.class);
        }
    }

    @Test
    void a_file_above_the_limit_is_refused_although_it_begins_with_the_certificate() throws IOException {
        var padded = Files.writeString(home.resolve("padded.pem"), Files.readString(ours.ca()) + "\n".repeat(1 << 20));
        try (var etcd = etcd(tls(padded, ours))) {
            assertThat(silence(etcd, endpoint())).startsWith("TLS: " + padded + " is larger than 1");
        }
    }

    @Test
    void a_file_that_is_no_certificate_is_named() throws IOException {
        var prose = Files.writeString(home.resolve("prose.pem"), "not a certificate");
        try (var etcd = etcd(tls(prose, ours))) {
            assertThat(silence(etcd, endpoint())).startsWith("TLS: I cannot read " + prose);
        }
    }

    @Test
    void a_renewed_file_is_read_without_a_restart() throws IOException {
        var ca = Files.copy(theirs.ca(), home.resolve("renewed.pem"));
        try (var etcd = etcd(tls(ca, ours))) {
            assertThat(silence(etcd, endpoint())).startsWith("TLS");
            Files.copy(ours.ca(), ca, StandardCopyOption.REPLACE_EXISTING);
            Files.setLastModifiedTime(ca, FileTime.from(clock.now().plusSeconds(1)));
            assertThat(etcd.observe(endpoint(), Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
        }
    }

    @Test
    void a_real_member_shows_its_certificate_its_authority_and_its_metrics() {
        try (var etcd = etcd(tls(ours.ca(), ours))) {
            var vitals = etcd.readVitals(endpoint(), EnumSet.allOf(Vitals.Part.class), Await.DEADLINE);

            assertThat(vitals.clientPort()).isInstanceOfSatisfying(Contact.Tls.class, tls -> {
                assertThat(tls.shown().subject()).isEqualTo("CN=server");
                assertThat(tls.authorities()).containsExactly("CN=our authority");
                assertThat(tls.refusesUs()).isFalse();
            });
            assertThat(vitals.quota()).contains(2L << 30);
            assertThat(vitals.launch().map(Launch::kind)).contains(Launch.Kind.UNIT);
            assertThat(vitals.contents().followers())
                    .hasValueSatisfying(followers ->
                            assertThat(followers.known()).hasSize(1).isEqualTo(followers.replicating()));
            assertThat(vitals.denial()).isEmpty();
        }
    }

    @Test
    void each_trouble_of_the_bot_is_told_from_the_others() {
        var mismatched = new EtcdAccess.ClientCertificate(ours.certificate("bot"), ours.key("server"));
        var plain = new Url("http", "127.0.0.1", endpoint().port());

        assertThat(diagnosis(tls(ours.ca(), theirs), endpoint()))
                .contains("bot-certificate-refused", "CN=their authority");
        assertThat(diagnosis(Optional.of(new EtcdAccess.Tls(ours.ca(), Optional.empty())), endpoint()))
                .contains("bot-certificate-refused", "has none");
        assertThat(diagnosis(tls(namesakes.ca(), ours), endpoint())).contains("bot-ca-does-not-fit");
        assertThat(diagnosis(tls(home.resolve("nowhere.pem"), ours), endpoint()))
                .contains("bot-certificate-unusable", "nowhere.pem");
        assertThat(diagnosis(Optional.of(new EtcdAccess.Tls(ours.ca(), Optional.of(mismatched))), endpoint()))
                .contains("does not belong to");
        assertThat(diagnosis(Optional.empty(), plain)).contains("bot-wrong-scheme");
    }

    private String diagnosis(Optional<EtcdAccess.Tls> tls, Url endpoint) {
        try (var etcd = etcd(tls)) {
            var vitals = etcd.readVitals(endpoint, Set.of(Vitals.Part.HANDSHAKE), Await.DEADLINE);
            var seen = ClusterState.of(
                            new ClusterName("test"),
                            clock.now(),
                            List.of(etcd.observe(endpoint, Await.DEADLINE)),
                            List.of(),
                            List.of())
                    .withExam(Examination.NONE.withEndpoints(Map.of(endpoint, vitals)));
            var findings = Detectors.runAll(seen);
            assertThat(findings).hasSize(1);
            return findings.getFirst().code().id() + " " + findings.getFirst().summary();
        }
    }

    @Test
    void a_member_that_refuses_one_handshake_is_not_taken_for_down() throws IOException {
        var access = new EtcdAccess(
                tls(ours.ca(), ours),
                Optional.empty(),
                home.resolve("snapshots"),
                new SharedEventLoops(),
                Optional.empty(),
                Optional::empty);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var front = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var etcd = new EtcdApiRouter(access, clock)) {
            var _ = threads.submit(() -> refuseOnceThenRelay(front, threads));
            assertThat(etcd.observe(new Url("https", "127.0.0.1", front.getLocalPort()), Await.DEADLINE))
                    .isInstanceOf(EndpointView.Answered.class);
            threads.shutdownNow();
        }
    }

    /// The alert is decrypt_error, with which etcd refuses to resume a session.
    private boolean refuseOnceThenRelay(ServerSocket front, ExecutorService threads) throws IOException {
        try (var first = front.accept()) {
            var _ = first.getInputStream().read();
            first.getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 2, 51});
            first.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        while (!front.isClosed()) {
            var near = front.accept();
            var far = new Socket(InetAddress.getLoopbackAddress(), endpoint().port());
            var _ = threads.submit(() -> relay(near, far));
            var _ = threads.submit(() -> relay(far, near));
        }
        return true;
    }

    private static long relay(Socket from, Socket to) throws IOException {
        try (to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    private Url endpoint() {
        return cluster.endpoints().getFirst();
    }

    private RealCluster secured(String server) {
        var started = RealCluster.start(
                "https",
                1,
                List.of(
                        "--cert-file=" + ours.certificate(server),
                        "--key-file=" + ours.key(server),
                        "--client-cert-auth",
                        "--trusted-ca-file=" + ours.ca()));
        Listening.await(started.endpoints().getFirst());
        return started;
    }

    private static Optional<EtcdAccess.Tls> tls(Path ca, Certificates bot) {
        return Optional.of(new EtcdAccess.Tls(
                ca, Optional.of(new EtcdAccess.ClientCertificate(bot.certificate("bot"), bot.key("bot")))));
    }

    private GrpcEtcd etcd(Optional<EtcdAccess.Tls> tls) {
        return new GrpcEtcd(
                new EtcdAccess(
                        tls,
                        Optional.empty(),
                        home.resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
    }

    private static String silence(GrpcEtcd etcd, Url endpoint) {
        var silent = (EndpointView.Silent) etcd.observe(endpoint, Await.DEADLINE);
        return silent.kind() + ": " + silent.why();
    }
}
